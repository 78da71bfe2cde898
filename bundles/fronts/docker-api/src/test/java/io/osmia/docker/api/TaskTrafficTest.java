package io.osmia.docker.api;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TaskTrafficTest {

    private static Task task(String service, String node, boolean data) {
        Task.Builder task = Task.newBuilder().setId(service + "@" + node).setServiceId(service).setSlot(1)
                .setNodeId(node).setDesiredState(TaskState.RUNNING);
        task.getStatusBuilder().setState(TaskState.RUNNING);
        task.getSpecBuilder().getContainerBuilder().addMountsBuilder().setSource("/data").setReadonly(!data);
        return task.build();
    }

    @Test
    void proxiesGetATaskOnADownNodeOnlyIfItHasDataAndItsServiceNoOtherTask() {
        List<Task> tasks = List.of(task("db", "down", true), task("web", "down", false), task("files", "down", true),
                task("files", "up", true));
        assertThat(TaskTraffic.lost(tasks, Set.of("down"))).containsExactlyInAnyOrder("web@down", "files@down");
    }
}
