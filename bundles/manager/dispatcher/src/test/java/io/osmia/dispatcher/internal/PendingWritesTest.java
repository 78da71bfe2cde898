package io.osmia.dispatcher.internal;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.model.Rejections;
import io.osmia.store.Table;
import io.osmia.store.machine.LocalStore;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.NodeDescription;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Objects that have changed between a decision and its write are left alone. */
class PendingWritesTest {

    private final LocalStore store = new LocalStore(() -> Instant.EPOCH);
    private final PendingWrites pending = new PendingWrites();

    private void write() {
        assertThat(store.batch(Objects.TERM, pending.take().steps("leader")))
                .containsOnlyNulls();
    }

    @Test // rule 6.5.3
    void aTaskThatEndedMeanwhileIsNotOrphaned() {
        Objects.create(store, Objects.task("ended", "n", TaskState.FAILED), Objects.task("t", "n", TaskState.RUNNING));
        pending.orphan("ended");
        pending.orphan("t");
        pending.orphan("gone");
        write();
        assertThat(store.view().get(Table.TASKS, "ended").getStatus().getState()).isEqualTo(TaskState.FAILED);
        assertThat(store.view().get(Table.TASKS, "t").getStatus().getState()).isEqualTo(TaskState.ORPHANED);
    }

    @Test
    void aTaskThatHasCompletedIsNotLostLater() {
        Objects.create(store, Objects.task("t", "n", TaskState.RUNNING));
        for (TaskState state : List.of(TaskState.COMPLETE, TaskState.FAILED)) {
            pending.task("t", TaskStatus.newBuilder().setState(state).build());
            write();
            assertThat(store.view().get(Table.TASKS, "t").getStatus().getState()).isEqualTo(TaskState.COMPLETE);
        }
    }

    @Test
    void theEndOfATaskThatAManagerHasRejectedIsNotedAndTheReasonStays() {
        Objects.create(store, Objects.task("t", "n", TaskState.RUNNING));
        Objects.changeTask(
                store, "t", task -> Rejections.reject(task, Rejections.BY_CONSTRAINTS, "why", Times.of(Instant.EPOCH)));
        pending.task("t", TaskStatus.newBuilder().setState(TaskState.RUNNING).build());
        write();
        assertThat(Rejections.mayStillRun(store.view().get(Table.TASKS, "t"))).isTrue();

        pending.task("t", TaskStatus.newBuilder().setState(TaskState.SHUTDOWN).build());
        write();
        Task ended = store.view().get(Table.TASKS, "t");
        assertThat(Rejections.mayStillRun(ended)).isFalse();
        assertThat(ended.getStatus().getState()).isEqualTo(TaskState.REJECTED);
        assertThat(ended.getStatus().getErr()).isEqualTo("why");
        assertThat(ended.getStatus().getAppliedBy()).isEqualTo("leader");
    }

    @Test
    void aRejectedTaskOnANodeThatIsLostIsOrphanedToo() {
        Objects.create(store, Objects.task("t", "n", TaskState.RUNNING));
        Objects.changeTask(
                store, "t", task -> Rejections.reject(task, Rejections.BY_CONSTRAINTS, "why", Times.of(Instant.EPOCH)));
        pending.orphan("t");
        write();
        assertThat(store.view().get(Table.TASKS, "t").getStatus().getState()).isEqualTo(TaskState.ORPHANED);
    }

    @Test
    void aNodeThatWasDeletedMeanwhileDoesNotComeBack() {
        pending.node(NodeWrite.of("gone", NodeStatus.State.DOWN, "heartbeat failure"));
        write();
        assertThat(store.view().get(Table.NODES, "gone")).isNull();
    }

    @Test // rule 5.5.3
    void aNodeKeepsItsKeyOnlyWhileItsNetworksAreOff() {
        Objects.create(store, Objects.node("n", NodeStatus.State.READY));
        labelsAfter(Map.of(NetworkLabels.KEY, "key", NetworkLabels.TUNNEL_PORT, "51820", NetworkLabels.ROUTES, ""));

        assertThat(labelsAfter(Map.of(NetworkLabels.OFF, "not started"))).isEqualTo(
                Map.of(NetworkLabels.OFF, "not started", NetworkLabels.KEY, "key", NetworkLabels.TUNNEL_PORT, "51820"));
        assertThat(labelsAfter(Map.of(NetworkLabels.KEY_OFF, "no wg"))).containsOnlyKeys(NetworkLabels.KEY_OFF);
    }

    private Map<String, String> labelsAfter(Map<String, String> reported) {
        NodeDescription.Builder description = NodeDescription.newBuilder();
        description.getEngineBuilder().putAllLabels(reported);
        pending.node(NodeWrite.connected("n", "", description.build(), true));
        write();
        return store.view().get(Table.NODES, "n").getDescription().getEngine().getLabelsMap();
    }

    @Test // rule 6.4.3
    void whatAnEarlierWriteOfANodeKnewIsKeptByTheLaterOne() {
        Objects.create(store, Objects.node("n", NodeStatus.State.UNKNOWN));
        pending.node(NodeWrite.connected("n", "192.0.2.7", null, false));
        pending.node(NodeWrite.of("n", NodeStatus.State.DOWN, "heartbeat failure"));
        write();
        assertThat(store.view().get(Table.NODES, "n").getStatus())
                .isEqualTo(NodeStatus.newBuilder()
                        .setState(NodeStatus.State.DOWN)
                        .setMessage("heartbeat failure")
                        .setAddr("192.0.2.7")
                        .build());
    }
}
