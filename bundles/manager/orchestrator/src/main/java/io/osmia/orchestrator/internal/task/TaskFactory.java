package io.osmia.orchestrator.internal.task;

import io.osmia.roles.Ids;
import io.osmia.settings.Dependencies;
import io.osmia.store.By;
import io.osmia.store.NetworkUse;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Driver;
import io.osmia.wire.swarmkit.Endpoint;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.stream.Stream;

/** Creates tasks from the spec of a service (rule 2.9). */
public final class TaskFactory {

    private final Ids ids;
    private final Queue<String> drawn = new ArrayDeque<>();

    public TaskFactory(Ids ids) {
        this.ids = ids;
    }

    /** Gives the next tasks their random ids in ascending order, in which the store's indices insert them faster. */
    public void expect(int count) {
        drawn.clear();
        Stream.generate(ids::next).limit(count).sorted().forEach(drawn::add);
    }

    /** A task for the slot, or for the node of a global service. Its status gets its time when it is stored. */
    public Task make(View view, Service service, SlotKey key, TaskState desired) {
        TaskSpec spec = service.getSpec().getTask();
        Task.Builder task = Task.newBuilder()
                .setId(drawn.isEmpty() ? ids.next() : drawn.remove())
                .setServiceAnnotations(service.getSpec().getAnnotations())
                .setSpec(spec)
                .setServiceId(service.getId())
                .setSlot(key.slot())
                .setNodeId(key.node())
                .setDesiredState(desired)
                .setEndpoint(endpoint(service))
                .setStatus(TaskStatus.newBuilder()
                        .setState(TaskState.NEW)
                        .setMessage("created"));
        if (service.hasSpecVersion()) {
            task.setSpecVersion(service.getSpecVersion());
        }
        if (Jobs.is(service)) {
            task.setJobIteration(service.getJobStatus().getJobIteration());
        }
        addLogDriver(view, spec, task);
        return task.build();
    }

    /** Makes a new task PENDING if the allocator would change nothing else (rule 2.3). */
    public static Task withoutAllocation(Task task, Service service) {
        if (Dependencies.isHeld(task) || task.getSpec().getNetworksCount() > 0
                || !NetworkUse.named(service.getSpec()).isEmpty()
                || NetworkUse.publishes(service.getSpec()) || service.getSpec().getEndpoint().getPortsCount() > 0
                || !task.getEndpoint().equals(endpoint(service))) {
            return task;
        }
        return task.toBuilder()
                .setStatus(TaskStatus.newBuilder().setState(TaskState.PENDING).setMessage("pending task scheduling"))
                .build();
    }

    private static Endpoint endpoint(Service service) {
        Endpoint.Builder endpoint = Endpoint.newBuilder();
        if (service.getSpec().hasEndpoint()) {
            endpoint.setSpec(service.getSpec().getEndpoint());
        }
        return endpoint.build();
    }

    private static void addLogDriver(View view, TaskSpec spec, Task.Builder task) {
        if (!spec.getLogDriver().equals(Driver.getDefaultInstance())) {
            task.setLogDriver(spec.getLogDriver());
            return;
        }
        for (Cluster cluster : view.find(Table.CLUSTERS, By.ALL)) {
            if (cluster.getSpec().getTaskDefaults().hasLogDriver()) {
                task.setLogDriver(cluster.getSpec().getTaskDefaults().getLogDriver());
                return;
            }
        }
    }
}
