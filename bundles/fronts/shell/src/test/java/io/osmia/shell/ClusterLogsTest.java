package io.osmia.shell;

import static io.osmia.shell.FakeLogBroker.line;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.model.MissingOutput;
import io.osmia.wire.swarmkit.LogContext;
import io.osmia.wire.swarmkit.LogSubscriptionOptions;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.TaskState;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Output of tasks on all nodes: rules 9.1 and 10.3.10. */
@Timeout(60)
class ClusterLogsTest {

    private Cli cli;
    private final Service web = Samples.service("web1id", "web", 1);

    @BeforeEach
    void fillCluster() throws IOException {
        cli = new Cli();
        cli.broker.present = true;
        cli.control.services.add(web);
        cli.control.nodes.add(Samples.node("node1id", "one", NodeStatus.State.READY));
        cli.control.nodes.add(Samples.node("node2id", "two", NodeStatus.State.READY));
        cli.control.tasks.add(Samples.task("t1", web, 1, TaskState.RUNNING));
        cli.control.tasks.add(
                Samples.task("t2", web, 2, TaskState.RUNNING).toBuilder().setNodeId("node2id").build());
        cli.broker.lines.add(line("t1", 5, "hello"));
        cli.broker.lines.add(line("t2", 6, "there"));
    }

    @AfterEach
    void close() throws Exception {
        cli.close();
    }

    private LogSubscriptionOptions options(int request) {
        return cli.broker.requests.get(request).getOptions();
    }

    @Test
    void tasksOfAllNodesAreInOneStream() {
        Cli.Result result = cli.run("service", "logs", "web");
        assertThat(result.out()).isEqualTo("web.1@one❯ hello\nweb.2@two❯ there\n");
        assertThat(result.err()).isEmpty();
        assertThat(result.code()).isZero();
        assertThat(cli.logRequests).isEmpty();
        assertThat(cli.broker.requests.getFirst().getSelector().getServiceIdsList()).containsExactly("web1id");
        assertThat(options(0)).isEqualTo(LogSubscriptionOptions.getDefaultInstance());
    }

    @Test
    void tailAndSinceReachTheNodesAndTimesAreShown() {
        Cli.Result result = cli.run("task", "logs", "--tail", "3", "--since", "2s", "-t", "web.1");
        assertThat(result.out()).as("lines of a node that does not know since").isEmpty();
        assertThat(options(0).getTail()).isEqualTo(-4);
        assertThat(options(0).getSince().getSeconds()).isEqualTo(Cli.NOW - 2);
        assertThat(cli.run("task", "logs", "--since", "6", "--timestamps", "web.1").out())
                .isEqualTo("1970-01-01T00:00:06.000000000Z web.2@two❯ there\n");
        assertThat(cli.run("task", "logs", "--since", "yesterday", "web.1").code()).isEqualTo(2);
    }

    @Test
    void whatIsMissingIsNamedAndAFailure() {
        cli.broker.reasons = "node node2id is not available, task t2 has not been scheduled";
        cli.broker.lines.add(MissingOutput.message(
                LogContext.newBuilder().setTaskId("t1").build(), "task t1: its output cannot be read: no log driver"));
        Cli.Result result = cli.run("service", "logs", "web");
        assertThat(result.out()).startsWith("web.1@one❯ hello\n");
        assertThat(result.err()).isEqualTo("osmia: some output is not shown: task web.1: its output cannot be read:"
                + " no log driver; node two is not available; task web.2 has not been scheduled\n");
        assertThat(result.code()).isEqualTo(1);
    }

    @Test
    void whoAsksForTheTimesOfPlainProcessesIsToldOnceWhatToGiveInstead() {
        for (String task : List.of("t1", "t2")) {
            cli.broker.lines.add(MissingOutput.message(
                    LogContext.newBuilder().setTaskId(task).build(),
                    "task " + task + ": its output cannot be read: osmia/host: task " + task
                            + ": its output has no times; ask for the last lines instead"));
        }
        assertThat(cli.refusal(1, "task", "logs", "--since", "10m", "--timestamps", "web.1")).isEqualTo(
                "some output is not shown: the output of some tasks has no timestamps; use --tail N instead of --since");
    }

    @Test
    void followingEndsWhenNoTaskIsLeft() {
        cli.meanwhile = () -> {
            if (cli.printed().contains("there")) {
                cli.control.tasks.clear();
            }
        };
        Cli.Result result = cli.run("service", "logs", "--follow", "--tail", "5", "web");
        assertThat(result.out()).isEqualTo("web.1@one❯ hello\nweb.2@two❯ there\n");
        assertThat(result.code()).isZero();
        assertThat(options(0).getFollow()).isTrue();
        assertThat(options(0).getTail()).isEqualTo(-6);
    }

    @Test
    void whenTheLeaderChangesFollowingGoesOnAfterTheLastLine() {
        cli.broker.failures.set(2);
        cli.meanwhile = () -> {
            if (cli.broker.requests.size() == 2) {
                cli.broker.lines.add(line("t1", 1_000 + cli.broker.lines.size(), "new"));
            } else if (cli.printed().contains("new")) {
                cli.control.tasks.clear();
            }
        };
        Cli.Result result = cli.run("service", "logs", "--follow", "web");
        assertThat(result.out()).startsWith("web.1@one❯ hello\nweb.2@two❯ there\nweb.1@one❯ new\n");
        assertThat(result.out().split("hello", -1)).hasSize(2);
        assertThat(result.code()).isZero();
    }

    @Test
    void whoFollowsHearsAtOnceOfANodeThatIsAway() {
        cli.broker.lines.add(MissingOutput.message(LogContext.newBuilder().setNodeId("node2id").build(),
                MissingOutput.unavailable("node2id")));
        cli.meanwhile = () -> {
            if (cli.printed().contains("there")) {
                cli.control.tasks.clear();
            }
        };
        Cli.Result result = cli.run("service", "logs", "--follow", "web");
        assertThat(result.err()).isEqualTo("osmia: not shown: node two is not available\n"
                + "osmia: some output is not shown: node two is not available\n");
        assertThat(result.code()).isEqualTo(1);
    }

    @Test
    void aTailOfZeroAsksForNewLinesAndContinuesFromThereWithANewLeader() {
        cli.broker.failures.set(1);
        cli.meanwhile = () -> {
            if (cli.broker.requests.size() == 2) {
                cli.control.tasks.clear();
            }
        };

        assertThat(cli.run("service", "logs", "--follow", "--tail", "0", "web").code()).isZero();

        assertThat(options(0).getTail()).isEqualTo(-1);
        assertThat(options(0).hasSince()).isFalse();
        assertThat(options(1).getTail()).isZero();
        assertThat(options(1).getSince().getSeconds()).isEqualTo(Cli.NOW);
    }
}
