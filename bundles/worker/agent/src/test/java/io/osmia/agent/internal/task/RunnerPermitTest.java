package io.osmia.agent.internal.task;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.agent.internal.hosting.TaskHost;
import io.osmia.agent.internal.task.Worker.DepartureTimeouts;
import io.osmia.wire.swarmkit.TaskState;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** A node starts and stops only a few tasks at a time, and no task can block the others. */
class RunnerPermitTest extends WithWorker {

    private static final List<String> IDS =
            IntStream.range(0, 3 * RunnerPermit.AT_ONCE).mapToObj(i -> "t" + i).toList();

    @Test
    void whileTheJournalIsSlowNoFurtherTasksBegin() throws Exception {
        Set<String> begun = ConcurrentHashMap.newKeySet();
        CountDownLatch written = new CountDownLatch(1);
        watch((point, id) -> {
            begun.add(id);
            written.await();
        });
        assignAll(TaskState.RUNNING);
        awaitOnlyOneRound(begun);
        written.countDown();
        awaitAll(TaskState.RUNNING);
        assertThat(begun).containsAll(IDS);
    }

    @Test
    void tasksThatWaitForTheirExecutorLetOthersBegin() throws Exception {
        executor.stick("prepare", false);
        assignAll(TaskState.RUNNING);
        for (String id : IDS) {
            machine.awaitVerb("prepare " + id, 1);
        }
    }

    @Test
    void tasksThatRestLetOthersBegin() throws Exception {
        assignAll(TaskState.READY);
        awaitAll(TaskState.READY);
    }

    @Test
    void whileTheJournalIsSlowNoFurtherTasksEnd() throws Exception {
        Set<String> ending = ConcurrentHashMap.newKeySet();
        CountDownLatch written = holdRemovals(ending);
        written.countDown();
        assertThat(worker.awaitRemovals(BOUND)).isTrue();
        assertThat(ending).containsAll(IDS);
    }

    @Test
    void aTaskThatWaitsForItsTurnToEndIsReleasedWithTheWorker() throws Exception {
        Set<String> ending = ConcurrentHashMap.newKeySet();
        CountDownLatch written = holdRemovals(ending);
        try {
            worker.close();
            for (String id : IDS) {
                if (!ending.contains(id)) {
                    machine.awaitVerb("close " + id, 1);
                }
            }
        } finally {
            written.countDown();
        }
        assertThat(worker.awaitRemovals(BOUND)).isTrue();
    }

    @Test
    void tasksThatAreSlowToStopLetOthersStop() throws Exception {
        run(IDS.toArray(String[]::new));
        executor.stick("shutdown", false);
        assignAll(TaskState.SHUTDOWN);
        for (String id : IDS) {
            machine.awaitVerb("shutdown " + id, 1);
        }
    }

    @Test
    void aTaskEndsWhileOthersWaitToBegin() throws Exception {
        CountDownLatch written = new CountDownLatch(1);
        watch((point, id) -> {
            if (IDS.contains(id)) {
                written.await();
            }
        });
        run("old");
        assignAll(TaskState.RUNNING);
        worker.update(Tasks.update(Tasks.task("old", TaskState.SHUTDOWN)));
        reports.await("old", TaskState.SHUTDOWN);
        written.countDown();
        awaitAll(TaskState.RUNNING);
    }

    /** Runs all tasks and removes them. Removals that hold a permit block until the returned latch is counted down. */
    private CountDownLatch holdRemovals(Set<String> ending) throws Exception {
        CountDownLatch written = new CountDownLatch(1);
        watch((point, id) -> {
            if (point == CrashPoint.REMOVAL_JOURNALLED) {
                ending.add(id);
                written.await();
            }
        });
        run(IDS.toArray(String[]::new));
        worker.update(Tasks.remove(IDS.toArray(String[]::new)));
        awaitOnlyOneRound(ending);
        return written;
    }

    private void watch(CrashPoint.Watcher watcher) throws IOException {
        worker.close();
        worker = new Worker(Tasks.ME, journal, new TaskHost(executors), reports, () -> Instant.EPOCH, BOUND, watcher,
                new DepartureTimeouts(BOUND, BOUND));
        worker.start();
    }

    private static void awaitOnlyOneRound(Set<String> tasks) {
        Awaitility.await().atMost(BOUND).during(Duration.ofMillis(300))
                .until(() -> tasks.size() == RunnerPermit.AT_ONCE);
    }

    private void assignAll(TaskState desired) {
        IDS.forEach(id -> worker.update(Tasks.update(Tasks.task(id, desired))));
    }

    private void awaitAll(TaskState state) throws InterruptedException {
        for (String id : IDS) {
            reports.await(id, state);
        }
    }
}
