package io.osmia.docker.api;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.client.TaskWithCondition;
import io.osmia.wire.ProbeDetails;
import io.osmia.wire.TaskCondition;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import org.junit.jupiter.api.Test;

class TaskTrafficTest {

    private static TaskWithCondition task(String service, TaskCondition condition) {
        Task.Builder task = Task.newBuilder().setId(service + " " + condition).setServiceId(service);
        task.addNetworksBuilder().addAddresses("10.0.0.2/24");
        return new TaskWithCondition(task.build(), condition);
    }

    @Test
    void proxiesGetATaskOnADownNodeOnlyIfItIsKeptAndItsServiceHasNoOtherTask() {
        List<TaskWithCondition> tasks = List.of(task("db", TaskCondition.KEPT), task("web", TaskCondition.LOST),
                task("files", TaskCondition.KEPT), task("files", TaskCondition.READY));

        assertThat(tasks).map(TaskTraffic.of(tasks)::shown).filteredOn(task -> task.getNetworksCount() > 0)
                .map(Task::getId).containsExactly("db KEPT", "files READY");
    }

    @Test
    void proxiesGetABusyTaskOnlyIfItsServiceHasNoReadyOne() {
        List<TaskWithCondition> tasks = List.of(busy("db"), task("web", TaskCondition.UNREADY), busy("files"),
                task("files", TaskCondition.READY));

        assertThat(tasks).map(TaskTraffic.of(tasks)::shown).filteredOn(task -> task.getNetworksCount() > 0)
                .map(Task::getId).containsExactly("db UNREADY", "files READY");
    }

    private static TaskWithCondition busy(String service) {
        Task task = task(service, TaskCondition.UNREADY).task();
        return new TaskWithCondition(
                task.toBuilder().setStatus(new ProbeDetails(true, List.of(), List.of()).in(task.getStatus())).build(),
                TaskCondition.UNREADY);
    }
}
