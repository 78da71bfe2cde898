package io.osmia.scheduler.internal;

import static io.osmia.scheduler.internal.Scene.running;
import static io.osmia.scheduler.internal.Scene.spec;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.model.Rejections;
import io.osmia.store.Subscription;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.loop.Result;
import io.osmia.store.machine.LocalStore;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.Version;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class SchedulerTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final Scene scene = new Scene();

    @Test
    void aNodeWithATaskIsNotTheFirstChoice() {
        nodes("n1", "n2", "n3");
        scene.task("s", running("n1"));
        String task = scene.task("s");
        scene.start();
        assertThat(scene.nodeOf(task)).isIn("n2", "n3");
        Task stored = scene.stored(task);
        assertThat(stored.getStatus().getState()).isEqualTo(TaskState.ASSIGNED);
        assertThat(stored.getStatus().getMessage()).isEqualTo("scheduler assigned task to node");
        assertThat(stored.getStatus().getTimestamp().getSeconds()).isPositive();
    }

    @Test
    void updatesOfNodesLeaveTheAccountingAlone() {
        nodes("n1", "n2", "n3");
        scene.task("s", running("n1"));
        scene.task("s", running("n2"));
        scene.start();
        for (String node : List.of("n1", "n2", "n3")) {
            scene.changeNode(node, builder -> builder.getSpecBuilder().getAnnotationsBuilder().putLabels("k", "v"));
        }
        scene.run();
        String task = scene.task("s");
        scene.run();
        assertThat(scene.nodeOf(task)).isEqualTo("n3");
    }

    @Test
    void aTaskThatIsPendingAgainIsAssignedAgain() {
        nodes("n1");
        String task = scene.task("s", running("n1"));
        scene.start();
        scene.changeTask(task, builder -> builder.setNodeId("").getStatusBuilder().setState(TaskState.PENDING));
        scene.run();
        assertThat(scene.nodeOf(task)).isEqualTo("n1");
        assertThat(scene.stored(task).getStatus().getState()).isEqualTo(TaskState.ASSIGNED);
    }

    @Test
    void aTaskThatAManagerHasRejectedKeepsItsPlaceUntilItsNodeHasStoppedIt() {
        scene.service("s", 1, Map.of());
        scene.node("n1", node -> node.getDescriptionBuilder().getResourcesBuilder().setMemoryBytes(1000));
        Consumer<Task.Builder> large = task -> task.getSpecBuilder()
                .getResourcesBuilder()
                .getReservationsBuilder()
                .setMemoryBytes(900);
        String rejected = scene.task("s", large.andThen(running("n1")));
        scene.start();
        scene.changeTask(rejected, builder -> {
            Task task = Rejections.reject(builder.build(), Rejections.BY_CONSTRAINTS, "why", Times.of(Instant.EPOCH));
            builder.setStatus(task.getStatus());
        });
        String next = scene.task("s", large);
        scene.run();
        assertThat(scene.nodeOf(next)).isEmpty();

        scene.changeTask(rejected, builder -> builder.getStatusBuilder().setAppliedAt(Times.of(Instant.EPOCH)));
        scene.run();
        assertThat(scene.nodeOf(next)).isEqualTo("n1");
    }

    @Test
    void aTaskThatIsStoppedAndGivenUpInOneTransactionFreesItsPlace() {
        scene.service("s", 1, Map.of());
        scene.node("n1", node -> node.getDescriptionBuilder().getResourcesBuilder().setMemoryBytes(1000));
        Consumer<Task.Builder> large =
                task -> task.getSpecBuilder().getResourcesBuilder().getReservationsBuilder().setMemoryBytes(900);
        String lost = scene.task("s", large.andThen(running("n1")));
        scene.start();

        scene.simulation.store().update(1, tx -> {
            Task.Builder stopped =
                    tx.update(Table.TASKS, scene.stored(lost).toBuilder().setDesiredState(TaskState.SHUTDOWN).build())
                            .toBuilder();
            stopped.getStatusBuilder().setState(TaskState.ORPHANED);
            return tx.update(Table.TASKS, stopped.build());
        });
        String next = scene.task("s", large);
        scene.run();

        assertThat(scene.nodeOf(next)).isEqualTo("n1");
    }

    @Test
    void aNodeThatIsGoneGetsNothing() {
        nodes("n1");
        scene.task("s", running("n1"));
        scene.start();
        scene.node("n0");
        scene.removeNode("n0");
        String task = scene.task("s");
        scene.run();
        assertThat(scene.nodeOf(task)).isEqualTo("n1");
    }

    @Test
    void aNewNodeIsUsed() {
        nodes("n1");
        scene.task("s", running("n1"));
        scene.start();
        scene.node("n2");
        String task = scene.task("s");
        scene.run();
        assertThat(scene.nodeOf(task)).isEqualTo("n2");
    }

    @Test
    void aNodeThatIsDownGetsNothing() {
        nodes("n1");
        scene.task("s", running("n1"));
        scene.start();
        scene.node("n2", builder -> builder.getStatusBuilder().setState(NodeStatus.State.DOWN));
        scene.node("n3");
        scene.changeNode("n3", builder -> builder.getStatusBuilder().setState(NodeStatus.State.DOWN));
        String task = scene.task("s");
        scene.run();
        assertThat(scene.nodeOf(task)).isEqualTo("n1");
    }

    @Test
    void withoutNodesATaskWaitsUntilThereIsOne() {
        scene.service("s", 1, Map.of());
        String task = scene.task("s");
        scene.start();
        assertThat(scene.error(task)).isEqualTo("no suitable node");
        assertThat(scene.stored(task).getStatus().getState()).isEqualTo(TaskState.PENDING);
        assertThat(scene.stored(task).getStatus().getMessage()).isEqualTo("pending task scheduling");
        scene.node("n1");
        scene.run();
        assertThat(scene.nodeOf(task)).isEqualTo("n1");
        assertThat(scene.error(task)).isEmpty();
    }

    @Test
    void theSameReasonIsWrittenOnce() {
        scene.service("s", 1, Map.of());
        scene.task("s");
        scene.start();
        long version = scene.simulation.store().view().version();
        scene.simulation.store().update(1, tx -> tx.create(
                Table.CLUSTERS, io.osmia.wire.swarmkit.Cluster.newBuilder().setId("c").build()));
        scene.run();
        assertThat(scene.simulation.store().view().version()).isEqualTo(version + 1);
    }

    @Test
    void whatIsDeadAtTheStartReservesNothing() {
        scene.node("n1", builder -> builder.getDescriptionBuilder().getResourcesBuilder().setMemoryBytes(1000));
        scene.task("s", builder -> {
            builder.setNodeId("n1").getStatusBuilder().setState(TaskState.FAILED);
            reserve(builder, 900);
        });
        String task = scene.task("s", builder -> reserve(builder, 900));
        scene.start();
        assertThat(scene.nodeOf(task)).isEqualTo("n1");
    }

    @Test
    void aTaskWhoseServiceIsGoneIsForgotten() {
        scene.service("s", 1, Map.of());
        String task = scene.task("s");
        scene.start();
        scene.removeService("s");
        scene.run();
        scene.node("n1");
        scene.run();
        assertThat(scene.nodeOf(task)).isEmpty();
    }

    @Test
    void preassignedTasksAreConfirmedFirst() {
        nodes("n1", "n2");
        String free = scene.task("s");
        List<String> fixed = List.of(
                scene.task("g", builder -> builder.setNodeId("n1")),
                scene.task("g", builder -> builder.setNodeId("n1")));
        scene.start();
        assertThat(scene.nodeOf(free)).isEqualTo("n2");
        assertThat(fixed).allSatisfy(id -> {
            assertThat(scene.stored(id).getStatus().getState()).isEqualTo(TaskState.ASSIGNED);
            assertThat(scene.stored(id).getStatus().getMessage())
                    .isEqualTo("scheduler confirmed task can run on preassigned node");
        });
    }

    @Test
    void aPreassignedTaskThatDoesNotFitSaysWhyAndIsTriedAgain() {
        scene.node("n1", builder -> builder.getStatusBuilder().setState(NodeStatus.State.DOWN));
        String task = scene.task("g", builder -> builder.setNodeId("n1"));
        scene.start();
        assertThat(scene.error(task)).isEqualTo("1 node not available for new tasks");
        assertThat(scene.stored(task).getStatus().getState()).isEqualTo(TaskState.PENDING);
        scene.changeNode("n1", builder -> builder.getStatusBuilder().setState(NodeStatus.State.READY));
        scene.run();
        assertThat(scene.stored(task).getStatus().getState()).isEqualTo(TaskState.ASSIGNED);
        assertThat(scene.error(task)).isEmpty();
    }

    @Test
    void aTaskOfAnOlderSpecThatNobodyWantsAnyMoreIsShutDown() {
        nodes("n1");
        scene.service("s", 1, Map.of());
        scene.task("s", running("n1").andThen(SchedulerTest::one).andThen(spec(1)));
        String old = scene.task("s", spec(1).andThen(SchedulerTest::one));
        scene.start();
        assertThat(scene.error(old)).isEqualTo("no suitable node (max replicas per node limit exceed)");
        scene.changeService("s", service -> service.toBuilder()
                .setSpecVersion(Version.newBuilder().setIndex(2))
                .build());
        String next = scene.task("s", spec(2).andThen(SchedulerTest::one));
        scene.changeTask(old, builder -> builder.setDesiredState(TaskState.SHUTDOWN));
        scene.run();
        assertThat(scene.stored(old).getStatus().getState()).isEqualTo(TaskState.SHUTDOWN);
        assertThat(scene.error(old)).isEmpty();
        assertThat(scene.nodeOf(next)).isEmpty();
        scene.simulation.store().view().find(Table.TASKS, io.osmia.store.By.node("n1")).forEach(
                task -> scene.state(task.getId(), TaskState.SHUTDOWN));
        scene.run();
        assertThat(scene.nodeOf(next)).isEqualTo("n1");
    }

    @Test
    void tasksOfAnOlderSpecThatAreStillWantedWaitOn() {
        scene.service("s", 1, Map.of());
        List<String> old = scene.tasks("s", 2, spec(1));
        scene.start();
        scene.changeService("s", service -> service.toBuilder()
                .setSpecVersion(Version.newBuilder().setIndex(2))
                .build());
        String next = scene.task("s", spec(2));
        scene.removeTask(scene.task("s", running("n0")));
        scene.run();
        assertThat(old).allSatisfy(id -> assertThat(scene.error(id)).isEqualTo("no suitable node"));
        scene.node("n1");
        scene.run();
        assertThat(old).allSatisfy(id -> assertThat(scene.nodeOf(id)).isEqualTo("n1"));
        assertThat(scene.nodeOf(next)).isEqualTo("n1");
    }

    @Test
    void aTaskThatNobodyWantsIsNotAssigned() {
        nodes("n1");
        scene.start();
        String task = scene.task("s", builder -> builder.setDesiredState(TaskState.SHUTDOWN));
        scene.run();
        assertThat(scene.nodeOf(task)).isEmpty();
        assertThat(scene.stored(task).getStatus().getState()).isEqualTo(TaskState.SHUTDOWN);
    }

    @Test
    void aLoneTaskIsAssignedWithoutDelay() {
        nodes("n1");
        scene.start();
        String task = scene.task("s");
        scene.simulation.settle();
        assertThat(scene.nodeOf(task)).isEqualTo("n1");
    }

    @Test
    void tasksInQuickSuccessionAreGathered() {
        nodes("n1");
        scene.start();
        scene.task("s");
        scene.simulation.settle();
        String second = scene.task("s");
        scene.simulation.settle();
        assertThat(scene.nodeOf(second)).isEmpty();
        scene.simulation.advance(Scheduler.SPACING);
        assertThat(scene.nodeOf(second)).isEqualTo("n1");
    }

    @Test
    void newTasksAreNotYetItsBusiness() {
        nodes("n1");
        scene.start();
        String task = scene.task("s", builder -> builder.getStatusBuilder().setState(TaskState.NEW));
        scene.run();
        assertThat(scene.nodeOf(task)).isEmpty();
        scene.state(task, TaskState.PENDING);
        scene.run();
        assertThat(scene.nodeOf(task)).isEqualTo("n1");
    }

    @Test // rule 4.5.1
    void aDecisionIsMadeAgainWhenItsNodeHasChangedMeanwhile() throws InterruptedException {
        nodes("n1");
        String task = scene.task("s");
        LocalStore store = scene.simulation.store();
        Scheduler scheduler = scene.scheduler();
        Subscription commits = store.subscribe("test", 10);
        scheduler.start(commits.start(), START);

        Result first = scheduler.decide(store.view(), START);
        scene.changeNode("n1", builder -> builder.getSpecBuilder().getAnnotationsBuilder().putLabels("k", "v"));
        write(first);
        scheduler.written(store.view(), START);
        assertThat(scene.nodeOf(task)).isEmpty();

        scheduler.commit(((Subscription.Committed) commits.poll(Duration.ZERO)).commit(), START);
        write(scheduler.decide(store.view(), START.plus(Scheduler.SPACING)));
        assertThat(scene.nodeOf(task)).isEqualTo("n1");
    }

    @Test // rule 4.1.5
    void theRestOfALongQueueIsPlacedWithWhatHappenedMeanwhile() throws InterruptedException {
        nodes("n1");
        List<String> tasks = scene.tasks("s", Scheduler.GROUPS_AT_ONCE + 1, builder -> {});
        LocalStore store = scene.simulation.store();
        Scheduler scheduler = scene.scheduler();
        scheduler.start(store.view(), START);
        write(scheduler.decide(store.view(), START));
        scheduler.written(store.view(), START);
        assertThat(scene.spread("s")).isEqualTo(Map.of("n1", (long) Scheduler.GROUPS_AT_ONCE, "", 1L));
        assertThat(scheduler.deadline()).isEqualTo(START);

        Subscription commits = store.subscribe("test", 10);
        nodes("n2");
        scheduler.commit(((Subscription.Committed) commits.poll(Duration.ZERO)).commit(), START);
        write(scheduler.decide(store.view(), START));

        assertThat(scene.nodeOf(tasks.getLast())).isEqualTo("n2");
    }

    @Test
    void manyTasksThatFitNowhereDoNotHoldUpTheOneBehindThem() {
        nodes("n1");
        scene.start();
        scene.tasks("", 2 * Scheduler.GROUPS_AT_ONCE, builder -> reserve(builder, Long.MAX_VALUE));
        String last = scene.task("", builder -> reserve(builder, 1L << 41));
        scene.run();
        assertThat(scene.error(last)).contains("insufficient resources");

        scene.node("n2", builder -> builder.getDescriptionBuilder().getResourcesBuilder().setMemoryBytes(1L << 41));
        scene.run();

        assertThat(scene.nodeOf(last)).isEqualTo("n2");
    }

    private void write(Result result) {
        scene.simulation.store().batch(1, result.edits().stream().<Consumer<Tx>>map(edit -> edit::apply).toList());
    }

    @Test
    void whatAnotherLeaderMustWriteIsTriedAgain() {
        nodes("n1");
        scene.start();
        String task = scene.task("s");
        scene.simulation.store().requireTerm(2);
        scene.simulation.settle();
        assertThat(scene.nodeOf(task)).isEmpty();
        scene.simulation.store().requireTerm(1);
        scene.simulation.advance(Duration.ofSeconds(2));
        assertThat(scene.nodeOf(task)).isEqualTo("n1");
    }

    static void one(Task.Builder builder) {
        builder.getSpecBuilder().getPlacementBuilder().setMaxReplicas(1);
    }

    static void reserve(Task.Builder builder, long memory) {
        builder.getSpecBuilder().getResourcesBuilder().getReservationsBuilder().setMemoryBytes(memory);
    }

    private void nodes(String... ids) {
        List.of(ids).forEach(scene::node);
    }
}
