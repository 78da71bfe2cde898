package io.osmia.addon.images;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.addon.images.Attempt.Step;
import io.osmia.client.ConvergenceWatch;
import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.UpdateOutcome;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.ListRevisionsRequest;
import io.osmia.wire.osmia.ListSlotVolumesRequest;
import io.osmia.wire.osmia.LocalVolumesGrpc;
import io.osmia.wire.osmia.ResolveImageRequest;
import io.osmia.wire.osmia.ResolveImageResponse;
import io.osmia.wire.osmia.RevisionsGrpc;
import io.osmia.wire.osmia.ServiceConvergence;
import io.osmia.wire.osmia.ServiceRevision;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.SlotVolumesRequest;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/** The steps of the automatic update of one service. Each can be repeated, and returns the attempt to store. */
record ImageUpdate(OsmiaClient client, Service service, PinnedImage image) {

    /** A later update would restart the service far from its schedule, and with an old backup. */
    private static final Duration LONGEST_PREPARATION = Duration.ofHours(3);
    private static final String AUTHOR = "plugin:" + ImageController.NAME;

    /** Only a healthy service is updated, so that a failure is the new image's. */
    Attempt begin(Attempt last, String latest, Instant now) {
        try (ConvergenceWatch watch = client.watchConvergence(service.getId())) {
            return watch.state().getState() != ServiceConvergence.State.CONVERGED ? last
                    : last.next(image.digest(), latest, now, revisions().getLast().getNumber());
        }
    }

    Attempt advance(Attempt attempt, Policy policy) {
        return attempt.step() == Step.PREPARING ? prepare(attempt, policy) : judge(attempt);
    }

    private Attempt prepare(Attempt attempt, Policy policy) {
        List<ServiceRevision> since =
                revisions().stream().filter(each -> each.getNumber() > attempt.revision()).toList();
        if (image.digest().equals(attempt.digest())
                || since.stream().anyMatch(each -> each.getAuthor().equals(AUTHOR))) {
            return attempt.at(Step.UPDATING, ""); // a former leader has written it
        }
        boolean late = Instant.ofEpochMilli(attempt.began()).plus(LONGEST_PREPARATION).isBefore(Instant.now());
        if (late) {
            return attempt.at(Step.POSTPONED,
                    "its backup was not ready within " + LONGEST_PREPARATION.toHours() + " hours");
        }
        if (!since.isEmpty() || policy.action() != Policy.Action.DEPLOY) {
            return attempt.at(Step.POSTPONED, "");
        }
        try {
            return switch (backUp(Instant.ofEpochMilli(attempt.began()))) {
                case UpdateOutcome.Pending _ -> attempt;
                case UpdateOutcome.Failed(String why) -> attempt.at(Step.POSTPONED, "it has no good backup: " + why);
                case UpdateOutcome.Succeeded _ -> write(attempt);
            };
        } catch (StatusRuntimeException e) {
            if (!isRefusal(e)) {
                throw e;
            }
            return attempt.at(Step.POSTPONED, String.valueOf(e.getStatus().getDescription()));
        }
    }

    /** After other errors, such as a stale version or a lost leader, the step is repeated. */
    static boolean isRefusal(StatusRuntimeException e) {
        return Set.of(Status.Code.INVALID_ARGUMENT, Status.Code.FAILED_PRECONDITION, Status.Code.PERMISSION_DENIED,
                Status.Code.RESOURCE_EXHAUSTED, Status.Code.ALREADY_EXISTS).contains(e.getStatus().getCode());
    }

