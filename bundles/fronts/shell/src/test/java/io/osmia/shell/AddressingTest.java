package io.osmia.shell;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.RemoveServiceRequest;
import io.osmia.wire.swarmkit.RemoveTaskRequest;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How commands find an object by name or id: rule 10.1.4. */
class AddressingTest {

    private Cli cli;
    private final Service web = Samples.service("abc1", "web", 1);

    @BeforeEach
    void fillNode() throws IOException {
        cli = new Cli();
        cli.control.services.add(web);
        cli.control.services.add(Samples.service("abc2", "db", 1));
        cli.control.services.add(Samples.service("xyz", "abc", 1));
    }

    @AfterEach
    void close() throws Exception {
        cli.close();
    }

    private String removed(String given) {
        cli.control.changes.clear();
        Cli.Result result = cli.run("service", "rm", given);
        assertThat(result.err()).isEmpty();
        assertThat(result.out()).isEqualTo(given + "\n");
        return cli.control.onlyChange(RemoveServiceRequest.class).getServiceId();
    }

    @Test
    void aFullIdIsMeantFirst() {
        cli.control.services.add(Samples.service("other", "abc1", 1));
        assertThat(removed("abc1")).isEqualTo("abc1");
    }

    @Test
    void anIdOfTheUsualLengthIsMeantFirstToo() {
        String id = "g4610k5j2nga18428000xsepf";
        cli.control.services.add(Samples.service(id, "cache", 1));
        cli.control.services.add(Samples.service("other", id, 1));
        assertThat(removed(id)).isEqualTo(id);
    }

    @Test
    void anExactNameGoesBeforeAPrefixOfAnId() {
        assertThat(removed("abc")).isEqualTo("xyz");
    }

    @Test
    void aPrefixThatOneIdHasIsEnough() {
        assertThat(removed("x")).isEqualTo("xyz");
    }

    @Test
    void anAmbiguousPrefixTellsWhichItCouldBe() {
        Cli.Result result = cli.run("service", "rm", "ab");
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.err())
                .isEqualTo("osmia: service ab is ambiguous (2 matches found: abc1, abc2); give the id of one\n");
        assertThat(cli.control.changes).isEmpty();
    }

    @Test
    void ofManyNodesWithTheSameNameSomeIdsAreTold() {
        for (int i = 1; i <= 4; i++) {
            cli.control.nodes.add(Samples.node("node" + i, "vm", NodeStatus.State.DOWN));
        }
        assertThat(cli.refusal(1, "node", "rm", "--force", "vm"))
                .isEqualTo("node vm is ambiguous (4 matches found: node1, node2, node3, ...); give the id of one");
    }

    @Test
    void anUnknownNameTellsWhereToLook() {
        Cli.Result result = cli.run("service", "rm", "web", "nobody");
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.out()).isEqualTo("web\n");
        assertThat(result.err())
                .isEqualTo("osmia: service nobody not found; 'osmia service ls' lists them\n");
    }

    @Test
    void aTaskAnswersToServiceAndSlotBeforeThoseThatItReplaced() {
        cli.control.tasks.add(Samples.history(Samples.task("old", web, 1, TaskState.FAILED), TaskState.FAILED));
        cli.control.tasks.add(Samples.task("new", web, 1, TaskState.RUNNING));
        assertThat(cli.run("task", "rm", "web.1").err()).isEmpty();
        assertThat(cli.control.onlyChange(RemoveTaskRequest.class).getTaskId()).isEqualTo("new");
        assertThat(cli.run("task", "rm", "web.2").code()).isEqualTo(1);
    }

    @Test
    void whereNothingShouldRunAnyMoreTheLastTaskAnswers() {
        for (int second = 1; second <= 3; second++) {
            Task.Builder ended =
                    Samples.history(Samples.task("t" + second % 3, web, 1, TaskState.FAILED), TaskState.FAILED)
                            .toBuilder();
            ended.getMetaBuilder().getCreatedAtBuilder().setSeconds(second);
            cli.control.tasks.add(ended.build());
        }
        assertThat(cli.run("task", "inspect", "web.1").out()).contains("t0");
    }

    @Test
    void aNodeAnswersToItsHostName() {
        cli.control.nodes.add(Samples.node("node1id", "one", NodeStatus.State.READY));
        assertThat(cli.run("node", "inspect", "one").out()).startsWith("ID ");
        assertThat(cli.run("node", "drain", "node1").out()).isEqualTo("node1id\n");
        assertThat(cli.run("node", "activate", "one").err()).isEqualTo("osmia: Node one is already active\n");
    }
}
