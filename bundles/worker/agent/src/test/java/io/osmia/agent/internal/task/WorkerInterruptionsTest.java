package io.osmia.agent.internal.task;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.agent.internal.hosting.TaskHost;
import io.osmia.agent.internal.journal.BootRecord;
import io.osmia.agent.internal.journal.Journals;
import io.osmia.agent.internal.journal.TaskJournal;
import io.osmia.api.executor.EngineSocket;
import io.osmia.api.executor.ExecutorDescription;
import io.osmia.api.executor.Recovery;
import io.osmia.api.executor.TaskExit;
import io.osmia.templates.TaskData;
import io.osmia.wire.Interruptions;
import io.osmia.wire.swarmkit.TaskState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tasks whose engine or machine stops (rules 6.14.10 to 6.14.12). */
class WorkerInterruptionsTest extends WithWorker {

    private static final Instant BOOT = Instant.ofEpochSecond(100);

    @TempDir
    Path proc;

    private volatile boolean available = true;
    /** Nothing answers at that socket, and a start would ask it for volumes. */
    private volatile boolean hasSocket;

    private final class EngineExecutor extends FakeExecutor implements EngineSocket {

        EngineExecutor() {
            super(machine, "2");
        }

        @Override
        String containerId(String taskId) {
            return taskId.repeat(64);
        }

        @Override
        public ExecutorDescription describe() {
            return available ? super.describe()
                    : ExecutorDescription.builder("process", "2").unavailable("stopped").build();
        }

        @Override
        public Optional<Path> engineSocket() {
            return Optional.of(proc).filter(_ -> hasSocket);
        }
    }

    private Path process(long pid, String taskId) throws IOException {
        Path process = Files.createDirectory(proc.resolve(Long.toString(pid)));
        Files.writeString(process.resolve("cgroup"), "0::/system.slice/docker-" + taskId.repeat(64) + ".scope\n");
        return process;
    }

    private List<String> serving() {
        return worker.statuses().entrySet().stream()
                .filter(task -> task.getValue().getState() == TaskState.RUNNING
                        && !Interruptions.isWithdrawn(task.getValue()))
                .map(Map.Entry::getKey).toList();
    }

    private void restart(Instant now, Instant reboot) throws IOException {
        worker.close();
        worker = new Worker(new TaskData.Node("me", "", "", ""), Journals.in(directory, reboot),
                new TaskHost(executors), reports, () -> now,
                Duration.ofMillis(20));
        worker.start();
    }

    @Test
    @Timeout(60)
    void onlyATaskWhoseProcessesAreKnownToBeGoneEndsWithoutItsEngine() throws Exception {
        executors.add(new EngineExecutor());
        run("a", "b", "c", "d");
        hasSocket = true;
        Path ends = process(machine.pid("a"), "a");
        Path restarts = process(machine.pid("b"), "b");
        process(machine.pid("c"), "c");
        AtomicBoolean engineLost = new AtomicBoolean();
        ProcessWatch watch = worker.processWatch(proc, () -> engineLost.set(true));
        watch.round();

        Files.move(ends, proc.resolve("ended"));
        Files.move(restarts, proc.resolve("99999"));
        IntStream.range(0, 2 * ProcessWatch.PATIENCE).forEach(_ -> watch.round());
        assertThat(serving()).containsExactly("b", "c", "d");
        assertThat(worker.running()).isEqualTo(4);

        available = false;
        while (!engineLost.get() && !Thread.interrupted()) {
            watch.round(); // the description is cached
        }
        IntStream.range(0, ProcessWatch.PATIENCE).forEach(_ -> watch.round());
        assertThat(reports.await("a", TaskState.FAILED)).matches(Interruptions::is);
        assertThat(serving()).containsExactly("b", "c", "d");
    }

    @Test
    void aTaskGetsNoTrafficFromTheShutdownOnAndHasNotCompletedAfterTheReboot() throws Exception {
        restart(BOOT.minusSeconds(9), Instant.EPOCH);
        run("a");
        worker.withdrawAll();
        reports.awaitErrs("a", "its machine shuts down", 1);

        executor.recovery = new Recovery.Unknown("the engine starts");
        restart(BOOT, BOOT);
        assertThat(serving()).isEmpty();

        executor.recovery = new Recovery.Exited(new TaskExit(OptionalInt.of(0), "", BOOT.minusSeconds(1)));
        assertThat(reports.await("a", TaskState.FAILED).getErr()).isEqualTo("its machine has rebooted");
    }

    @Test
    void aTaskThatEndsWhileOnlyItsNodeIsAwayHasCompleted() throws Exception {
        run("a");
        executor.recovery = new Recovery.Exited(new TaskExit(OptionalInt.of(0), "", BOOT.plusSeconds(1)));
        restart(BOOT.plusSeconds(2), BOOT);
        reports.await("a", TaskState.COMPLETE);
    }

    @Test
    void aRebootIsRememberedOverRestartsOfTheNode() throws IOException {
        Path file = proc.resolve("worker/boot");
        assertThat(BootRecord.lastReboot(file, BOOT)).isEqualTo(Instant.EPOCH);
        assertThat(BootRecord.lastReboot(file, BOOT)).isEqualTo(Instant.EPOCH);

        Files.writeString(file, "another-boot 0");
        assertThat(BootRecord.lastReboot(file, BOOT)).isEqualTo(BOOT);
        assertThat(BootRecord.lastReboot(file, BOOT.plusSeconds(5))).isEqualTo(BOOT);
    }

    @Test // rule 6.4.11
    void aPossibleCopyStartsTheTasksOfItsJournalOnlyAfterAManagerHasSentThem() throws Exception {
        worker.close();
        journal.task(Tasks.task("t", TaskState.RUNNING), true, null, TaskJournal.Need.CACHED);
        worker = worker(Duration.ofMillis(20));
        worker.deferStarts();
        worker.start();
        reports.awaitErrStarting("t", "waits until a manager has confirmed this node's identity");
        assertThat(machine.started()).isZero();

        worker.assign(Tasks.update(Tasks.task("t", TaskState.RUNNING)));

        assertThat(reports.await("t", TaskState.RUNNING).getErr()).isEmpty();
    }
}
