package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution.Result;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import java.nio.file.Path;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of the manual's page on updates, on one node. The simulation covers several nodes and their failures. */
class UpdatesIT {

    @TempDir(factory = OnDisk.class)
    Path dir;

    @Test
    void aServiceWaitsForItsDependencyKeepsItsMinimumAndGoesBackInItsHistory() throws Exception {
        try (Cluster cluster = Cluster.inJvm(dir)) {
            cluster.found("m1");
            Node node = cluster.leader();
            succeed(node, "service create --name web --depends-on db --on-node-lost keep osmia/host sleep 1000");
            Awaitility.await().atMost(Node.SOON).untilAsserted(() -> assertThat(succeed(node, "service ps web").out())
                    .contains("waiting for service db"));
            succeed(node, "service create --name db osmia/host sleep 1000");
            succeed(node, "service update web --min-running 100% --update-monitor 1ms --wait");

            assertThat(succeed(node, "service rebalance").err()).contains("no task has to move");

            String drain = "node drain " + node.id().orElseThrow() + " --wait --deadline ";
            Result held = node.cli((drain + "1s").split(" "));
            assertThat(held.code()).isNotZero();
            assertThat(held.err()).contains("web.1 on ", "the drain has not finished within 1s",
                    "warning: tasks of web cannot move", "the drain will not finish");

            succeed(node, "service rollback --to 1 web");
            succeed(node, drain + "1m");
            assertThat(succeed(node, "service history web").lines().get(2))
                    .containsPattern("3 \\(current\\) .* administrator\\S* +osmia/host +labels, update");
            assertThat(node.cli("service", "rollback", "--to", "9", "web").err()).contains("no spec of revision 9");
        }
    }

    @Test
    void anUpdateAndADrainWaitForAnUnreadyReplicaUnlessTheyAreAllowed() throws Exception {
        try (Cluster cluster = Cluster.inJvm(dir)) {
            cluster.found("m1");
            Node node = cluster.leader();
            Result created = node.cli("service", "create", "--name", "db", "--replicas", "3", "--min-running", "2",
                    "--update-monitor", "1ms",
                    "--env", "SLOT={{.Task.Slot}}", "--ready", "exec:sh -c 'test $SLOT != 3'", "osmia/host", "sleep",
                    "1000");
            assertThat(created.code()).as(created.err()).isZero();
            String veto = "db needs 2 of 3 replicas ready, and db.3 fails its readiness probe";
            Awaitility.await().atMost(Node.SOON)
                    .untilAsserted(() -> assertThat(node.cli("service", "update", "--force", "--plan", "db"))
                            .satisfies(plan -> assertThat(plan.out() + plan.err())
                                    .contains(veto + "; ready tasks wait for their update")));

            succeed(node, "service update db --label-rm osmia.min-running --max-unavailable 1");
            assertThat(succeed(node, "service restart db").err())
                    .contains(veto + "; ready tasks wait for their update");

            String drain = "node drain " + node.id().orElseThrow();
            assertThat(succeed(node, drain).err()).contains("waits: db needs 2 of 3 replicas ready");
            assertThat(node.cli((drain + " --wait --deadline 1s").split(" ")).err())
                    .containsPattern("db.1 on \\S+ stays: db needs 2 of 3");
            succeed(node, drain + " --allow-unavailable --wait --deadline 1m");
            succeed(node, "service update --allow-unavailable db");
        }
    }

    private static Result succeed(Node node, String command) throws Exception {
        Result result = node.cli(command.split(" "));
        assertThat(result.code()).as(result.err()).isZero();
        return result;
    }
}
