package io.osmia.shell;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.osmia.GetPlanResponse;
import io.osmia.wire.osmia.ObjectChange;
import io.osmia.wire.osmia.PlanStep;
import io.osmia.wire.osmia.ServicePlan;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code --plan} and {@code cluster what-if}. */
class PlanFlagsTest {

    private Cli cli;

    @BeforeEach
    void fillNode() throws IOException {
        cli = new Cli();
        Service web = Samples.service("webid", "web", 2);
        cli.control.services.add(web.toBuilder().setPreviousSpec(web.getSpec()).build());
        Node.Builder labelled = Samples.node("node1id", "one", NodeStatus.State.READY).toBuilder();
        labelled.getSpecBuilder().getAnnotationsBuilder().putLabels("zone", "a");
        cli.control.nodes.add(labelled.build());
        cli.control.nodes.add(Samples.node("node2id", "two", NodeStatus.State.READY));
        cli.plans.answer = GetPlanResponse.newBuilder().setOutcome(GetPlanResponse.Outcome.CHANGE).build();
    }

    @AfterEach
    void close() throws Exception {
        cli.close();
    }

    private List<String> planned(int code, String command) {
        Cli.Result result = cli.run(command.split(" "));
        assertThat(result.code()).as(result.err()).isEqualTo(code);
        assertThat(cli.control.changes).isEmpty();
        return cli.plans.asked.getChangesList().stream().map(change -> change.getChangeCase().name()).toList();
    }

    @Test
    void eachCommandSendsItsChangeAndWritesNothing() {
        assertThat(planned(6, "service create --plan --name db osmia/host true")).containsExactly("CREATE_SERVICE");
        assertThat(planned(6, "service update web --force --plan")).containsExactly("UPDATE_SERVICE");
        assertThat(planned(6, "service rm web webid --plan")).containsExactly("REMOVE_SERVICE");
        assertThat(planned(6, "service scale web=3 --plan")).containsExactly("UPDATE_SERVICE");
        assertThat(planned(6, "node drain one two --plan")).containsExactly("UPDATE_NODE", "UPDATE_NODE");
        assertThat(planned(6, "service rollback web --plan")).containsExactly("UPDATE_SERVICE");
        assertThat(planned(6, "node rm two --plan --format json")).containsExactly("REMOVE_NODE");
        assertThat(planned(6, "service update web --plan")).isEmpty();
    }

    @Test
    void whatIfResolvesNodesAndLabels() {
        assertThat(planned(0,
                "cluster what-if --down zone=a --down one --drain two --scale web=3 --add-nodes 2 --like two --strategy binpack"))
                .containsExactly("STRATEGY", "UPDATE_SERVICE", "UPDATE_NODE", "NODE_DOWN", "ADD_NODES");
        assertThat(cli.plans.asked.getChanges(3).getNodeDown()).isEqualTo("node1id");
        assertThat(cli.refusal(1, "cluster", "what-if", "--down", "zone=b")).contains("no node has the label zone=b");
    }

    @Test
    void wrongUsageIsRefused() {
        assertThat(cli.refusal(2, "service", "scale", "web=3", "--plan", "--wait")).contains("either --plan or --wait");
        assertThat(cli.refusal(2, "service", "rm", "web", "--format", "json")).contains("add --plan");
        assertThat(cli.refusal(2, "cluster", "what-if", "--add-nodes", "1")).contains("--like");
        assertThat(cli.refusal(2, "cluster", "what-if", "--strategy", "binpack")).contains("moves no task");
        assertThat(cli.control.changes).isEmpty();
    }

    @Test
    void aManagerWithoutPlansChangesNothing() {
        cli.plans.answer = null;

        assertThat(cli.refusal(1, "service", "rm", "web", "--plan")).contains("does not have this call");
        assertThat(cli.control.changes).isEmpty();
    }

    @Test
    void aShortServiceIsShownWithItsReason() {
        GetPlanResponse.Builder plan =
                GetPlanResponse.newBuilder().setOutcome(GetPlanResponse.Outcome.WOULD_NOT_CONVERGE);
        plan.addChangesBuilder().setAction(ObjectChange.Action.UPDATE).setKind("node").setName("one")
                .addFieldsBuilder().setPath("availability").setBefore("ACTIVE").setAfter("DRAIN");
        ServicePlan.Builder web = plan.addServicesBuilder().setName("web").setReplaced(1).setWaves(1)
                .setRunningBefore(2).setFewestRunning(1).setRunningAfter(1).setWanted(2);
        web.addStepsBuilder().setWave(1).setAction(PlanStep.Action.REPLACE).setSlot(2).setFromNode("one");
        web.addPendingBuilder().setCount(1).setReason("no suitable node").addDetails("two: it is full");
        cli.plans.answer = plan.build();

        assertThat(cli.run("node", "drain", "one", "--plan")).isEqualTo(new Cli.Result(7, """
                update node one
                  ~ availability: ACTIVE -> DRAIN

                tasks of web: 0 created, 1 replaced, 0 stopped, in 1 wave
                  running: 2 now, at least 1 during the change, 1 at the end
                  wave 1: replace slot 2 (one -> no node)
                  short: 1 of 2 tasks would run
                    1 pending: no suitable node
                      two: it is full

                The cluster would not converge. Nothing was changed.
                """, ""));
    }
}
