package io.osmia.dispatcher.internal;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.Status;
import io.osmia.model.MassSilence;
import io.osmia.model.NodeRestart;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.AssignmentsMessage;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.SessionMessage;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes that stop sending heartbeats, and nodes that return (rules 6.2.2, 6.5 and 6.6). */
class NodeStatusTest extends DispatcherScene {

    @Test
    void aSilentNodeIsDownAfterThreePeriodsAndForgotten() {
        Objects.create(store, Objects.node("n", NodeStatus.State.READY));
        begin();
        RecordingSink<SessionMessage> session = open("n", "");
        String id = session.messages.getFirst().getSessionId();
        simulation.advance(Duration.ofMillis(14_900));
        beat("n", id);
        simulation.advance(Duration.ofMillis(14_900));
        assertThat(node("n").getStatus().getState()).isEqualTo(NodeStatus.State.READY);

        simulation.advance(Duration.ofMillis(200));

        assertThat(node("n").getStatus().getState()).isEqualTo(NodeStatus.State.DOWN);
        assertThat(node("n").getStatus().getMessage()).isEqualTo("heartbeat failure");
        assertThat(node("n").getStatus().getAddr()).isEqualTo("192.0.2.7");
        assertRefused(beat("n", id).failure, Status.Code.NOT_FOUND, "node not registered");
        assertRefused(session.ended, Status.Code.NOT_FOUND, "node not registered");
    }

    @Test
    void aNewLeaderDoubtsAllNodesForSixPeriods() {
        Objects.create(
                store,
                Objects.node("back", NodeStatus.State.READY),
                Objects.node("silent", NodeStatus.State.DISCONNECTED),
                Objects.node("down", NodeStatus.State.DOWN));
        begin();
        assertThat(node("silent").getStatus().getState()).isEqualTo(NodeStatus.State.UNKNOWN);
        assertThat(node("back").getStatus().getMessage())
                .isEqualTo("Node moved to \"unknown\" state due to leadership change in cluster");
        assertThat(node("down").getStatus().getState()).isEqualTo(NodeStatus.State.DOWN);
        String session = register("back");

        for (int i = 0; i < 3; i++) {
            simulation.advance(PERIOD.multipliedBy(2).minusMillis(1));
            beat("back", session);
        }
        assertThat(node("silent").getStatus().getState()).isEqualTo(NodeStatus.State.UNKNOWN);
        simulation.advance(Duration.ofMillis(3));

        assertThat(node("silent").getStatus().getState()).isEqualTo(NodeStatus.State.DOWN);
        assertThat(node("silent").getStatus().getMessage())
                .isEqualTo("heartbeat failure for node in \"unknown\" state");
        assertThat(node("back").getStatus().getState()).isEqualTo(NodeStatus.State.READY);
    }

    @Test // rule 6.5.4
    void aNodeThatAnnouncedItsRestartToTheFormerLeaderGetsTimeUntilItReturns() {
        for (String id : List.of("slow", "back")) {
            var node = Objects.node(id, NodeStatus.State.READY).toBuilder();
            node.getDescriptionBuilder().getEngineBuilder().putLabels(NodeRestart.LABEL, "true");
            Objects.create(store, node.build());
        }
        begin();
        register("back");

        simulation.advance(NodeRestart.TIME);
        assertThat(node("back").getStatus().getState()).isEqualTo(NodeStatus.State.DOWN);
        assertThat(node("slow").getStatus().getState()).isEqualTo(NodeStatus.State.UNKNOWN);

        simulation.advance(PERIOD.multipliedBy(7));
        assertThat(node("slow").getStatus().getState()).isEqualTo(NodeStatus.State.DOWN);
    }

