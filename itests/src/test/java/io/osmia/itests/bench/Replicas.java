package io.osmia.itests.bench;

import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.Services;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.GetServiceRequest;
import io.osmia.wire.swarmkit.ListServiceStatusesRequest;
import io.osmia.wire.swarmkit.RemoveServiceRequest;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;

/** A replicated service on simulated agents. Creation and replacement wait for their end. */
record Replicas(Node manager, String id) {

    private static final Duration BOUND = Duration.ofMinutes(10);
    private static final Duration POLL = Duration.ofMillis(50);

    static Replicas running(Node manager, String name, int count) {
        ServiceSpec.Builder spec = Services.spec(name, count, "sleep", "100000");
        spec.getTaskBuilder().getContainerBuilder().setImage("busybox:latest");
        spec.getTaskBuilder().getPlacementBuilder().addConstraints("node.role==worker");
        String id = manager.control()
                .createService(CreateServiceRequest.newBuilder().setSpec(spec).build())
                .getService()
                .getId();
        ListServiceStatusesRequest status = ListServiceStatusesRequest.newBuilder().addServices(id).build();
        await(() -> manager.control().listServiceStatuses(status).getStatuses(0).getRunningTasks() == count);
        return new Replicas(manager, id);
    }

    void replace(int parallelism) {
        Service before = service();
        ServiceSpec.Builder spec = before.getSpec().toBuilder();
        spec.getTaskBuilder().setForceUpdate(spec.getTask().getForceUpdate() + 1);
        spec.getUpdateBuilder().setParallelism(parallelism).getMonitorBuilder().setNanos(1);
        manager.control().updateService(UpdateServiceRequest.newBuilder()
                .setServiceId(id)
                .setServiceVersion(before.getMeta().getVersion())
                .setSpec(spec)
                .build());
        await(() -> service().getUpdateStatus().getState() == UpdateStatus.UpdateState.COMPLETED);
    }

    void remove() {
        manager.control().removeService(RemoveServiceRequest.newBuilder().setServiceId(id).build());
    }

    private Service service() {
        return manager.control().getService(GetServiceRequest.newBuilder().setServiceId(id).build()).getService();
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await().atMost(BOUND).pollInterval(POLL).until(condition);
    }
}
