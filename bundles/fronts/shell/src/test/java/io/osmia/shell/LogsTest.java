package io.osmia.shell;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.ByteString;
import io.osmia.wire.osmia.LogLine;
import io.osmia.wire.osmia.ManagerMember;
import io.osmia.wire.osmia.ManagerStatus;
import io.osmia.wire.osmia.ReadLogsRequest;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Output of tasks: rule 10.3.10. */
class LogsTest {

    private Cli cli;
    private final Service web = Samples.service("web1id", "web", 1);

    @BeforeEach
    void fillNode() throws IOException {
        cli = new Cli();
        cli.control.services.add(web);
        cli.control.nodes.add(Samples.node("node1id", "one", NodeStatus.State.READY));
        cli.control.tasks.add(Samples.task("t1", web, 1, TaskState.RUNNING));
        cli.lines.add(line(LogLine.Stream.STDOUT, "héllo"));
        cli.lines.add(line(LogLine.Stream.STDERR, "oops"));
    }

    @AfterEach
    void close() throws Exception {
        cli.close();
    }

    private static LogLine line(LogLine.Stream stream, String text) {
        return line("t1", stream, text);
    }

    private static LogLine line(String task, LogLine.Stream stream, String text) {
        return LogLine.newBuilder()
                .setTaskId(task)
                .setNodeId("node1id")
                .setStream(stream)
                .setData(ByteString.copyFromUtf8(text))
                .build();
    }

    @Test
    void linesCarryTheirOriginAndStreamsStayApart() {
        Cli.Result result = cli.run("service", "logs", "web");
        assertThat(result.out()).isEqualTo("web.1@one❯ héllo\n");
        assertThat(result.err()).isEqualTo("web.1@one❯ oops\n");
        assertThat(result.code()).isZero();
        assertThat(cli.logRequests.getFirst().getServiceIdsList()).containsExactly("web1id");
        assertThat(cli.logRequests.getFirst().getFollow()).isFalse();
    }

    @Test
    void followAndTailReachTheNode() {
        cli.meanwhile = cli.control.tasks::clear;
        assertThat(cli.run("task", "logs", "-f", "--tail", "3", "web.1").out()).isEqualTo("web.1@one❯ héllo\n");
        assertThat(cli.logRequests.getFirst().getTaskIdsList()).containsExactly("t1");
        assertThat(cli.logRequests.getFirst().getFollow()).isTrue();
        assertThat(cli.logRequests.getFirst().getTail()).isEqualTo(3);
    }

    @Test
    void withoutNamesTheOriginIsIds() {
        assertThat(cli.run("-n", "svc", "log", "web").out()).isEqualTo("t1@node1id❯ héllo\n");
    }

    private static Task on(String node, Task task) {
        return task.toBuilder().setNodeId(node).build();
    }

    @Test
    void whatRanElsewhereIsNamedAndAFailure() {
        cli.manager.self = "node1id";
        cli.manager.statuses.add(ManagerStatus.newBuilder()
                .setMember(ManagerMember.newBuilder().setNodeId("node1id"))
                .build());
        cli.control.nodes.add(Samples.node("node2id", "two", NodeStatus.State.READY));
        cli.control.tasks.add(on("node2id", Samples.task("t2", web, 2, TaskState.RUNNING)));
        cli.control.tasks.add(on("node2id", Samples.task("t3", web, 3, TaskState.ASSIGNED)));
        Cli.Result result = cli.run("service", "logs", "web");
        assertThat(result.out()).isEqualTo("web.1@one❯ héllo\n");
        assertThat(result.err()).contains("osmia: not shown: web.2 on two; ").doesNotContain("web.3");
        assertThat(result.code()).isEqualTo(1);
        assertThat(cli.run("task", "logs", "t1").code()).isZero();
        assertThat(cli.run("task", "logs", "t2").err()).startsWith("osmia: not shown: web.2 on two; ");
    }

    @Test
    void whatTakesAnothersPlaceIsFollowedToo() {
        cli.lines.add(line("t2", LogLine.Stream.STDOUT, "again"));
        AtomicLong firstLine = new AtomicLong(Cli.NOW);
        cli.meanwhile = () -> {
            // The streams of two tasks have no order, so the seconds count from the first task's line.
            if (cli.printed().isEmpty()) {
                firstLine.set(cli.now().getEpochSecond());
            }
            long seconds = cli.now().getEpochSecond() - firstLine.get();
            if (seconds == 2) {
                cli.control.tasks.set(0,
                        Samples.history(Samples.task("t1", web, 1, TaskState.FAILED), TaskState.FAILED));
            } else if (seconds == 4 && cli.control.tasks.size() == 1) {
                cli.control.tasks.add(Samples.task("t2", web, 1, TaskState.RUNNING));
            } else if (seconds >= 8) {
                cli.control.tasks.clear();
            }
        };
        Cli.Result result = cli.run("service", "logs", "--follow", "--tail", "5", "web");
        assertThat(result.out()).isEqualTo("web.1@one❯ héllo\nweb.1@one❯ again\n");
        assertThat(result.code()).isZero();
        assertThat(cli.logRequests).extracting(ReadLogsRequest::getTail).containsExactly(5, 0);
    }

    @Test
    void aTerminalOnlySeesWhatTasksPrint() {
        String text = "\u001b[32mgreen\u001b[0m\u001b]0;title\u0007";
        cli.lines.clear();
        cli.lines.add(line(LogLine.Stream.STDOUT, text));
        assertThat(cli.run("service", "logs", "web").out()).isEqualTo("web.1@one❯ " + text + "\n");
        cli.atTerminal = true;
        assertThat(cli.run("service", "logs", "web").out())
                .isEqualTo("web.1@one❯ \u001b[32mgreen\u001b[0m\\x1b]0;title\\x07\u001b[0m\n");
    }

    @Test
    void anEndedTaskHasOneHeadingAtItsFirstLine() {
        cli.control.tasks.add(Samples.history(Samples.task("t2", web, 2, TaskState.FAILED), TaskState.FAILED));
        cli.lines.addFirst(line("t2", LogLine.Stream.STDOUT, "start\r"));
        cli.lines.add(line("t2", LogLine.Stream.STDOUT, "fatal\r"));
        cli.atTerminal = true;
        assertThat(cli.run("service", "logs", "web").out())
                .containsSubsequence("── web.2", "start\n", "── web.1", "héllo", "fatal\n")
                .containsOnlyOnce("── web.2");
    }
}