    @Test // rule 6.1
    void noNodeIsDownWhileALargeClusterReturnsToANewLeader() {
        for (int i = 0; i < 100; i++) {
            Objects.create(store, Objects.node("n" + i, NodeStatus.State.READY));
        }
        begin();
        simulation.advance(PERIOD.multipliedBy(6).plusMillis(999));
        Duration almost = PERIOD.multipliedBy(6).minusMillis(1);
        for (String returning : new String[] {"n0", "n1", "n2"}) {
            register(returning);
            simulation.advance(almost);
        }
        assertThat(node("n0").getStatus().getState()).isEqualTo(NodeStatus.State.READY);
        assertThat(node("n3").getStatus().getState()).isEqualTo(NodeStatus.State.UNKNOWN);

        register("n1"); // not its return, so the wave ends
        simulation.advance(Duration.ofMillis(1));

        assertThat(node("n0")).matches(MassSilence::includes);
        assertThat(node("n1").getStatus().getState()).isEqualTo(NodeStatus.State.READY);
        assertThat(node("n3")).matches(MassSilence::includes);
    }

    @Test // rule 6.5.5
    void nodesThatFallSilentTogetherAreDownOneAfterTheOther() {
        List<String> ids = IntStream.range(0, 10).mapToObj(i -> "n" + i).toList();
        ids.forEach(id -> Objects.create(store, Objects.node(id, NodeStatus.State.READY)));
        begin();
        List<String> sessions = ids.stream().map(this::register).toList();
        simulation.advance(PERIOD.multipliedBy(3).plusSeconds(20));
        assertThat(ids).map(this::node).allMatch(MassSilence::includes);

        beat("n9", sessions.getLast());
        simulation.advance(Duration.ofSeconds(1));
        assertThat(node("n9").getStatus().getState()).isEqualTo(NodeStatus.State.READY);
        simulation.advance(Duration.ofSeconds(24));
        for (int down = 0; down <= ids.size(); down++) {
            assertThat(ids).filteredOn(id -> node(id).getStatus().getState() == NodeStatus.State.DOWN).hasSize(down);
            simulation.advance(Duration.ofSeconds(10));
        }
    }

    @ParameterizedTest // rule 6.5.5
    @CsvSource({"9, DOWN", "10, UNKNOWN"})
    void aSilentNodeGetsMoreTimeIfManyOthersAreHeardLate(int late, NodeStatus.State state) {
        List<String> ids = IntStream.range(0, 30).mapToObj(i -> "n" + i).toList();
        ids.forEach(id -> Objects.create(store, Objects.node(id, NodeStatus.State.READY)));
        begin();
        List<String> sessions = ids.stream().map(this::register).toList();

        for (int first : new int[] {1 + late, 1}) {
            simulation.advance(PERIOD);
            IntStream.range(first, ids.size()).forEach(i -> beat(ids.get(i), sessions.get(i)));
        }
        simulation.advance(PERIOD.plusSeconds(1));

        assertThat(node("n0").getStatus().getState()).isEqualTo(state);
    }

    @Test
    void tasksOfANodeThatIsDownForADayAreOrphaned() {
        Objects.create(
                store,
                Objects.node("n", NodeStatus.State.DOWN),
                Objects.task("pending", "n", TaskState.PENDING),
                Objects.task("assigned", "n", TaskState.ASSIGNED),
                Objects.task("running", "n", TaskState.RUNNING),
                Objects.task("failed", "n", TaskState.FAILED));
        begin();
        simulation.advance(Duration.ofHours(24).minusSeconds(1));
        assertThat(state("running")).isEqualTo(TaskState.RUNNING);

        simulation.advance(Duration.ofSeconds(1));

        assertThat(state("running")).isEqualTo(TaskState.ORPHANED);
        assertThat(state("assigned")).isEqualTo(TaskState.ORPHANED);
        assertThat(state("pending")).isEqualTo(TaskState.PENDING);
        assertThat(state("failed")).isEqualTo(TaskState.FAILED);
    }

    @Test
    void aNodeThatReturnsInTimeKeepsItsTasks() {
        Objects.create(
                store, Objects.node("n", NodeStatus.State.DOWN), Objects.task("running", "n", TaskState.RUNNING));
        begin();
        simulation.advance(Duration.ofHours(23));
        String session = register("n");
        for (int i = 0; i < 1000; i++) {
            beat("n", session);
            simulation.advance(Duration.ofSeconds(14));
        }
        assertThat(state("running")).isEqualTo(TaskState.RUNNING);
    }

