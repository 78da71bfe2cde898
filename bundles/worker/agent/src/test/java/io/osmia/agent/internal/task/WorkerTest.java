package io.osmia.agent.internal.task;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.agent.internal.journal.JournalEntry;
import io.osmia.api.executor.ExecutorDescription;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.Recovery;
import io.osmia.api.executor.SimpleExecutor;
import io.osmia.api.executor.TaskExit;
import io.osmia.api.executor.TaskHandle;
import io.osmia.wire.Killed;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkerTest extends WithWorker {

    @Test
    void aTaskGoesThroughAllStatesToItsEnd() throws Exception {
        run("t");
        machine.exit("t", 0);
        TaskStatus complete = reports.await("t", TaskState.COMPLETE);

        assertThat(reports.states("t"))
                .containsExactly(
                        TaskState.ACCEPTED,
                        TaskState.PREPARING,
                        TaskState.READY,
                        TaskState.STARTING,
                        TaskState.RUNNING,
                        TaskState.COMPLETE);
        assertThat(complete.getMessage()).isEqualTo("finished");
        assertThat(complete.getContainer().getContainerId()).isEqualTo("fake-t");
        assertThat(reports.await("t", TaskState.RUNNING).getContainer().getPid()).isEqualTo((int) machine.pid("t"));
    }

    @Test
    void aNonZeroExitIsReportedOnceWithItsCode() throws Exception {
        run("t");
        machine.exit("t", 3);
        TaskStatus failed = reports.await("t", TaskState.FAILED);
        assertThat(failed.getErr()).isEqualTo("task: non-zero exit (3)");
        assertThat(failed.getContainer().getExitCode()).isEqualTo(3);
        assertThat(failed.getContainer().getContainerId()).isEqualTo("fake-t");
    }

    @Test
    void aTaskThatBeginsWhileItsExecutorArrivesHearsOfIt() throws Exception {
        String[] ids = IntStream.range(0, 100).mapToObj(i -> "t" + i).toArray(String[]::new);
        run(ids);
        for (int round = 1; round <= 10; round++) {
            worker.close();
            executors = new ExecutorRegistry();
            Worker begins = worker(Duration.ofDays(1));
            worker = begins;
            Thread arrival = Thread.ofPlatform().start(() -> {
                while (begins.statuses().isEmpty()) {
                    Thread.onSpinWait();
                }
                executors.add(new FakeExecutor(machine, "1"));
            });
            begins.start();
            arrival.join();
            for (String id : ids) {
                machine.awaitVerb("recover " + id, round);
            }
        }
    }

    @Test
    void aPrepareThatFailsRejectsTheTask() throws Exception {
        executor.fail("prepare", new ExecutorException("no such thing", false));
        worker.update(Tasks.update(Tasks.task("t", TaskState.RUNNING)));
        assertThat(reports.await("t", TaskState.REJECTED).getErr()).isEqualTo("no such thing");
    }

    @Test
    void whatIsPreparedAlreadyIsReady() throws Exception {
        machine.prepare("t", "");
        worker.update(Tasks.update(Tasks.task("t", TaskState.READY)));
        assertThat(reports.await("t", TaskState.READY).getMessage()).isEqualTo("prepared");
    }

    @Test
    void aTemporaryFailureIsShownAndTriedAgain() throws Exception {
        executor.fail("start", new ExecutorException("busy", true), new ExecutorException("busy", true));
        run("t");
        assertThat(reports.awaitErrStarting("t", "busy").getState()).isEqualTo(TaskState.STARTING);
        assertThat(reports.await("t", TaskState.RUNNING).getErr()).isEmpty();
    }

    @Test
    void aTaskThatTheExecutorRefusesIsRejected() throws Exception {
        executor.fail("handle", new ExecutorException("osmia/host: no command", false));
        worker.update(Tasks.update(Tasks.task("t", TaskState.RUNNING)));
        TaskStatus rejected = reports.await("t", TaskState.REJECTED);
        assertThat(rejected.getErr()).isEqualTo("osmia/host: no command");
        assertThat(rejected.getMessage()).isEqualTo("resolving controller failed");
    }

    @Test
    void aSimpleExecutorGetsTheGracePeriodWithoutDeclaringIt(@TempDir Path folder) throws Exception {
        CompletableFuture<Duration> given = new CompletableFuture<>();
        executors.add(
                new SimpleExecutor(ExecutorDescription.builder("simple", "1").images("sample/demo").build(), folder) {
                    @Override
                    protected void start(ExecutorTask task) {}

                    @Override
                    protected Optional<TaskExit> exit(String taskId) {
                        return Optional.of(TaskExit.of(0)).filter(_ -> given.isDone());
                    }

                    @Override
                    protected void stop(String taskId, Duration grace) {
                        given.complete(grace);
                    }
                });
        ContainerSpec spec = ContainerSpec.newBuilder().setImage("sample/demo")
                .setStopGracePeriod(Times.of(Duration.ofSeconds(42))).build();
        worker.update(Tasks.update(Tasks.task("t", TaskState.RUNNING, spec)));
        reports.await("t", TaskState.RUNNING);
        worker.update(Tasks.update(Tasks.task("t", TaskState.SHUTDOWN, spec)));
        assertThat(given).succeedsWithin(BOUND).isEqualTo(Duration.ofSeconds(42));
    }

    @Test
    void aFieldThatTheExecutorDoesNotHonourRejectsTheTask() throws Exception {
        ContainerSpec spec =
                ContainerSpec.newBuilder().setImage("osmia/host").addCommand("x").setTty(true).build();
        worker.update(Tasks.update(Tasks.task("t", TaskState.RUNNING, spec)));
        assertThat(reports.await("t", TaskState.REJECTED).getErr()).isEqualTo("osmia/host does not support tty");
        assertThat(machine.verbs()).isEmpty();
    }

    @Test
    void templatesAreExpandedForTheExecutor() throws Exception {
        ContainerSpec spec = ContainerSpec.newBuilder()
                .setImage("osmia/host")
                .addCommand("x")
                .addEnv("AT={{.Node.Hostname}}.{{.Task.Slot}}")
                .build();
        worker.update(Tasks.update(Tasks.task("t", TaskState.RUNNING, spec)));
        reports.await("t", TaskState.RUNNING);
        assertThat(machine.verbs()).contains("env AT=host-1.1");
    }

    @Test
    void aTemplateThatCannotBeExpandedRejectsTheTask() throws Exception {
        ContainerSpec spec = ContainerSpec.newBuilder().setImage("osmia/host").addEnv("A={{.Task.Labels}}").build();
        worker.update(Tasks.update(Tasks.task("t", TaskState.RUNNING, spec)));
        assertThat(reports.await("t", TaskState.REJECTED).getErr())
                .isEqualTo("expanding env failed: expanding env \"A\": template, line 1, column 3: there is no such"
                        + " field: Labels");
        assertThat(machine.verbs()).isEmpty();
    }

    @Test
    void aTaskWaitsInReadyUntilItIsWantedRunning() throws Exception {
        worker.update(Tasks.update(Tasks.task("t", TaskState.READY)));
        reports.await("t", TaskState.READY);
        worker.update(Tasks.update(Tasks.task("t", TaskState.RUNNING)));
        reports.await("t", TaskState.RUNNING);
        machine.awaitVerb("await t", 1);
        worker.update(Tasks.update(Tasks.task("t", TaskState.SHUTDOWN)));
        assertThat(reports.await("t", TaskState.SHUTDOWN).getMessage()).isEqualTo("shutdown");
        assertThat(machine.verbs().stream().filter("await t"::equals)).hasSize(1);
    }

    @Test // rule 6.14.6
    void aRunningTaskIsNotSetBackToReady() throws Exception {
        run("t");
        worker.update(Tasks.update(Tasks.task("t", TaskState.READY)));
        machine.exit("t", 0);
        reports.await("t", TaskState.COMPLETE);
    }

    @Test
    void aTaskThatNothingWasMadeOfIsShutDownWithoutAnExecutor() throws Exception {
        executors.remove(executor);
        worker.update(Tasks.update(Tasks.task("t", TaskState.SHUTDOWN)));
        reports.await("t", TaskState.SHUTDOWN);
    }

    @Test
    void afterARestartARunningTaskIsTakenOverAsItIs() throws Exception {
        run("t");
        long pid = machine.pid("t");
        restart();
        executors.add(executor);
        machine.awaitVerb("await t", 2);
        assertThat(machine.pid("t")).isEqualTo(pid);
        assertThat(machine.verbs().stream().filter("start t"::equals)).hasSize(1);
        assertThat(worker.statuses().get("t").getState()).isEqualTo(TaskState.RUNNING);
        assertThat(reports.states("t")).isEmpty();
    }

    @Test
    void aTaskThatEndedMeanwhileIsReportedOnceWithItsCode() throws Exception {
        run("t");
        worker.close();
        machine.exit("t", 137);
        restart();
        executors.add(executor);
        TaskStatus failed = reports.await("t", TaskState.FAILED);
        assertThat(failed.getContainer().getExitCode()).isEqualTo(137);
        assertThat(reports.states("t")).containsExactly(TaskState.FAILED);

        restart();
        executors.add(executor);
        assertThat(worker.statuses().get("t").getErr()).isEqualTo("task: non-zero exit (137)");
        assertThat(reports.states("t")).isEmpty();
    }

    @Test
    void aStartedWorkloadThatLeftNoTraceFailed() throws Exception {
        run("t");
        worker.close();
        machine.remove("t");
        restart();
        executors.add(executor);
        assertThat(reports.await("t", TaskState.FAILED).getErr()).isEqualTo("workload is gone");
    }

    @Test
    void whatNobodyCanSayIsAskedAgainAndTheStateStays() throws Exception {
        run("t");
        restart();
        executor.recovery = new Recovery.Unknown("engine restarts");
        executors.add(executor);
        machine.awaitVerb("recover t", 3);
        assertThat(worker.statuses().get("t").getState()).isEqualTo(TaskState.RUNNING);
        executor.recovery = null;
        machine.awaitVerb("await t", 2);
        assertThat(reports.states("t")).isEmpty();
    }

    @Test
    void aTaskThatWasPreparedIsStartedAfterARestart() throws Exception {
        executor.fail("start", new ExecutorException("busy", true));
        worker.update(Tasks.update(Tasks.task("t", TaskState.READY)));
        reports.await("t", TaskState.READY);
        restart();
        executors.add(executor);
        worker.update(Tasks.update(Tasks.task("t", TaskState.RUNNING)));
        reports.await("t", TaskState.RUNNING);
        assertThat(machine.verbs().stream().filter("prepare t"::equals)).hasSize(1);
    }

    @Test
    void aPreparedWorkloadThatVanishedIsPreparedAgain() throws Exception {
        worker.update(Tasks.update(Tasks.task("t", TaskState.READY)));
        reports.await("t", TaskState.READY);
        worker.close();
        machine.remove("t");
        restart();
        executors.add(executor);
        worker.update(Tasks.update(Tasks.task("t", TaskState.RUNNING)));
        reports.await("t", TaskState.RUNNING);
        assertThat(machine.verbs().stream().filter("prepare t"::equals)).hasSize(2);
    }

    @Test
    void aWorkloadThatIsRemovedWhileItsTaskWaitsIsPreparedAgain() throws Exception {
        worker.update(Tasks.update(Tasks.task("t", TaskState.READY)));
        reports.await("t", TaskState.READY);
        machine.remove("t");
        run("t");
        assertThat(machine.verbs().stream().filter("prepare t"::equals)).hasSize(2);
    }

    @Test
    void aWorkloadThatMayHaveRunIsNotPreparedAgain() throws Exception {
        executor.recovery = new Recovery.Gone();
        executor.fail("start", new ExecutorException("no answer", true));
        run("t");
        assertThat(machine.verbs().stream().filter("prepare t"::equals)).hasSize(1);
    }

    @Test
    void theHandleIsOnDiskBeforeAnythingStarts() throws Exception {
        executor.fail("start", new ExecutorException("not yet", true));
        worker.update(Tasks.update(Tasks.task("t", TaskState.RUNNING)));
        machine.awaitVerb("start t", 1);
        JournalEntry entry = journal.load().getFirst();
        assertThat(entry.handle()).isNotNull().extracting(TaskHandle::taskId).isEqualTo("t");
        assertThat(entry.status()).isNotNull().extracting(TaskStatus::getState).isEqualTo(TaskState.STARTING);
    }

    @Test
    void withoutItsJournalANodeReportsStopsAndRemovesTasksAndStartsNone() throws Exception {
        run("exits", "stops", "goes");
        Path away = directory.resolveSibling(directory.getFileName() + "-away");
        Files.move(directory, away);
        Files.createFile(directory);
        machine.exit("exits", 4);
        worker.update(Tasks.update(Tasks.task("stops", TaskState.SHUTDOWN), Tasks.task("new", TaskState.RUNNING)));
        worker.update(Tasks.remove("goes"));

        assertThat(reports.await("exits", TaskState.FAILED).getContainer().getExitCode()).isEqualTo(4);
        reports.await("stops", TaskState.SHUTDOWN);
        assertThat(worker.awaitRemovals(BOUND)).isTrue();
        reports.awaitErrStarting("new", "the task journal cannot be written, trying again: ");
        assertThat(machine.started()).isEqualTo(3);

        Files.delete(directory);
        Files.move(away, directory);
        reports.await("new", TaskState.RUNNING);
        journal.catchUp();
        assertThat(journal.load()).extracting(entry -> entry.task().getId() + " " + entry.status().getState())
                .containsExactly("exits FAILED", "new RUNNING", "stops SHUTDOWN");
    }

    @Test
    void aWorkloadWhoseStopFailsIsKilledAndCountsAsRunningUntilThatWorks() throws Exception {
        run("t");
        executor.fail("shutdown", ExecutorException.permanent("broken"), ExecutorException.permanent("broken"));
        executor.fail("terminate", ExecutorException.permanent("broken too"));
        worker.update(Tasks.update(Tasks.task("t", TaskState.SHUTDOWN)));

        assertThat(reports.awaitErrStarting("t", "broken").getState()).isEqualTo(TaskState.RUNNING);
        assertThat(Killed.is(reports.await("t", TaskState.SHUTDOWN))).isTrue();
        assertThat(machine.verbs()).filteredOn("terminate t"::equals).hasSize(2);
    }

    @Test
    void aTaskTheJournalLostIsFoundByItsHandle() throws Exception {
        run("t");
        long pid = machine.pid("t");
        worker.close();
        journal.delete("t");
        restart();
        executors.add(executor);
        Task known = Tasks.task("t", TaskState.RUNNING).toBuilder()
                .setStatus(TaskStatus.newBuilder().setState(TaskState.RUNNING))
                .build();
        worker.assign(Tasks.update(known));
        machine.awaitVerb("await t", 2);
        assertThat(machine.pid("t")).isEqualTo(pid);
        assertThat(machine.verbs().stream().filter("start t"::equals)).hasSize(1);
    }

    @Test
    void anExecutorThatLeavesDoesNotTouchItsWorkloadsAndTheNextOneTakesThemOver() throws Exception {
        run("a", "b");
        machine.awaitVerb("await a", 1);
        machine.awaitVerb("await b", 1);
        long pid = machine.pid("a");

        executors.remove(executor);

        assertThat(machine.verbs()).contains("close a", "close b").doesNotContain("shutdown a", "remove a");
        assertThat(executor.detached).isTrue();
        assertThat(worker.statuses().get("a").getState()).isEqualTo(TaskState.RUNNING);
        assertThat(worker.running()).isEqualTo(2);
        machine.exit("b", 1);

        executors.add(new FakeExecutor(machine, "2"));

        assertThat(reports.await("b", TaskState.FAILED).getErr()).isEqualTo("task: non-zero exit (1)");
        machine.awaitVerb("await a", 2);
        assertThat(machine.pid("a")).isEqualTo(pid);
        assertThat(machine.verbs().stream().filter("start a"::equals)).hasSize(1);
    }

    @Test
    void aNewTaskWaitsForItsExecutorAndSaysSo() throws Exception {
        executors.remove(executor);
        worker.update(Tasks.update(Tasks.task("t", TaskState.RUNNING)));
        TaskStatus waiting = reports.awaitErrStarting("t", "no executor for it is installed on this node");
        assertThat(waiting.getState()).isEqualTo(TaskState.ASSIGNED);
        executors.add(new FakeExecutor(machine, "2"));
        reports.await("t", TaskState.RUNNING);
    }

    @Test
    void closingLetsGoOfAllWorkloads() throws Exception {
        run("t");
        worker.close();
        assertThat(machine.pid("t")).isPositive();
        assertThat(machine.verbs()).contains("close t").doesNotContain("shutdown t", "terminate t", "remove t");
    }

}
