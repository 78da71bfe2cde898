package io.osmia.itests.bench;

import io.osmia.itests.harness.Services;
import io.osmia.wire.swarmkit.ControlGrpc;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.GetServiceRequest;
import io.osmia.wire.swarmkit.ListServiceStatusesRequest;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.RemoveServiceRequest;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.awaitility.Awaitility;

/** A replicated service on simulated agents. Creation and replacement wait for their end. */
record Replicas(Supplier<ControlGrpc.ControlBlockingStub> control, String id) {

    private static final Duration BOUND = Duration.ofMinutes(10);
    private static final Duration POLL = Duration.ofMillis(50);

    static Replicas running(Supplier<ControlGrpc.ControlBlockingStub> control, String name, int count) {
        Replicas replicas = create(control, name, count);
        await(() -> replicas.runningTasks() == count);
        return replicas;
    }

    static Replicas create(Supplier<ControlGrpc.ControlBlockingStub> control, String name, int count) {
        ServiceSpec.Builder spec = Services.spec(name, count, "sleep", "100000");
        spec.getTaskBuilder().getContainerBuilder().setImage("busybox:latest");
        spec.getTaskBuilder().getPlacementBuilder().addConstraints("node.role==worker");
        String id = control.get()
                .createService(CreateServiceRequest.newBuilder().setSpec(spec).build())
                .getService()
                .getId();
        return new Replicas(control, id);
    }

    void replace(int parallelism) {
        Service before = service();
        ServiceSpec.Builder spec = before.getSpec().toBuilder();
        spec.getTaskBuilder().setForceUpdate(spec.getTask().getForceUpdate() + 1);
        spec.getUpdateBuilder().setParallelism(parallelism).getMonitorBuilder().setNanos(1);
        control.get().updateService(UpdateServiceRequest.newBuilder()
                .setServiceId(id)
                .setServiceVersion(before.getMeta().getVersion())
                .setSpec(spec)
                .build());
        await(() -> service().getUpdateStatus().getState() == UpdateStatus.UpdateState.COMPLETED);
    }

    void remove() {
        control.get().removeService(RemoveServiceRequest.newBuilder().setServiceId(id).build());
    }

    /** Counting comes first, because repeated lists of all tasks would slow their removal. */
    void awaitGone() {
        await(() -> runningTasks() == 0);
        ListTasksRequest.Builder tasks = ListTasksRequest.newBuilder();
        tasks.getFiltersBuilder().addServiceIds(id);
        await(() -> control.get().listTasks(tasks.build()).getTasksCount() == 0);
    }

    private long runningTasks() {
        return control.get().listServiceStatuses(ListServiceStatusesRequest.newBuilder().addServices(id).build())
                .getStatuses(0)
                .getRunningTasks();
    }

    private Service service() {
        return control.get().getService(GetServiceRequest.newBuilder().setServiceId(id).build()).getService();
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await().atMost(BOUND).pollInterval(POLL).until(condition);
    }
}
