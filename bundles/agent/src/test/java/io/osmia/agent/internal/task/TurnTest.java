package io.osmia.agent.internal.task;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.agent.internal.task.Worker.Parting;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** A node begins a few tasks at a time, and none of them can hold up the others. */
class TurnTest extends WithWorker {

    private static final List<String> IDS = IntStream.range(0, 3 * Turn.AT_ONCE).mapToObj(i -> "t" + i).toList();

    @Test
    void whileTheJournalIsSlowNoFurtherTasksBegin() throws Exception {
        Set<String> begun = ConcurrentHashMap.newKeySet();
        CountDownLatch written = new CountDownLatch(1);
        worker.close();
        worker = new Worker(Tasks.ME, journal, executors, reports, () -> Instant.EPOCH, BOUND, (point, id) -> {
            begun.add(id);
            written.await();
        }, new Parting(BOUND, BOUND));
        worker.start();
        assignAll(TaskState.RUNNING);
        Awaitility.await().atMost(BOUND).during(Duration.ofMillis(300)).until(() -> begun.size() == Turn.AT_ONCE);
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

    private void assignAll(TaskState desired) {
        IDS.forEach(id -> worker.update(Tasks.update(Tasks.task(id, desired))));
    }

    private void awaitAll(TaskState state) throws InterruptedException {
        for (String id : IDS) {
            reports.await(id, state);
        }
    }
}
