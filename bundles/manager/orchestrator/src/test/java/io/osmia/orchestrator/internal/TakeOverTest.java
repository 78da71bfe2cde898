package io.osmia.orchestrator.internal;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.model.VolumeWait;
import io.osmia.orchestrator.TaskStates;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import org.junit.jupiter.api.Test;

class TakeOverTest {

    @Test
    void aPendingSuccessorStopsItsPredecessorOnlyWithTheSchedulersMark() {
        TaskStatus marked =
                VolumeWait.set(TaskStatus.newBuilder().setState(TaskState.PENDING).build(), "any text", true);

        assertThat(canTakeOver(marked)).isTrue();
        assertThat(canTakeOver(VolumeWait.set(marked, "cannot fulfill requested CSI volume mounts", false))).isFalse();
        assertThat(canTakeOver(marked.toBuilder().setErr("the reason of an older leader").build())).isFalse();
    }

    private static boolean canTakeOver(TaskStatus status) {
        return TaskStates.canTakeOver(Task.newBuilder().setStatus(status).build());
    }
}
