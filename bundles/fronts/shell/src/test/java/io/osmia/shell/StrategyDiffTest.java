package io.osmia.shell;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.osmia.ListShadowDecisionsResponse;
import io.osmia.wire.osmia.ShadowTotal;
import io.osmia.wire.swarmkit.NodeStatus;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code strategy diff}. */
class StrategyDiffTest {

    private static final ShadowTotal WEB = ShadowTotal.newBuilder()
            .setServiceName("web")
            .setStrategy("spread")
            .setShadow("binpack")
            .setTasks(6)
            .setDifferent(3)
            .build();

    private Cli cli;

    @BeforeEach
    void fillNode() throws IOException {
        cli = new Cli();
        cli.atTerminal = true;
        cli.control.services.add(Samples.service("webid", "web", 2));
        cli.control.nodes.add(Samples.node("node1id", "node-1", NodeStatus.State.READY));
        cli.control.nodes.add(Samples.node("node2id", "node-2", NodeStatus.State.READY));
    }

    @AfterEach
    void close() throws Exception {
        cli.close();
    }

    @Test
    void showsTotalsAndDifferences() {
        ListShadowDecisionsResponse.Builder decisions = ListShadowDecisionsResponse.newBuilder().addTotals(WEB);
        decisions.addDifferencesBuilder().setServiceName("web").setTasks(2).setNodeId("node2id").setRank(2)
                .setShadowNodeId("node1id").setShadowRank(1).setNodes(2);
        decisions.addDifferencesBuilder().setServiceName("web").setTasks(1).setNodeId("node2id").setNodes(2);
        cli.manager.shadows.put("webid", decisions.build());

        assertThat(cli.run("strategy", "diff", "web").out()).isEqualTo(
                """
                Service  Strategy  Shadow   Tasks  Different  Problem
                -------  --------  ------   -----  ---------  -------
                web      spread    binpack  6      3

                Service  Tasks  Node    Rank    Shadow Node  Shadow Rank
                -------  -----  ----    ----    -----------  -----------
                web      2      node-2  2 of 2  node-1       1 of 2
                web      1      node-2          none
                """);
    }

    @Test
    void addsUpSeveralServices() {
        cli.manager.shadows.put("", ListShadowDecisionsResponse.newBuilder()
                .addTotals(WEB)
                .addTotals(WEB.toBuilder().setServiceName("db").setProblem("strategy binpack is not installed"))
                .build());

        assertThat(cli.run("strategy", "diff").out()).isEqualTo(
                """
                Service  Strategy  Shadow   Tasks  Different  Problem
                -------  --------  ------   -----  ---------  -------
                web      spread    binpack  6      3
                db       spread    binpack  6      3          strategy binpack is not installed
                (all)                       12     6
                """);
    }

    @Test
    void withoutAShadowTellsHowToSetOne() {
        assertThat(cli.run("strategy", "diff").out()).contains("osmia.strategy.shadow");
    }
}
