package io.osmia.shell;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.GlobalService;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code --wait}, on a clock that advances only when the command pauses. */
class WaitTest {

    private Cli cli;
    private final Service web = Samples.service("web1id", "web", 1);

    @BeforeEach
    void fillNode() throws IOException {
        cli = new Cli();
        cli.control.services.add(web);
    }

    @AfterEach
    void close() throws Exception {
        cli.close();
    }

    private Cli.Result update(String... more) {
        String[] words = {"service", "update", "web", "--force", "--wait", "--timeout", "10s"};
        String[] all = java.util.Arrays.copyOf(words, words.length + more.length);
        System.arraycopy(more, 0, all, words.length, more.length);
        return cli.run(all);
    }

    @Test
    void returnsWhenAllTasksRun() {
        cli.meanwhile = () -> {
            if (cli.now().getEpochSecond() >= Cli.NOW + 3 && cli.control.tasks.isEmpty()) {
                cli.control.tasks.add(Samples.task("t1", web, 1, TaskState.RUNNING));
            }
        };
        assertThat(update().code()).isZero();
        // the command also waits until the tasks have run for the update's monitor period
        assertThat(cli.now().getEpochSecond()).isEqualTo(Cli.NOW + 8);
    }

    @Test
    void aTaskThatRunsForAMomentAgainAndAgainHasNotConverged() {
        AtomicInteger tries = new AtomicInteger();
        cli.meanwhile = () -> {
            cli.control.tasks.clear();
            cli.control.tasks.add(Samples.task("t" + tries.getAndIncrement() / 5, web, 1, TaskState.RUNNING));
        };
        assertThat(update().code()).isEqualTo(4);
    }