    /** Saves one slot after the other, because a backup may stop its task. */
    private UpdateOutcome backUp(Instant began) {
        if (!service.getSpec().getAnnotations().containsLabels("osmia.backup")) {
            return new UpdateOutcome.Succeeded();
        }
        LocalVolumesGrpc.LocalVolumesBlockingStub volumes =
                LocalVolumesGrpc.newBlockingStub(client.channel()).withDeadlineAfter(OsmiaClient.CALL_TIMEOUT);
        List<SlotVolumes> slots = volumes
                .listSlotVolumes(ListSlotVolumesRequest.newBuilder().setServiceId(service.getId()).build())
                .getSlotsList();
        for (SlotVolumes slot : slots) {
            if (slot.getOperation().getStep() != VolumeOperation.Step.ENDED) {
                return new UpdateOutcome.Pending();
            }
            String fault = slot.getBackupError().isEmpty() ? slot.getBackupDoubt() : slot.getBackupError();
            if (!fault.isEmpty() && Times.of(slot.getBackupTried()).isAfter(began)) {
                return new UpdateOutcome.Failed(fault);
            }
            if (Times.of(slot.getBackedUp()).isBefore(began)) {
                volumes.backUpVolumes(
                        SlotVolumesRequest.newBuilder().setServiceId(service.getId()).setSlot(slot.getSlot()).build());
                return new UpdateOutcome.Pending();
            }
        }
        return slots.isEmpty() ? new UpdateOutcome.Failed("no node has its volumes") : new UpdateOutcome.Succeeded();
    }

    private Attempt write(Attempt attempt) {
        ResolveImageResponse answer = image.tag().resolve(client, "", ResolveImageRequest.newBuilder());
        if (!answer.getDigest().equals(attempt.digest())) { // an outage, or the publisher has withdrawn the image
            return attempt.at(Step.POSTPONED, answer.getProblem());
        }
        UpdateServiceRequest.Builder request = request();
        TaskSpec.Builder task = request.getSpecBuilder().getTaskBuilder();
        task.getContainerBuilder().setImage(task.getContainer().getImage().replace(image.digest(), attempt.digest()));
        task.getPlacementBuilder().clearPlatforms();
        answer.getPlatformsList().forEach(platform -> task.getPlacementBuilder().addPlatformsBuilder()
                .setOs(platform.getOs()).setArchitecture(platform.getArchitecture()));
        client.control().updateService(request.build());
        return attempt.at(Step.UPDATING, "");
    }

    private Attempt judge(Attempt attempt) {
        if (!image.digest().equals(attempt.digest())) {
            return attempt.at(Step.ENDED, "");
        }
        return switch (UpdateOutcome.of(client, service)) {
            case UpdateOutcome.Pending _ -> attempt;
            case UpdateOutcome.Succeeded _ -> attempt.at(Step.ENDED, "");
            case UpdateOutcome.Failed(String why) -> {
                rollBack(attempt);
                yield attempt.at(Step.ENDED, why);
            }
        };
    }

    /** Nobody watches an automatic update, so it does not stay paused. A later change by a user is not undone. */
    private void rollBack(Attempt attempt) {
        List<ServiceRevision> revisions = revisions();
        if (revisions.size() < 2 || !revisions.getLast().getAuthor().equals(AUTHOR)) {
            return;
        }
        UpdateServiceRequest.Builder request = request();
        if (service.getPreviousSpec().getTask().getContainer().getImage().endsWith(attempt.digest())) {
            // Scaling has replaced the previous spec meanwhile.
            TaskSpec former = revisions.get(revisions.size() - 2).getSpec().getTask();
            request.getSpecBuilder().getTaskBuilder().setPlacement(former.getPlacement()).getContainerBuilder()
                    .setImage(former.getContainer().getImage());
        } else {
            request.setRollback(UpdateServiceRequest.Rollback.PREVIOUS);
        }
        client.control().updateService(request.build());
    }

    private UpdateServiceRequest.Builder request() {
        return UpdateServiceRequest.newBuilder().setServiceId(service.getId())
                .setServiceVersion(service.getMeta().getVersion()).setSpec(service.getSpec());
    }

    private List<ServiceRevision> revisions() {
        return RevisionsGrpc.newBlockingStub(client.channel()).withDeadlineAfter(OsmiaClient.CALL_TIMEOUT)
                .listRevisions(ListRevisionsRequest.newBuilder().setServiceId(service.getId()).build())
                .getRevisionsList();
    }
}
