package io.osmia.itests.problems;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeReportIT {

    @TempDir(factory = OnDisk.class)
    Path dir;

    static String report(Node node, Path file) throws Exception {
        Distribution.Result result = onMachine(node, "report", file.toString());
        assertThat(result.code()).as("%s", result).isZero();
        return Files.readString(file);
    }

    private static Distribution.Result onMachine(Node node, String command, String argument) throws Exception {
        return Distribution.osmia("node", command, argument, "--state-dir", node.stateDir().toString());
    }

    @Test
    void logAndReportNameAFailureAndNoSecret() throws Exception {
        Files.writeString(Files.createDirectories(dir.resolve("m1/conf")).resolve("com.example.plugin.cfg"),
                "\uFEFFretries = 17\r\nlogin = planted-setting\r\n");
        try (Cluster cluster = Cluster.in(dir); Webhook webhook = new Webhook()) {
            Node node = cluster.found("m1");
            Operator operator = new Operator(node);
            operator.runs("alert add ops --after 0s", webhook.url("hook/planted-url"));
            operator.runs("secret create url", Files.writeString(dir.resolve("url"), "planted-secret\n").toString());
            operator.runs(
                    "service create --name web --secret url --env WORD=planted-variable --health-interval 100ms --health-retries 1"
                            + " --restart-delay 100ms --restart-max-attempts 5",
                    "--env", "PASSWORD={{secret \"url\"}}",
                    "--health-cmd", "echo no answer for $PASSWORD $WORD; false", "osmia/host", "sleep", "1000");
            operator.awaits("service ps -a web", "(?s)(FAILED.*){6}");
            Awaitility.await().atMost(Node.SOON).untilAsserted(
                    () -> assertThat(webhook.received("hook").toString()).contains("no answer for [secret]"));
            node.awaitLog("problem tasks-failing of service web on m1 begins (critical)");
            assertThat(operator.runs("status") + operator.runs("service ps -a web") + node.logText())
                    .doesNotContain("planted-secret", " FINE ");
            assertThat(node.logText().lines()).filteredOn(line -> line.contains(") on m1 has failed")).hasSize(3);
            assertThat(node.logText().lines()).filteredOn(line -> line.contains("of its tasks")).hasSize(3);

            assertThat(onMachine(node, "log-level", "loud").err()).contains("'loud' is not a log level");
            assertThat(onMachine(node, "log-level", "debug").code()).isZero();
            String token = cluster.tokens().getWorker();
            operator.runs("shell", "network create debugged");
            node.awaitLog(" FINE ");
            Path file = dir.resolve("report");
            assertThat(report(node, file))
                    .contains("role=LEADER", "retries = 17", "\nclock ", "spread", "on m1 has failed",
                            "\"problems\" virtual")
                    .containsPattern("critical +tasks-failing +web")
                    .doesNotContain("planted", token, "PRIVATE KEY", " FINE ");
            assertThat(onMachine(node, "report", file.toString()).err()).contains("exists");

            node.terminate();
            assertThat(report(node, dir.resolve("stopped"))).contains("no node answers", "retries = 17");
        }
    }
}
