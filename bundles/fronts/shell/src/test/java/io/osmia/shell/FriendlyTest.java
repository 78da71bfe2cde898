package io.osmia.shell;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.Status;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.TaskState;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Output for people at a terminal; the other tests cover the output for scripts. */
class FriendlyTest {

    private static final String LONG = "abcdefghijkl0123456789xyz";

    private Cli cli;

    @BeforeEach
    void fillNode() throws IOException {
        cli = new Cli();
        cli.atTerminal = true;
        Service web = Samples.service(LONG, "web", 2);
        cli.control.services.add(web);
        cli.control.nodes.add(Samples.leader(Samples.node("node1id", "node-1", NodeStatus.State.READY)));
        cli.control.nodes.add(Samples.node("node2id", "node-2", NodeStatus.State.READY));
        cli.control.tasks.add(Samples.task("task1id", web, 1, TaskState.RUNNING));
        cli.control.tasks.add(Samples.task("task2id", web, 2, TaskState.RUNNING));
        cli.control.tasks.add(Samples.history(Samples.task("task0id", web, 1, TaskState.FAILED), TaskState.FAILED));
    }

    @AfterEach
    void close() throws Exception {
        cli.close();
    }

    private void says(String expected, String... words) {
        cli.prints(expected + "\n", words);
    }

    private String refusal(String... words) {
        Cli.Result result = cli.run(words);
        assertThat(result.out()).isEmpty();
        assertThat(result.code()).isNotZero();
        return result.err();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        "service create nginx | needs a name:",
        "service create --mode job nginx | give replicated, global, replicated-job or global-job, not 'job'",
        "service logs web --tail many | give a whole number, not 'many'",
        "service logs -n 2 | service 2 not found",
        "service stop web | To stop or start all replicas, use 'osmia service scale SERVICE=N'",
        "node stop node-1 | has no command 'stop' (see"})
    void aUsualMistakeGetsAdvice(String line, String advice) {
        assertThat(refusal(line.split(" ")).replace('\n', ' ')).contains(advice);
    }

    @Test
    void aNewServiceWarnsIfNoNodeHasAnEngine() {
        cli.control.nodes.replaceAll(node -> {
            Node.Builder bare = node.toBuilder();
            bare.getDescriptionBuilder().getEngineBuilder().clear().putLabels("osmia.executor.docker", "off");
            return bare.build();
        });
        assertThat(cli.run("service", "create", "--name", "a", "--no-resolve-image", "nginx").err())
                .contains("no node has a container engine");
    }

    @Test
    void changesAreReportedInASentenceWithNames() {
        says("node-1 drained, 2 tasks move to other nodes", "node", "drain", "node1");
        says("node-2 drained, no task has to move", "node", "drain", "node2");
        says("node-2 becomes a manager", "node", "promote", "node2id");
        says("node node-2 updated", "node", "update", "--label", "a=b", "node-2");
        says("service web updated", "service", "update", "--force", "abc");
        says("web scaled to 5", "service", "scale", "web=5");
        says("service web removed", "service", "rm", "abc");
    }

    @Test
    void quietPrintsIdsAtATerminalAndElsewhere() {
        for (boolean atTerminal : new boolean[] {true, false}) {
            cli.atTerminal = atTerminal;
            says("node1id", "node", "drain", "-q", "node-1");
            says(LONG, "service", "scale", "-q", "web=3");
        }
        says(LONG, "service", "rm", "--quiet", "web");
    }

    @Test
    void scriptsGetTheWordThatTheyAlwaysGot() {
        cli.atTerminal = false;
        says("node1id", "node", "drain", "node-1");
        says("web scaled to 3", "service", "scale", "web=3");
        says(LONG, "service", "update", "--force", "web");
        says("web", "service", "rm", "web");
    }

    @Test
    void createPrintsTheId() {
        says("created", "service", "create", "--name", "a", "--image", "i");
    }

    @Test
    void idsAreShortUnlessTheyAreWantedInFull() {
        assertThat(cli.run("service", "ls").out()).contains("\nabcdefghijkl  web");
        assertThat(cli.run("service", "ls", "--no-trunc").out()).contains(LONG);
        assertThat(cli.run("service", "ls", "-q").out()).isEqualTo(LONG + "\n");
    }

    @Test
    void theLeaderIsCalledSo() {
        assertThat(cli.run("node", "ls").out()).isEqualTo("""
                ID       Name    Membership  Status  Availability  Manager Status  Version
                --       ----    ----------  ------  ------------  --------------  -------
                node1id  node-1  ACCEPTED    READY   ACTIVE        Leader
                node2id  node-2  ACCEPTED    READY   ACTIVE
                """);
    }

    @Test
    void aCertificateThatAllowsTooLittleIsNamed() {
        cli.control.refusal = Status.PERMISSION_DENIED.withDescription(
                "Permission denied: remote certificate not part of OUs: [swarm-manager]");
        assertThat(refusal("service", "rm", "web")).startsWith("osmia: this certificate does not allow that;");
    }

    @Test
    void aMisspeltWordIsRecognized() {
        assertThat(refusal("servcie", "ls"))
                .isEqualTo("osmia: 'osmia' has no command 'servcie'; did you mean 'service'? (see\n'osmia --help')\n");
        assertThat(refusal("service", "sclae", "web=1")).contains("; did you mean 'scale'?");
        assertThat(refusal("service", "update", "--replica=3", "web"))
                .contains("Unknown option: '--replica'; did you mean '--replicas'? (see");
        assertThat(refusal("service", "inspect", "wbe")).contains("service wbe not found; did you mean 'web'?");
        assertThat(refusal("node", "inspect", "node-3")).contains("did you mean 'node-1'?");
    }

    @Test
    void tasksOfTheLastActiveNodeDoNotMove() {
        cli.control.nodes.set(1, Samples.node("node2id", "node-2", NodeStatus.State.DOWN));
        says("node-1 drained, 2 tasks stop: no other node is ready and active", "node", "drain", "node1");
    }

    @Test
    void statusShowsWhatNeedsAttention() {
        says("""
                Managers: 1 of 1 reachable, leader node-1
                Nodes:    2 of 2 ready
                Services: 1, with 2 running tasks

                Nothing needs attention.""", "status");
        cli.control.nodes.set(1, Samples.node("node2id", "node-2", NodeStatus.State.DOWN));
        cli.control.tasks.set(1, Samples.failing(
                Samples.task("task2id", cli.control.services.getFirst(), 2, TaskState.PENDING), "no suitable node"));
        says("""
                Managers: 1 of 1 reachable, leader node-1
                Nodes:    1 of 2 ready
                Services: 1, with 1 running task
                Tasks:    1 waiting, 1 ready

                Needs attention:
                - node node-2 is DOWN
                - service web: 1 of 2 tasks run; web.2 (waiting: no suitable node)""", "status");
    }

    @Test
    void nodePsListsTheTasksOfTheNode() {
        says("task1id\ntask2id", "node", "ps", "-q", "node-1");
        assertThat(cli.run("node", "ps", "-qa", "node-1").out()).contains("task0id");
        cli.prints("", "node", "ps", "-q", "node-2");
    }
}
