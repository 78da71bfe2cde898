package io.osmia.addon.images;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.addon.images.Attempt.Step;
import io.osmia.addon.images.UpdateGroup.Member;
import io.osmia.client.OsmiaClient;
import io.osmia.wire.osmia.ResolveImageRequest;
import io.osmia.wire.osmia.ResolveImageResponse;
import io.osmia.wire.osmia.ServiceWrite;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.TaskSpec;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Submits the deployment of one group. Its attempts are stored first, so a new leader submits it with the same id. */
record ImageUpdate(OsmiaClient client, Attempts attempts, UpdateGroup group) {

    static final String AUTHOR = "plugin:" + ImageController.NAME;

    /** Tells later deployments of the stack's files to keep the patch. */
    private static final String PATCHED = Policy.LABEL + ".patched";

    /** @param began see {@link Attempt#began} */
    void begin(long began) {
        for (Member member : group.members()) {
            Attempt last = attempts.of(member.service());
            attempts.put(last.next(Services.runs(member.service(), last.digest()), member.image(), began,
                    Services.revisions(client, member.service()).getLast().getNumber()));
        }
        try {
            submit();
        } catch (StatusRuntimeException e) {
            if (!isRefusal(e)) {
                throw e;
            }
            postpone(String.valueOf(e.getStatus().getDescription()));
        }
    }

    /** After other errors, such as a changed service or a lost leader, the next pass tries again. */
    static boolean isRefusal(StatusRuntimeException e) {
        return Set.of(Status.Code.INVALID_ARGUMENT, Status.Code.FAILED_PRECONDITION, Status.Code.PERMISSION_DENIED,
                Status.Code.RESOURCE_EXHAUSTED, Status.Code.ALREADY_EXISTS).contains(e.getStatus().getCode());
    }

    private void submit() {
        Service initiator = group.initiator().service();
        SubmitDeploymentRequest.Builder request = SubmitDeploymentRequest.newBuilder()
                .setStack(Services.stack(initiator)).setId(attempts.of(initiator).deploymentId())
                .setSource("image " + group.initiator().image().tag().name()).setUnattended(true)
                .setReportsFailure(true);
        Map<PinnedImage.Tag, ResolveImageResponse> answers = new HashMap<>();
        for (Member member : group.members()) {
            ResolveImageResponse answer = answers.computeIfAbsent(member.image().tag(),
                    tag -> tag.resolve(client, "", ResolveImageRequest.newBuilder()));
            if (!answer.getDigest().equals(member.image().digest())) { // an outage, or the publisher has withdrawn the image
                postpone(answer.getProblem());
                return;
            }
            request.addWrites(
                    ServiceWrite.newBuilder().setBefore(member.service().getSpec()).setAfter(updated(member, answer)));
        }
        client.deployments().submit(request.setAtomic(true).setBackUp(true).build());
    }

    private static ServiceSpec updated(Member member, ResolveImageResponse answer) {
        Service service = member.service();
        String tag = member.image().tag().name();
        boolean patch = !tag.equals(Services.tag(service));
        ServiceSpec.Builder spec = service.getSpec().toBuilder();
        if (patch && !Services.stack(service).isEmpty()) {
            spec.getAnnotationsBuilder().putLabels(PATCHED, tag);
        }
        TaskSpec.Builder task = spec.getTaskBuilder();
        String name = patch ? tag : Services.image(service).replaceFirst("@.*", "");
        task.getContainerBuilder().setImage(name + "@" + answer.getDigest());
        task.getPlacementBuilder().clearPlatforms();
        answer.getPlatformsList().forEach(platform -> task.getPlacementBuilder().addPlatformsBuilder()
                .setOs(platform.getOs()).setArchitecture(platform.getArchitecture()));
        return spec.build();
    }

    private void postpone(String why) {
        group.members().forEach(member -> attempts.put(attempts.of(member.service()).at(Step.POSTPONED, why)));
    }
}