    @Test // rule 6.6
    void aNodeThatIsDownIsReadyAgainWithItsNextSession() {
        Objects.create(store, Objects.node("n", NodeStatus.State.READY));
        begin();
        register("n");
        simulation.advance(Duration.ofSeconds(15));
        assertThat(node("n").getStatus().getState()).isEqualTo(NodeStatus.State.DOWN);

        register("n");

        assertThat(node("n").getStatus().getState()).isEqualTo(NodeStatus.State.READY);
        assertThat(node("n").getStatus().getMessage()).isEmpty();
    }

    @Test // rule 6.6
    void aNewLeaderStartsTheDayOfADownNodeAnew() {
        Objects.create(
                store, Objects.node("n", NodeStatus.State.DOWN), Objects.task("running", "n", TaskState.RUNNING));
        begin();
        simulation.advance(Duration.ofHours(23));
        dispatching.stop();
        simulation.add("next", make());
        simulation.advance(Duration.ofMinutes(30));
        assertThat(state("running")).isEqualTo(TaskState.RUNNING);
    }

    @Test // rule 6.2.2; tasks are not affected
    void aNewLeaderTakesBackWhoReturnsAndChangesNoTask() {
        Objects.create(
                store, Objects.node("n", NodeStatus.State.READY), Objects.task("t", "n", TaskState.RUNNING));
        begin();
        String former = register("n");
        dispatching.stop();
        Task before = store.view().get(Table.TASKS, "t");
        Dispatching next = make();
        simulation.add("next", next);
        simulation.settle();
        assertThat(node("n").getStatus().getState()).isEqualTo(NodeStatus.State.UNKNOWN);

        // rule 6.11.4: the agent presents its old session, which this leader does not know
        RecordingSink<SessionMessage> session = open(next, "n", former);
        RecordingSink<AssignmentsMessage> assignments = new RecordingSink<>();
        next.assignments(caller("n"), session.last().getSessionId(), assignments);
        simulation.advance(Duration.ofSeconds(14));

        assertThat(session.last().getSessionId()).isNotEqualTo(former);
        assertThat(node("n").getStatus().getState()).isEqualTo(NodeStatus.State.READY);
        assertThat(assignments.messages).singleElement().satisfies(message -> {
            assertThat(message.getType()).isEqualTo(AssignmentsMessage.Type.COMPLETE);
            assertThat(message.getChanges(0).getAssignment().getTask()).isEqualTo(before);
        });
        assertThat(store.view().get(Table.TASKS, "t")).isEqualTo(before);
    }

    @Test
    void aPauseOfTheLeaderItselfIsNotTheNodesSilence() {
        Objects.create(store, Objects.node("n", NodeStatus.State.READY));
        begin();
        String session = register("n");
        // Simulates a process that was suspended for 40 s: no ticks, then a late one.
        Instant later = simulation.now().plusSeconds(40);
        dispatching.tick(later);
        assertThat(beatAt("n", session, later).value).isNotNull();
        assertThat(node("n").getStatus().getState()).isEqualTo(NodeStatus.State.READY);

        dispatching.tick(later.plusSeconds(15));
        assertThat(node("n").getStatus().getState()).isEqualTo(NodeStatus.State.DOWN);
    }

    @Test // rule 1.5.4
    void aNodeThatIsDeletedIsForgotten() {
        Objects.create(store, Objects.node("n", NodeStatus.State.READY));
        begin();
        RecordingSink<SessionMessage> session = open("n", "");
        String id = session.last().getSessionId();
        store.update(Objects.TERM, tx -> {
            tx.delete(Table.NODES, "n");
            return tx.create(Table.NODES, Objects.node("other", NodeStatus.State.DOWN));
        });
        simulation.advance(Duration.ofDays(2));
        assertRefused(session.ended, Status.Code.NOT_FOUND, "node not registered");
        assertRefused(beat("n", id).failure, Status.Code.NOT_FOUND, "node not registered");
        assertRefused(open("n", "").ended, Status.Code.UNKNOWN, "node not found");
    }
}
