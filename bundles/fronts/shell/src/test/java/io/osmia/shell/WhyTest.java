package io.osmia.shell;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.model.Restarts;
import io.osmia.model.StopCause;
import io.osmia.wire.osmia.ListObjectionsResponse;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code task why}. */
class WhyTest {

    private Cli cli;
    private final Service web = Samples.service("webid", "web", 2);

    @BeforeEach
    void fillNode() throws IOException {
        cli = new Cli();
        cli.control.services.add(web);
        cli.control.nodes.add(Samples.node("node1id", "node-1", NodeStatus.State.READY));
        cli.control.nodes.add(Samples.node("node2id", "node-2", NodeStatus.State.READY));
        cli.control.tasks.add(Samples.failing(
                Samples.task("t1", web, 1, TaskState.PENDING).toBuilder().clearNodeId().build(),
                "no suitable node (scheduling constraints not satisfied on 1 node)"));
        cli.control.tasks.add(Samples.task("t2", web, 2, TaskState.RUNNING));
        ListObjectionsResponse.Builder objections = ListObjectionsResponse.newBuilder();
        objections.addNodesBuilder().setNodeId("node2id");
        objections.addNodesBuilder().setNodeId("node1id").addReasons("node.role==wroker, but node.role is \"manager\"");
        cli.manager.objections.put("t1", objections.build());
    }

    @AfterEach
    void close() throws Exception {
        cli.close();
    }

    @Test
    void eachNodeAnswersForItself() {
        cli.atTerminal = true;
        assertThat(cli.run("task", "why", "web.1").out()).isEqualTo(
                """
                web.1: PENDING 30 seconds ago, no suitable node (scheduling constraints not
                       satisfied on 1 node)
                Condition: waiting

                Node    Why Not
                ----    -------
                node-1  node.role==wroker, but node.role is "manager"
                node-2  the node is eligible; see the reason above
                """);
    }

    @Test
    void atATerminalTheListOfTasksPointsToTheCommand() {
        assertThat(cli.run("service", "ps", "web").err()).isEmpty();
        cli.atTerminal = true;
        assertThat(cli.run("service", "ps", "web").err()).contains("'task why web.1'");
    }

    @Test
    void anErrorOfATaskGetsOnlyAdviceThatIsAboutTasks() {
        assertThat(shown("docker: volume data already exists")).contains("already exists\n");
        assertThat(shown("osmia/host does not support secrets")).contains("set 'mode = isolated'");
    }

    private String shown(String error) {
        cli.control.tasks.set(1, Samples.failing(cli.control.tasks.get(1), error));
        return cli.run("task", "why", "t2").out();
    }

    @Test
    void aTaskThatRunsNeedsNoReason() {
        assertThat(cli.run("task", "why", "t2").out())
                .isEqualTo("web.2: RUNNING 30 seconds ago on node-1\nCondition: ready\n");
    }

    @Test
    void aStoppedTaskAndItsSuccessorNameTheCause() {
        Task.Builder former =
                Samples.task("old", web, 2, TaskState.RUNNING).toBuilder().setDesiredState(TaskState.SHUTDOWN);
        former.getMetaBuilder().getCreatedAtBuilder().setSeconds(-1);
        cli.control.tasks.add(StopCause.DRAIN.notedIn(former.build()));

        assertThat(cli.run("task", "why", "old").out())
                .contains("Condition: stopping, stopped by the drain of its node");
        assertThat(cli.run("task", "why", "web.2").out()).contains("Replaces: old, stopped by the drain of its node");
    }

    @Test
    void aTaskOfARemovedServiceSaysWhatItsStopWaitsFor() {
        cli.control.services.clear();
        cli.control.tasks.set(1, cli.control.tasks.get(1).toBuilder().setDesiredState(TaskState.REMOVE).build());
        assertThat(cli.run("task", "why", "t2").out())
                .contains("Waits for: its container or process to exit; its stop_grace_period is 10s\n");

        cli.control.nodes.set(0, Samples.node("node1id", "node-1", NodeStatus.State.DOWN));
        assertThat(cli.run("task", "why", "t2").out()).contains("Waits for: its node node-1, which is DOWN\n");
    }

    @Test
    void theConditionFollowsTheNodeAlsoIfTheManagerDoesNotTellIt() {
        cli.control.nodes.set(0, Samples.node("node1id", "node-1", NodeStatus.State.DOWN));
        cli.atTerminal = true;

        assertThat(cli.run("service", "ps", "web").out()).contains("node-1  unknown");
        assertThat(cli.run("status").out()).contains("Tasks:    1 waiting, 1 unknown");
    }

    private void crashLoop() {
        cli.control.tasks.set(1, Restarts.with(Samples.task("t2", web, 2, TaskState.READY), 12));
        for (int restarts : List.of(10, 11)) {
            Task failed = Samples.task("old" + restarts, web, 2, TaskState.FAILED).toBuilder()
                    .setDesiredState(TaskState.SHUTDOWN).build();
            cli.control.tasks.add(Restarts.with(Samples.failing(failed, "task: non-zero exit (3)"), restarts));
        }
        cli.broker.present = true;
    }

    @Test
    void aSlotInACrashLoopShowsTheLastLinesOfItsPreviousTask() {
        crashLoop();
        cli.broker.lines.add(FakeLogBroker.line("old11", 5, "wrong password"));

        assertThat(cli.run("task", "why", "web.2").out()).isEqualTo("""
                web.2: READY 30 seconds ago on node-1
                Condition: waiting

                Restarts: 12
                Previous task: old11, FAILED 30 seconds ago on node-1, task: non-zero exit (3)
                Last output:
                  wrong password
                """);
        assertThat(cli.broker.requests.getFirst().getSelector().getTaskIdsList()).containsExactly("old11");
    }

    @Test
    void outputThatCannotBeReadIsNoFailure() {
        crashLoop();
        cli.broker.failures.set(1);
        cli.broker.reasons = "node node1id is not available";

        for (String reason : List.of("leader", "is not available")) {
            Cli.Result result = cli.run("task", "why", "old11");
            assertThat(result.out()).contains("Last output:\n  (not shown: ", reason);
            assertThat(result.code()).isZero();
        }
    }

    @Test
    void restartsAreAColumnOnlyAtATerminal() {
        crashLoop();
        Cli.Result piped = cli.run("service", "ps", "web");
        assertThat(piped.out()).doesNotContain("Restarts").endsWith("node-1\n");
        assertThat(piped.err()).isEqualTo("osmia: restarts: 12 of web.2\n");

        cli.atTerminal = true;
        assertThat(cli.run("service", "ps", "web").out()).contains("Condition  Restarts", "waiting    12");
    }

    @Test
    void programsGetTheMessage() {
        assertThat(cli.run("task", "why", "t1", "--format", "json").out()).contains("\"reasons\"", "wroker");
    }
}
