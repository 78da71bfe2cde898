package io.osmia.agent.internal.task;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskHandle;
import io.osmia.wire.swarmkit.AssignmentChange;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Which tasks a worker removes from its node, and when. */
class WorkerRemovalsTest extends WithWorker {

    @Test
    void aCompleteListRemovesWhatItDoesNotNameAndItsRemovalsMeanNothing() throws Exception {
        run("a", "b");
        List<AssignmentChange> changes =
                new ArrayList<>(Tasks.update(Tasks.task("b", TaskState.RUNNING)));
        changes.addAll(Tasks.remove("b"));
        worker.assign(changes);
        machine.awaitVerb("remove a", 1);
        assertThat(worker.awaitRemovals(BOUND)).isTrue();
        assertThat(machine.pid("b")).isPositive();
        assertThat(journal.load()).extracting(entry -> entry.task().getId()).containsExactly("b");
    }

    @Test
    void aRemovedTaskLeavesNoTraceAndRemovingAnUnknownOneIsHarmless() throws Exception {
        run("a");
        worker.update(Tasks.remove("a", "unknown"));
        assertThat(worker.awaitRemovals(BOUND)).isTrue();
        assertThat(machine.verbs()).contains("remove a");
        assertThat(journal.load()).isEmpty();
        assertThat(worker.knows("a")).isFalse();
    }

    @Test
    void aRemovalThatFailsIsTriedAgain() throws Exception {
        run("a");
        executor.fail("remove", new ExecutorException("busy", false));
        worker.update(Tasks.remove("a"));
        machine.awaitVerb("remove a", 2);
        assertThat(worker.awaitRemovals(BOUND)).isTrue();
    }

    @Test
    void aRemovalIsOverWhenTheExecutorHasRemovedTheWorkload() throws Exception {
        run("a");
        executor.stick("remove", false);
        worker.update(Tasks.remove("a"));
        machine.awaitVerb("remove a", 1);
        assertThat(worker.awaitRemovals(Duration.ofMillis(50))).isFalse();
        executor.free("remove");
        assertThat(worker.awaitRemovals(BOUND)).isTrue();
        assertThat(machine.verbs()).containsSubsequence("remove a", "close a");
    }

    @Test
    void nothingIsRemovedBeforeTheFirstCompleteListAndStraysAreAfterIt() throws Exception {
        run("kept", "dropped");
        worker.close();
        machine.prepare("stray", "");
        machine.start("stray");
        restart();
        executors.add(executor);
        worker.update(Tasks.update(Tasks.task("new", TaskState.RUNNING)));
        reports.await("new", TaskState.RUNNING);
        assertThat(machine.verbs()).doesNotContain("remove stray", "remove dropped");

        worker.assign(Tasks.update(Tasks.task("kept", TaskState.RUNNING), Tasks.task("new", TaskState.RUNNING)));

        machine.awaitVerb("remove stray", 1);
        machine.awaitVerb("remove dropped", 1);
        assertThat(worker.awaitRemovals(BOUND)).isTrue();
        assertThat(machine.pid("kept")).isPositive();
    }

    @Test
    void aRemovalThatWasInterruptedByTheEndGoesOnAfterTheFirstCompleteList() throws Exception {
        run("t");
        executors.remove(executor);
        worker.update(Tasks.remove("t"));
        restart();
        executors.add(executor);
        assertThat(machine.verbs()).doesNotContain("remove t");
        worker.assign(List.of());
        machine.awaitVerb("remove t", 1);
    }

    @Test
    void stoppingAllEndsEveryWorkloadAndTakesNoMore() throws Exception {
        run("a", "b");
        assertThat(worker.stopAll(BOUND)).isTrue();
        assertThat(worker.running()).isZero();
        assertThat(machine.verbs()).contains("shutdown a", "shutdown b");
        worker.update(Tasks.update(Tasks.task("c", TaskState.RUNNING)));
        assertThat(worker.knows("c")).isFalse();
        assertThat(worker.statuses().get("a").getState()).isEqualTo(TaskState.SHUTDOWN);
    }

    @Test // rule 6.11.14
    void leavingRemovesEveryTaskAndTakesNoMore() throws Exception {
        run("a", "b");
        assertThat(worker.leave(BOUND)).isTrue();
        assertThat(machine.verbs()).contains("shutdown a", "remove a", "shutdown b", "remove b");
        assertThat(journal.load()).isEmpty();
        worker.update(Tasks.update(Tasks.task("c", TaskState.RUNNING)));
        worker.assign(Tasks.update(Tasks.task("c", TaskState.RUNNING)));
        assertThat(worker.knows("c")).isFalse();
    }

    @Test // rule 6.11.14
    void leavingTakesAlongWhatAnEarlierRunWasRemoving() throws Exception {
        run("t");
        executors.remove(executor);
        worker.update(Tasks.remove("t"));
        reports.awaitErrStarting("t", "no executor is installed on this node to remove its workload");
        assertThat(journal.load().getFirst().assigned()).isFalse();
        restart();
        executors.add(executor);
        assertThat(worker.leave(BOUND)).isTrue();
        assertThat(machine.verbs()).contains("remove t");
        assertThat(journal.load()).isEmpty();
    }

    @Test // rule 6.11.14
    void leavingSaysWhenATaskCannotBeRemoved() throws Exception {
        run("t");
        executors.remove(executor);
        assertThat(worker.leave(Duration.ofMillis(50))).isFalse();
        assertThat(worker.knows("t")).isTrue();
    }

    @Test
    void aWorkloadThatIsRemovedWhileItIsListedIsNoStray() throws Exception {
        run("stray");
        worker.close();
        journal.delete("stray");
        restart();
        CountDownLatch asked = new CountDownLatch(1);
        CompletableFuture<List<TaskHandle>> answer = new CompletableFuture<>();
        executors.add(new FakeExecutor(machine, "1") {
            @Override
            public List<TaskHandle> list(String nodeId) {
                asked.countDown();
                return answer.join();
            }
        });
        run("before");
        worker.assign(Tasks.update(Tasks.task("before", TaskState.RUNNING)));
        assertThat(asked.await(BOUND.toSeconds(), TimeUnit.SECONDS)).isTrue();
        run("during");
        List<TaskHandle> listed = new ArrayList<>(executor.list(""));
        listed.sort(Comparator.comparing(TaskHandle::taskId)); // the stray is last, and shows the end of the search
        worker.update(Tasks.remove("before"));
        worker.update(Tasks.remove("during"));
        assertThat(worker.awaitRemovals(BOUND)).isTrue();

        answer.complete(listed);

        machine.awaitVerb("remove stray", 1);
        assertThat(worker.awaitRemovals(BOUND)).isTrue();
        assertThat(machine.verbs()).containsOnlyOnce("remove before", "remove during");
    }
}
