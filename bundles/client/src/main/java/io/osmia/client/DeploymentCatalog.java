package io.osmia.client;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.wire.ExpectedStatus;
import io.osmia.wire.osmia.CancelDeploymentRequest;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.DeploymentRequest;
import io.osmia.wire.osmia.DeploymentsGrpc;
import io.osmia.wire.osmia.FindOtherDataRequest;
import io.osmia.wire.osmia.ListDeploymentsRequest;
import io.osmia.wire.osmia.OtherDataFinding;
import io.osmia.wire.osmia.ServiceWrite;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The deployments of stacks. The leader drives them, so they go on when the client ends. Thread-safe. */
public final class DeploymentCatalog {

    /** A silent stream does not show that the leader is still there, so it is opened again after this time. */
    private static final Duration WATCH_TIME = Duration.ofSeconds(30);

    private final OsmiaClient client;

    DeploymentCatalog(OsmiaClient client) {
        this.client = client;
    }

    /** Stores a deployment, and returns it after the writes that need not wait. Does not wait for tasks. */
    public Deployment submit(SubmitDeploymentRequest request) {
        SubmitDeploymentRequest once =
                request.getId().isEmpty() ? request.toBuilder().setId(UUID.randomUUID().toString()).build() : request;
        return client.retry(() -> stub().submitDeployment(once));
    }

    /** {@return why {@link #submit} would need {@code allow_other_data} for these writes} A leader of 1.3.0 reports nothing. */
    public List<OtherDataFinding> findOtherData(List<ServiceWrite> writes) {
        FindOtherDataRequest.Builder request = FindOtherDataRequest.newBuilder().addAllWrites(writes);
        for (ServiceWrite.Builder write : request.getWritesBuilderList()) { // whole specs may exceed the size of a request
            if (write.hasBefore()) {
                write.setBefore(ServiceSpec.newBuilder().setAnnotations(
                        Annotations.newBuilder().setName(write.getBefore().getAnnotations().getName())));
            }
            if (write.hasAfter()) {
                ContainerSpec container = write.getAfter().getTask().getContainer();
                write.getAfterBuilder().getTaskBuilder().setContainer(ContainerSpec.newBuilder()
                        .setImage(container.getImage()).addAllMounts(container.getMountsList()));
            }
        }
        return ExpectedStatus.emptyOn(() -> client.retry(() -> stub().findOtherData(request.build())).getFindingsList(),
                Status.Code.UNIMPLEMENTED).orElse(List.of());
    }

    /** {@return the deployment with this id, or the stack's last one for an empty id} */
    public Optional<Deployment> find(String stack, String id) {
        return ExpectedStatus.emptyOn(() -> get(request(stack, id)), Status.Code.NOT_FOUND, Status.Code.UNIMPLEMENTED);
    }

    /** {@return the kept deployments of a stack, the oldest first; none under a SwarmKit leader} */
    public List<Deployment> list(String stack) {
        return list(ListDeploymentsRequest.newBuilder().setStack(stack).build());
    }

    /** {@return the last deployment of each stack, without its changes and mounts; none under a SwarmKit leader} */
    public List<Deployment> latest() {
        return list(ListDeploymentsRequest.getDefaultInstance());
    }

    private List<Deployment> list(ListDeploymentsRequest request) {
        return ExpectedStatus
                .emptyOn(() -> client.retry(() -> stub().listDeployments(request)).getDeploymentsList(),
                        Status.Code.UNIMPLEMENTED)
                .orElse(List.of());
    }

    /** Lets the deployment fail now, unless it has failed or ended. An atomic one is then taken back. */
    public Deployment cancel(Deployment deployment, String reason) {
        return client.retry(
                () -> stub().cancelDeployment(CancelDeploymentRequest.newBuilder().setStack(deployment.getStack())
                        .setId(deployment.getId()).setReason(reason).build()));
    }

    /** Waits until the deployment has ended or needs a promotion, and returns it. */
    public Deployment await(Deployment deployment) {
        return await(deployment, Deployment::getPromotable);
    }

    /**
     * Waits until the deployment meets the condition or has ended, and returns it. Goes on under a new leader. An interrupt, or the end
     * of the current gRPC context, ends the wait with the status {@code CANCELLED}.
     *
     * @param enough sees each state at least once, on the calling thread
     */
    public Deployment await(Deployment deployment, Predicate<Deployment> enough) {
        DeploymentRequest request = request(deployment.getStack(), deployment.getId());
        Predicate<Deployment> done = enough.or(Deployment::hasEnded);
        while (true) {
            // Unlike a stream, this call returns only when the connected manager has the leader's writes.
            Deployment present = get(request);
            if (done.test(present)) {
                return present;
            }
            try (Context.CancellableContext call = Context.current().withCancellation()) {
                call.run(() -> watch(request, done));
            } catch (StatusRuntimeException e) {
                client.sleep(Duration.ofMillis(200)); // the next read throws the failure if it lasts
            }
        }
    }

    private void watch(DeploymentRequest request, Predicate<Deployment> done) {
        Iterator<Deployment> states = stub().withDeadlineAfter(WATCH_TIME).watchDeployment(request);
        boolean seen = false;
        while (!seen && states.hasNext()) {
            seen = done.test(states.next());
        }
    }

    /** {@return the state in lower-case words, such as {@code rolled back}} */
    public static String stateText(Deployment deployment) {
        return deployment.getState().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** {@return why the deployment waits, has failed or was superseded; may be empty} */
    public static String reasonText(Deployment deployment) {
        return Stream.of(deployment.getFailure().getReason(), deployment.getReason(), notDowngradedText(deployment))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("; "));
    }

    /** {@return which services keep their new image after the failure, and why; may be empty} */
    public static String notDowngradedText(Deployment deployment) {
        return deployment.getNotDowngradedCount() == 0 ? ""
                : "not rolled back, because the new image may have converted its data: "
                        + String.join(", ", deployment.getNotDowngradedList());
    }

    private Deployment get(DeploymentRequest request) {
        return client.retry(() -> stub().getDeployment(request));
    }

    private static DeploymentRequest request(String stack, String id) {
        return DeploymentRequest.newBuilder().setStack(stack).setId(id).build();
    }

    private DeploymentsGrpc.DeploymentsBlockingStub stub() {
        return DeploymentsGrpc.newBlockingStub(client.channel()).withDeadlineAfter(OsmiaClient.CALL_TIMEOUT);
    }
}
