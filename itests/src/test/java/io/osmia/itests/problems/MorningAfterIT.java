package io.osmia.itests.problems;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import java.nio.file.Files;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** The alerts, the log, the ended problems and the report, after failures and without a leader. */
@LongTest
class MorningAfterIT extends AlertScenario {

    @Test
    void aRiseReachesEachReceiverAndShortagesOutliveTheirLeader() throws Exception {
        for (String manager : List.of("m1", "m2")) {
            configure(manager, "problems", "patience = 20");
        }
        try (Cluster cluster = Cluster.inJvm(dir)) {
            Node first = cluster.found("m1");
            operator = new Operator(first);
            addAlerts();
            operator.runs(
                    "service create --name web --replicas 2 --restart-condition none --env SLOT={{.Task.Slot}} --wait osmia/host sh -c",
                    "until test -e " + dir + "/fail$SLOT; do sleep 1; done; exit 3");
            Files.createFile(dir.resolve("fail1"));
            provoked.add("tasks-failing web");
            provoke("tasks-missing agent",
                    "service create --name agent --mode global --constraint node.labels.a==b osmia/host true");
            operator.runs("service create --name hangs --schedule", "@every 2s", "osmia/host", "sleep", "1000");
            provoked.add("run-overdue hangs");
            // No node gets a task, so none builds the network on the machine of the test.
            provoke("capacity-low tiny", "network create --subnet 10.99.0.0/29 tiny");
            operator.runs(
                    "service create --name many --replicas 4 --network tiny --constraint node.labels.a==b --no-resolve-image none");
            awaitAll("+");

            operator.runs("problem ack web");
            Files.createFile(dir.resolve("fail2"));
            Awaitility.await().atMost(Node.SOON).untilAsserted(() -> {
                receivers.heard().forEach((receiver, heard) -> assertThat(heard).as(receiver)
                        .filteredOn("+tasks-failing web"::equals).hasSize(2));
                assertThat(receivers.heard().get("Alertmanager")).as("the end of the warning")
                        .contains("-tasks-failing web");
            });
            assertThat(operator.runs("status")).contains("0 of 2 tasks run").doesNotContain("Acknowledged");

            operator.runs("service rm web agent hangs many");
            awaitAll("-");
            provoked.remove("tasks-failing web");
            assertOnce();
            operator.awaits("problem ls --ended", "critical +tasks-failing +web");
            Node second = cluster.joinManager("m2");
            operator = new Operator(cluster.leadBy(second));
            operator.awaits("problem ls --ended", "critical +tasks-failing +web .* 0 of 2 tasks run");

            second.terminate();
            first.terminate();
            first.launch();
            provoked.add("no-leader managers");
            awaitAll("+");
            assertThat(NodeReportIT.report(first, dir.resolve("report"))).contains("no-leader", "spread");
        }
    }
}
