package io.osmia.shell;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.osmia.Plugin;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.TaskState;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The {@code --filter} flag of list commands. */
class FilterTest {

    private Cli cli;

    @BeforeEach
    void fillNode() throws IOException {
        cli = new Cli();
        Service.Builder web = Samples.service("svc1", "web", 1).toBuilder();
        web.getSpecBuilder().getAnnotationsBuilder().putLabels("tier", "front").putLabels("critical", "");
        Service db = Samples.service("svc2", "db", 1);
        cli.control.services.addAll(List.of(web.build(), db, Samples.service("svc3", "web-2", 1)));
        cli.control.nodes.add(Samples.leader(Samples.node("node1id", "one", NodeStatus.State.READY)));
        cli.control.nodes.add(Samples.node("node2id", "two", NodeStatus.State.DOWN));
        cli.control.tasks.add(Samples.task("t1", web.build(), 1, TaskState.RUNNING));
        cli.control.tasks.add(Samples.task("t2", db, 1, TaskState.FAILED).toBuilder().setNodeId("node2id").build());
    }

    @AfterEach
    void close() throws Exception {
        cli.close();
    }

    private List<String> ids(String... words) {
        Cli.Result result = cli.run(words);
        assertThat(result.err()).isEmpty();
        assertThat(result.code()).isZero();
        return result.out().lines().toList();
    }

    @Test
    void textsMatchInFullAndAStarStandsForAnything() {
        assertThat(ids("service", "ls", "-q", "--filter", "name=web")).containsExactly("svc1");
        assertThat(ids("service", "ls", "-q", "-f", "name=WEB*")).containsExactly("svc1", "svc3");
        assertThat(ids("service", "ls", "-q", "-f", "name=we")).isEmpty();
    }

    @Test
    void theSameKeyWidensAndAnotherOneNarrows() {
        assertThat(ids("service", "ls", "-q", "-f", "name=web", "-f", "name=db")).containsExactly("svc2", "svc1");
        assertThat(ids("service", "ls", "-q", "-f", "name=web*", "-f", "label=tier=front")).containsExactly("svc1");
    }

    @Test
    void aLabelIsFoundByItsKeyOrWithItsValue() {
        assertThat(ids("service", "ls", "-q", "-f", "label=critical")).containsExactly("svc1");
        assertThat(ids("service", "ls", "-q", "-f", "label=tier=back")).isEmpty();
    }

    @Test
    void nodesAndTasksHaveFiltersOfTheirOwn() {
        assertThat(ids("node", "ls", "-q", "-f", "role=manager")).containsExactly("node1id");
        assertThat(ids("node", "ls", "-q", "-f", "state=down")).containsExactly("node2id");
        assertThat(ids("task", "ls", "-q", "-f", "node=two")).containsExactly("t2");
        assertThat(ids("service", "ps", "web", "-q", "-f", "state=failed")).isEmpty();
        assertThat(ids("task", "ls", "-q", "-f", "service=web")).containsExactly("t1");
    }

    @Test
    void otherListsAreFilteredByTheirTexts() {
        cli.plugins.add(Plugin.newBuilder().setName("a").setState("active").build());
        cli.plugins.add(Plugin.newBuilder().setName("b").setState("refused").build());
        assertThat(ids("plugin", "ls", "-q", "--filter", "state=refused")).containsExactly("b");
    }

    @Test
    void aFilterThatThereIsNotIsRefusedWithThoseThatThereAre() {
        Cli.Result result = cli.run("node", "ls", "--filter", "roel=manager");
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).isEqualTo("osmia: there is no filter roel; did you mean 'role'? (valid filters:"
                + " availability, id, label, membership, name, role, state)\n");
        assertThat(cli.run("node", "ls", "--filter", "manager").err()).contains("write it as name=web");
    }
}
