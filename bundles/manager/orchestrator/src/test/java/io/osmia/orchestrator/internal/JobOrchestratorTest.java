package io.osmia.orchestrator.internal;

import static io.osmia.orchestrator.internal.Scene.completions;
import static io.osmia.orchestrator.internal.Scene.constraints;
import static io.osmia.orchestrator.internal.Scene.image;
import static io.osmia.orchestrator.internal.Scene.policy;
import static io.osmia.orchestrator.internal.Scene.restart;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.model.DrainDeadline;
import io.osmia.orchestrator.TaskStates;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.RestartPolicy.RestartCondition;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class JobOrchestratorTest {

    private static final Duration LONG = Duration.ofMinutes(5);

    private final Scene scene = new Scene();

    @BeforeEach
    void nodes() {
        scene.node("a");
        scene.node("b");
    }

    /** Tasks that have not ended and are to run. */
    private List<Task> busy(String job) {
        return scene.live(job).stream().filter(task -> !TaskStates.dead(task)).toList();
    }

    private List<Long> slots(String job) {
        return busy(job).stream().map(Task::getSlot).sorted().toList();
    }

    private List<String> nodesOf(String job) {
        return busy(job).stream().map(Task::getNodeId).sorted().toList();
    }

    private long completed(String job) {
        return scene.tasks(job).stream()
                .filter(task -> task.getStatus().getState() == TaskState.COMPLETE)
                .count();
    }

    private void end(String job, long slot, TaskState how) {
        busy(job).stream()
                .filter(task -> task.getSlot() == slot)
                .toList()
                .forEach(task -> scene.observe(task.getId(), how));
    }

    @Test
    @DisplayName("rule 3.3.2")
    void aReplicatedJobBeginsWithAsManyTasksAsMayRunAtOnce() {
        scene.jobs();
        String job = scene.job("backup", 30, 10);
        assertThat(slots(job)).containsExactly(0L, 1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L);
        assertThat(scene.tasks(job)).allMatch(task -> task.getDesiredState() == TaskState.COMPLETE
                && task.hasJobIteration()
                && task.getJobIteration().getIndex() == 0);
    }

    @Test
    @DisplayName("rule 2.9")
    void theTasksOfBothKindsHaveTheLogDriverOfTheCluster() {
        Cluster.Builder cluster = Cluster.newBuilder().setId("c");
        cluster.getSpecBuilder().getTaskDefaultsBuilder().getLogDriverBuilder().setName("journal");
        scene.write(tx -> tx.create(Table.CLUSTERS, cluster.build()));
        scene.jobs();
        for (String job : List.of(scene.job("backup", 2, 2), scene.globalJob("clean"))) {
            assertThat(scene.tasks(job)).hasSize(2).allMatch(task -> task.getLogDriver().getName().equals("journal"));
        }
    }

    @Test
    void eachCompletionMakesRoomForTheNextUntilAllAreDone() {
        scene.jobs().workers();
        String job = scene.job("backup", 5, 2);
        end(job, 1, TaskState.COMPLETE);
        assertThat(slots(job)).containsExactly(0L, 2L);
        end(job, 0, TaskState.COMPLETE);
        end(job, 2, TaskState.COMPLETE);
        assertThat(slots(job)).containsExactly(3L, 4L);
        end(job, 3, TaskState.COMPLETE);
        assertThat(slots(job)).containsExactly(4L);
        end(job, 4, TaskState.COMPLETE);
        scene.sim.advance(LONG);
        assertThat(busy(job)).isEmpty();
        assertThat(scene.tasks(job)).hasSize(5).allMatch(task -> task.getDesiredState() == TaskState.COMPLETE);
    }

    @Test
    void aJobThatAsksForNothingGetsNothing() {
        scene.jobs().workers();
        assertThat(scene.tasks(scene.job("none", 0, 5))).isEmpty();
        assertThat(scene.tasks(scene.job("never", 5, 0))).isEmpty();
    }

    @Test
    @DisplayName("rule 3.3.3")
    void aTaskThatFailsIsTriedAgainInItsSlotAfterTheDelay() {
        scene.jobs().workers();
        String job = scene.job("backup", 3, 1, restart(policy(RestartCondition.ANY, Duration.ofSeconds(7))));
        String first = busy(job).getFirst().getId();
        end(job, 0, TaskState.FAILED);
        assertThat(scene.task(first).getDesiredState()).isEqualTo(TaskState.SHUTDOWN);
        assertThat(slots(job)).containsExactly(0L);
        assertThat(busy(job).getFirst().getDesiredState()).isEqualTo(TaskState.READY);
        scene.sim.advance(Duration.ofSeconds(7));
        assertThat(busy(job)).hasSize(1).allMatch(task -> task.getStatus().getState() == TaskState.RUNNING
                && task.getDesiredState() == TaskState.COMPLETE);
    }

    @Test
    void aSlotThatMayNotBeTriedAgainIsGivenUpAndTheOthersGoOn() {
        scene.jobs().workers();
        String job = scene.job("backup", 3, 1, restart(policy(RestartCondition.NONE, Duration.ZERO)));
        end(job, 0, TaskState.FAILED);
        assertThat(slots(job)).containsExactly(1L);
        end(job, 1, TaskState.COMPLETE);
        end(job, 2, TaskState.COMPLETE);
        scene.sim.advance(LONG);
        assertThat(busy(job)).isEmpty();
        assertThat(scene.tasks(job)).hasSize(3);
    }

    @Test
    void attemptsAreCountedForEachSlotAndByTheNextLeaderToo() {
        scene.jobs().workers();
        String job = scene.job(
                "backup", 2, 2, image("fail"),
                restart(policy(RestartCondition.ON_FAILURE, Duration.ofSeconds(1)).setMaxAttempts(2)));
        scene.sim.advance(LONG);
        assertThat(scene.tasks(job)).hasSize(6).allMatch(task -> task.getStatus().getState() == TaskState.FAILED);
        scene.jobs();
        scene.sim.advance(LONG);
        assertThat(scene.tasks(job)).hasSize(6);
    }

    @Test
    @DisplayName("rule 3.3.1")
    void anUpdateRunsTheJobAgainWhenTheFormerTasksHaveStopped() {
        scene.jobs();
        String job = scene.job("backup", 4, 2);
        end(job, 0, TaskState.COMPLETE);
        List<Task> former = busy(job);
        former.forEach(task -> scene.assign(task.getId(), "a"));
        former.forEach(task -> scene.observe(task.getId(), TaskState.RUNNING));
        scene.update(job);
        assertThat(former).allMatch(
                task -> scene.task(task.getId()).getDesiredState() == TaskState.REMOVE);
        assertThat(busy(job)).isEmpty();
        scene.observe(former.getFirst().getId(), TaskState.SHUTDOWN);
        assertThat(slots(job)).hasSize(1);
        scene.observe(former.getLast().getId(), TaskState.SHUTDOWN);
        assertThat(slots(job)).hasSize(2).contains(0L);
        assertThat(busy(job)).allMatch(task -> task.getJobIteration().getIndex() == 1);
    }

    @Test
    void anIterationOfTheSameSpecCountsItsAttemptsAnew() {
        scene.jobs().workers();
        String job = scene.job(
                "backup", 1, 1, image("fail"),
                restart(policy(RestartCondition.ANY, Duration.ofSeconds(1)).setMaxAttempts(1)));
        scene.sim.advance(LONG);
        assertThat(scene.tasks(job)).hasSize(2);
        scene.update(job);
        scene.sim.advance(LONG);
        assertThat(scene.tasks(job)).hasSize(4);
    }

    @Test
    void whatRanOnALostOrDrainedNodeRunsElsewhere() {
        scene.jobs().workers();
        String job = scene.job("backup", 2, 2);
        assertThat(nodesOf(job)).containsExactly("a", "b");
        scene.down("a");
        scene.sim.advance(Duration.ofSeconds(1));
        assertThat(nodesOf(job)).containsExactly("b", "b");
        assertThat(slots(job)).containsExactly(0L, 1L);
        scene.node("a");
        scene.drain("b");
        scene.sim.advance(Duration.ofSeconds(1));
        assertThat(nodesOf(job)).containsExactly("b", "b");
        scene.sim.advance(DrainDeadline.DEFAULT);
        assertThat(nodesOf(job)).containsExactly("a", "a");
        assertThat(slots(job)).containsExactly(0L, 1L);
    }

    @Test
    void aTaskThatCompletedOnALostNodeNeedsNoOtherOne() {
        scene.jobs().workers();
        String job = scene.job("backup", 1, 1);
        String lost = busy(job).getFirst().getId();
        scene.down(scene.task(lost).getNodeId());
        assertThat(busy(job)).hasSize(1).noneMatch(task -> task.getId().equals(lost));
        scene.observe(lost, TaskState.COMPLETE);
        assertThat(busy(job)).isEmpty();
        scene.sim.advance(LONG);
        assertThat(completed(job)).isEqualTo(1);
        assertThat(scene.tasks(job)).hasSize(2);
    }

    @Test
    void theTasksOfARemovedJobGo() {
        scene.jobs().workers().reaper();
        String job = scene.job("backup", 3, 2);
        end(job, 0, TaskState.COMPLETE);
        scene.removeService(job);
        scene.sim.advance(LONG);
        assertThat(scene.tasks(job)).isEmpty();
    }

    @Test
    void aNewLeaderGoesOnWithWhatIsThere() {
        String job = scene.job("backup", 4, 2);
        scene.stored("complete", job, 0, "a", TaskState.COMPLETE, TaskState.COMPLETE);
        scene.stored("failed", job, 1, "a", TaskState.COMPLETE, TaskState.FAILED);
        scene.stored("given", job, 2, "a", TaskState.SHUTDOWN, TaskState.SHUTDOWN);
        scene.jobs();
        assertThat(slots(job)).containsExactly(1L, 2L);
        assertThat(scene.task("given").getDesiredState()).isEqualTo(TaskState.SHUTDOWN);
        assertThat(scene.task("complete").getDesiredState()).isEqualTo(TaskState.COMPLETE);
    }

    @Test
    void aNewLeaderLooksAtEachJobOnce() {
        String begun = scene.job("begun", 4, 2);
        scene.stored("running", begun, 0, "a", TaskState.COMPLETE, TaskState.RUNNING);
        String wrong = scene.job("wrong", 3, 3, spec -> {
            spec.getTaskBuilder().getPlacementBuilder().addConstraints("this is no constraint");
            return spec;
        });
        String fresh = scene.job("fresh", 3, 3);
        scene.jobs();
        assertThat(slots(begun)).containsExactly(0L, 1L);
        assertThat(slots(wrong)).containsExactly(0L, 1L, 2L);
        assertThat(slots(fresh)).containsExactly(0L, 1L, 2L);
    }

    @Test
    void aNewLeaderEndsWhatIsOnANodeThatTakesNoTasks() {
        scene.node("drained", NodeStatus.State.READY, NodeSpec.Availability.DRAIN);
        String replicated = scene.job("backup", 1, 1);
        String global = scene.globalJob("clean");
        scene.stored("one", replicated, 0, "drained", TaskState.COMPLETE, TaskState.RUNNING);
        scene.stored("other", global, 0, "drained", TaskState.COMPLETE, TaskState.RUNNING);
        scene.jobs();
        scene.sim.advance(DrainDeadline.DEFAULT);
        assertThat(scene.task("one").getDesiredState()).isEqualTo(TaskState.SHUTDOWN);
        assertThat(scene.task("other").getDesiredState()).isEqualTo(TaskState.SHUTDOWN);
    }

    @Test
    @DisplayName("rule 3.3.4")
    void aGlobalJobRunsOnceOnEachNodeThatTakesTasks() {
        scene.node("paused", NodeStatus.State.READY, NodeSpec.Availability.PAUSE);
        scene.node("drained", NodeStatus.State.READY, NodeSpec.Availability.DRAIN);
        scene.node("new", NodeStatus.State.UNKNOWN, NodeSpec.Availability.ACTIVE);
        scene.jobs().workers();
        String job = scene.globalJob("clean");
        assertThat(nodesOf(job)).containsExactly("a", "b");
        end(job, 0, TaskState.COMPLETE);
        scene.sim.advance(LONG);
        assertThat(busy(job)).isEmpty();
        scene.node("new");
        assertThat(nodesOf(job)).containsExactly("new");
        scene.update(job);
        scene.sim.advance(LONG);
        assertThat(nodesOf(job)).containsExactly("a", "b", "new");
    }

    @Test
    void aGlobalJobGoesOnWhenItsNodeIsThereAgain() {
        scene.jobs().workers();
        String job = scene.globalJob("clean");
        scene.drain("a");
        scene.down("b");
        scene.sim.advance(DrainDeadline.DEFAULT);
        assertThat(busy(job)).isEmpty();
        scene.node("a");
        scene.node("b");
        scene.sim.advance(LONG);
        assertThat(nodesOf(job)).containsExactly("a", "b");
        scene.removeNode("b");
        assertThat(scene.tasks(job)).noneMatch(task -> task.getNodeId().equals("b"));
    }

    @Test
    void aGlobalJobRunsWhereItsConstraintsHold() {
        scene.label("a", "colour", "red");
        scene.jobs().workers();
        String job = scene.globalJob("clean", constraints("colour==red"));
        assertThat(nodesOf(job)).containsExactly("a");
        scene.label("b", "colour", "red");
        assertThat(nodesOf(job)).containsExactly("a", "b");
        scene.label("a", "colour", "blue");
        assertThat(nodesOf(job)).containsExactly("b");
    }

    @Test
    void aFailedTaskOfAGlobalJobIsTriedAgainOnItsNode() {
        scene.jobs().workers();
        String job = scene.globalJob("clean");
        scene.observe(busy(job).getFirst().getId(), TaskState.FAILED);
        scene.sim.advance(LONG);
        assertThat(nodesOf(job)).containsExactly("a", "b");
        assertThat(scene.tasks(job)).hasSize(3);
    }

    @Test
    void aBigJobIsStartedInSteps() {
        scene.jobs();
        String job = scene.job("big", 3_000, 2_500);
        assertThat(slots(job)).hasSize(2_500).doesNotHaveDuplicates();
        scene.update(job, completions(1_500, 1_500));
        assertThat(slots(job)).hasSize(1_500).doesNotHaveDuplicates();
        assertThat(busy(job)).allMatch(task -> task.getJobIteration().getIndex() == 1);
    }

    @Test
    void aRejectedTaskHoldsNobodyUpOnceItsNodeIsLost() {
        scene.jobs();
        String job = scene.job("backup", 2, 1, restart(policy(RestartCondition.NONE, Duration.ZERO)));
        String first = scene.live(job).getFirst().getId();
        scene.assign(first, "a");
        scene.observe(first, TaskState.RUNNING);
        scene.reject(first);
        assertThat(scene.live(job)).isEmpty();
        scene.down("a");
        assertThat(scene.live(job)).extracting(Task::getSlot).containsExactly(1L);
    }
}
