package io.osmia.itests.problems;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The problems of services, nodes and managers. {@link ReportedAlertsIT} has the other codes. */
@LongTest
class AlertsIT extends AlertScenario {

    @Test
    void promtoolAcceptsTheShippedRules() throws Exception {
        assertThat(Distribution.run(Map.of(), List.of("promtool", "check", "rules",
                Distribution.HOME.resolve("examples/prometheus-rules.yml").toString())).out())
                .contains("SUCCESS: 3 rules");
    }

    @Test
    void eachProblemArrivesOnceAndEndsOnceOverAKilledLeader() throws Exception {
        for (String manager : List.of("m1", "m2", "m3")) {
            configure(manager, "problems", "patience = 10");
        }
        try (Cluster cluster = Cluster.inJvm(dir)) {
            Node first = cluster.foundAsProcess("m1", "--availability", "drain");
            operator = new Operator(cluster.joinManager("m2"));
            Node third = cluster.joinManager("m3", "--availability", "drain");
            cluster.leadBy(first);
            operator.runs("cluster update --label-add osmia.name=prod");
            addAlerts();
            breakReceivers();
            provoke("retire-incomplete retire", "plugin set retire managers=3");
            breakANode(cluster.joinWorker("w1"));
            breakServices();
            awaitAll("+");
            assertThat(receivers.heard().get("mail")).as("the effect of job-failed")
                    .doesNotContain("+update-blocked web");
            awaitRecords();
            assertThat(receivers.webhook.received("hook").getLast().get("cluster").getAsString()).isEqualTo("prod");

            cluster.leadBy(first).kill();
            provoked.addAll(List.of("manager-unreachable m1", "node-down m1", "quorum-at-risk managers"));
            awaitAll("+");
            operator.runs("service rm loop picky migrate web tick back paused canary kept");
            operator.runs("node rm w1");
            operator.runs("plugin set retire managers=0");
            operator.runs("alert rm hanging");
            operator.runs("alert rm refusing");
            provoke("no-active-node nodes", "node pause m2");
            awaitAll("+");
            operator.runs("node activate m2");
            first.start();
            awaitAll("-");
            assertOnce();

            provoked.clear();
            provoked.add("no-leader managers");
            first.kill();
            third.terminate();
            awaitAll("+");
            assertThat(operator.tries("status --check").out())
                    .startsWith("CRITICAL: cluster managers: There is no leader");
            third.start();
            awaitAll("-");
            assertOnce();
            assertThat(Distribution.run(Map.of(), List.of("grep", "-rl", "sesame", dir.toString())).out()).isEmpty();
        }
    }

    private void breakReceivers() {
        provoke("alert-failing hanging", "alert add hanging --preset ping " + receivers.webhook.url("hang/sesame"));
        provoke("alert-failing refusing", "alert add refusing --preset ping " + receivers.webhook.url("500/sesame"));
        assertThat(operator.tries("alert test refusing").err()).contains("answers with status 500");
    }

    private void breakANode(Node worker) throws InterruptedException {
        provoke("tasks-lost kept",
                "service create --name kept --on-node-lost keep --constraint node.hostname==w1 --wait osmia/host sleep 1000");
        operator.runs("node pause w1");
        worker.terminate();
        provoked.add("node-down w1");
    }

    private void breakServices() {
        provoke("tasks-failing loop", "service create --name loop osmia/host timeout 2 sleep 9");
        provoke("tasks-waiting picky",
                "service create --name picky --constraint node.labels.a==b osmia/host sleep 1000");
        provoke("run-failed tick",
                "service create --name tick --schedule @yearly --restart-condition none osmia/host false");
        operator.runs("service run tick");
        operator.runs("service create --name migrate --mode replicated-job --restart-condition none osmia/host true");
        for (String service : List.of("web --depends-on migrate", "back --update-failure-action rollback", "paused",
                "canary --update-canary 1")) {
            operator.runs("service create --name " + service + " osmia/host sleep 1000");
            operator.awaits("service ls", service.split(" ", 2)[0] + " .* 1/1");
        }
        provoke("job-failed migrate", "service update migrate --command false");
        operator.runs("service update web --image osmia/host:2");
        provoke("rolled-back back", "service update back --command false");
        provoke("tasks-failing paused", "service update paused --command false");
        provoke("update-unpromoted canary", "service update canary --image osmia/host:2");
        operator.awaits("problem ls", "The update is paused: paused.1 has failed: .*exit");
        operator.awaits("problem ls", "update-blocked +web");
    }
}