    @Test
    void aServiceWhoseTasksHaveEndedForGoodIsRefusedAtOnceWithTheReason() {
        Task ended = Samples.failing(Samples.task("t1", web, 1, TaskState.REJECTED), "command 'x' does not exist")
                .toBuilder()
                .setDesiredState(TaskState.SHUTDOWN)
                .build();
        cli.control.tasks.add(ended);
        Cli.Result result = update();
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.err())
                .contains("web has exited and its restart policy does not restart it: web.1 (REJECTED: command 'x'");
        assertThat(result.err()).doesNotContain("still trying");
        assertThat(cli.now().getEpochSecond()).isEqualTo(Cli.NOW + 2);
    }

    @Test
    void doesNotTakeTasksOfTheOldSpecificationForNewOnes() {
        cli.control.tasks.add(Samples.task("t1", web, 1, TaskState.RUNNING));
        cli.control.outdated.add("t1");
        Cli.Result result = update();
        assertThat(result.code()).isEqualTo(4);
        assertThat(result.err()).contains("web.1 (old specification");
    }

    @Test
    void waitsForATaskThatScalingDownLeavesOver() {
        cli.control.tasks.add(Samples.task("t1", web, 1, TaskState.RUNNING));
        cli.control.tasks.add(Samples.task("t2", web, 2, TaskState.RUNNING));
        assertThat(update().code()).isEqualTo(4);
    }

    @Test
    void waitsForAnUpdateToEnd() {
        cli.control.tasks.add(Samples.task("t1", web, 1, TaskState.RUNNING));
        cli.control.services.set(0, withStatus(UpdateStatus.UpdateState.UPDATING));
        cli.meanwhile = () -> cli.control.services.set(0, withStatus(UpdateStatus.UpdateState.COMPLETED));
        assertThat(update().code()).isZero();
        assertThat(cli.now().getEpochSecond()).isEqualTo(Cli.NOW + 5);
    }

    @Test
    void tellsWhoIsMissingAndWhyWhenTimeIsOver() {
        cli.control.tasks.add(
                Samples.failing(Samples.task("t1", web, 1, TaskState.PENDING), "no suitable node (1 node full)"));
        Cli.Result result = update();
        assertThat(result.code()).isEqualTo(4);
        assertThat(result.out()).isEqualTo("web1id\n");
        assertThat(result.err())
                .endsWith("osmia: service web has not converged after 10 s: 0 of 1 tasks run; missing: web.1 "
                        + "(waiting: no suitable node (1 node full)); see 'osmia service ps --all web'\n");
    }

    @Test
    void aTaskThatDiesWhileItIsWatchedHasNotConverged() {
        cli.control.tasks.add(Samples.task("t1", web, 1, TaskState.RUNNING));
        cli.meanwhile = () -> {
            if (cli.now().getEpochSecond() == Cli.NOW + 3) {
                Task died = Samples.failing(Samples.task("t1", web, 1, TaskState.FAILED), "task: non-zero exit (3)");
                cli.control.tasks.set(0, died.toBuilder().setDesiredState(TaskState.SHUTDOWN).build());
                cli.control.tasks.removeIf(task -> task.getId().equals("t2"));
                cli.control.tasks.add(Samples.task("t2", web, 1, TaskState.READY));
            }
        };
        Cli.Result result = update();
        assertThat(result.code()).isEqualTo(4);
        assertThat(result.err()).isEqualTo("""
                1 of 1 tasks run; watching them for 5 s
                0 of 1 tasks run
                  web.1: waiting, after one that failed: task: non-zero exit (3)
                  still trying; Ctrl-C stops waiting and leaves the service as it is
                osmia: service web has not converged after 10 s: 0 of 1 tasks run; missing: web.1 \
                (waiting, after one that failed: task: non-zero exit (3)); see 'osmia service ps --all web'
                """);
    }

    @Test
    void aReasonThatReturnsWithEachTaskIsToldOnce() {
        cli.meanwhile = () -> {
            boolean failed = cli.now().getEpochSecond() % 2 == 0;
            long attempt = cli.now().getEpochSecond() % 1000;
            Task before = Samples.failing(Samples.task("t1", web, 1, TaskState.REJECTED),
                    "task %025d: no such image, asked from [::1]:%d".formatted(attempt, 40_000 + attempt));
            cli.control.tasks.clear();
            cli.control.tasks.add(failed ? before : Samples.history(before, TaskState.REJECTED));
            if (!failed) {
                cli.control.tasks.add(Samples.task("t2", web, 1, TaskState.PENDING));
            }
        };
        assertThat(update().err().lines().filter(line -> line.startsWith("  "))).hasSize(2)
                .last().asString().startsWith("  still trying; ");
    }

    @Test
    void theServicesMonitorSaysHowLongTasksAreWatched() {
        cli.control.tasks.add(Samples.task("t1", web, 1, TaskState.RUNNING));
        assertThat(update("--update-monitor", "7s").code()).isZero();
        assertThat(cli.now().getEpochSecond()).isEqualTo(Cli.NOW + 7);
        assertThat(update("--update-monitor", "1m").err()).contains("their monitor period has not ended yet");
    }

    @Test
    void aGlobalServiceDoesNotWaitForNodesThatTakeNoTasks() {
        Service agent = web.toBuilder()
                .setSpec(web.getSpec().toBuilder().setGlobal(GlobalService.getDefaultInstance()))
                .build();
        cli.control.services.set(0, agent);
        cli.control.nodes.add(Samples.node("node1id", "one", NodeStatus.State.READY));
        Node.Builder paused = Samples.node("node2id", "two", NodeStatus.State.READY).toBuilder();
        paused.getSpecBuilder().setAvailability(NodeSpec.Availability.PAUSE);
        cli.control.nodes.add(paused.build());
        cli.control.tasks.add(Samples.task("t1", agent, 0, TaskState.RUNNING));
        cli.control.tasks.add(
                Samples.task("t2", agent, 0, TaskState.RUNNING).toBuilder().setNodeId("node2id").build());
        cli.control.outdated.add("t2");
        assertThat(update().code()).isZero();
        cli.control.nodes.set(0, paused.setId("node1id").build());
        assertThat(update().code()).isZero();
    }

    @Test
    void aPausedUpdateIsCodeFive() {
        cli.control.services.set(0, withStatus(UpdateStatus.UpdateState.PAUSED));
        Cli.Result result = update();
        assertThat(result.code()).isEqualTo(5);
        assertThat(result.err()).contains("update of service web paused: because");
    }

    @Test
    void aRollbackIsCodeFive() {
        cli.control.services.set(0, withStatus(UpdateStatus.UpdateState.ROLLBACK_COMPLETED));
        assertThat(update().code()).isEqualTo(5);
    }

    @Test
    void withoutWaitNothingIsWaitedFor() {
        assertThat(cli.run("service", "update", "web", "--force").code()).isZero();
        assertThat(cli.now().getEpochSecond()).isEqualTo(Cli.NOW);
    }

    @Test
    void aBadTimeoutIsWrongUsageBeforeAnythingIsChanged() {
        assertThat(cli.run("service", "update", "web", "--force", "--wait", "--timeout", "soon").code()).isEqualTo(2);
        assertThat(cli.control.changes).isEmpty();
    }

    private Service withStatus(UpdateStatus.UpdateState state) {
        return web.toBuilder()
                .setUpdateStatus(UpdateStatus.newBuilder().setState(state).setMessage("because"))
                .build();
    }
}
