package io.osmia.stack.internal.deploy;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.DeploymentCatalog;
import io.osmia.client.OsmiaClient;
import io.osmia.stack.model.StackChange;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Hands the services of one deployment to the leader. Networks, secrets and configs are written here: they change no task, and the
 * data of a secret belong into no other record.
 */
public final class Submission {

    /** Below the size of the largest request that a manager accepts. */
    private static final int MOST_BYTES = 4_000_000;

    private final OsmiaClient client;
    private final SubmitDeploymentRequest.Builder request;
    private final Consumer<StackChange> done;
    private boolean needsLeader;

    /** @param settings a request without writes */
    public Submission(OsmiaClient client, SubmitDeploymentRequest settings, Consumer<StackChange> done) {
        this.client = client.retryingFor(OsmiaClient.RETRY_TIME);
        this.request = settings.toBuilder()
                .setId(settings.getId().isEmpty() ? UUID.randomUUID().toString() : settings.getId());
        this.done = done;
    }

    /** As {@link #run}, but fails if the leader cannot take the deployment: for callers that cannot judge it or take it back. */
    public Optional<Deployment> runOnLeader(List<StackChange> changes) {
        needsLeader = true;
        return run(changes);
    }

    /** Returns after the last write; see {@code StackChanges.deploy}. */
    public Optional<Deployment> run(List<StackChange> changes) {
        Predicate<StackChange> ofService = change -> change.kind().equals("service");
        Writer writer = new Writer(client, request.getId());
        writer.write(changes.stream().takeWhile(ofService.negate()).toList(), done);

        List<StackChange> services = changes.stream().filter(ofService).toList();
        services.forEach(change -> request.addWrites(writer.withIds(change).write()));
        Optional<Deployment> deployment = submit().map(submitted -> awaitWrites(submitted, services));
        if (deployment.isEmpty()) {
            writer.write(services, done);
        }
        if (deployment.filter(Deployment::hasFailure).isEmpty()) {
            writer.write(changes.stream().dropWhile(ofService.negate()).filter(ofService.negate()).toList(), done);
        }
        return deployment;
    }

    /** Empty if the leader cannot take it. A full store still accepts the writes that free room. */
    private Optional<Deployment> submit() {
        SubmitDeploymentRequest whole = request.build();
        if (whole.getWritesCount() + whole.getWatchedCount() == 0) {
            return Optional.empty();
        }
        try {
            if (whole.getSerializedSize() > MOST_BYTES) {
                throw Status.RESOURCE_EXHAUSTED
                        .withDescription("the old and new specs of the changed services exceed 4 MB;"
                                + " change fewer at a time")
                        .asRuntimeException();
            }
            return Optional.of(client.deployments().submit(whole));
        } catch (StatusRuntimeException e) {
            Status.Code code = e.getStatus().getCode();
            if (needsLeader || (code != Status.Code.UNIMPLEMENTED && code != Status.Code.RESOURCE_EXHAUSTED)) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private Deployment awaitWrites(Deployment submitted, List<StackChange> services) {
        Deployment written = submitted.getChangesLeft() == 0 ? submitted
                : client.deployments().await(submitted, state -> state.getChangesLeft() == 0);
        if (written.getTakenBackCount() == 0) {
            services.subList(0, Math.max(0, services.size() - written.getChangesLeft())).forEach(done);
            if (written.getChangesLeft() > 0) {
                throw Status.ABORTED.withDescription(DeploymentCatalog.reasonText(written)).asRuntimeException();
            }
        }
        return written;
    }
}
