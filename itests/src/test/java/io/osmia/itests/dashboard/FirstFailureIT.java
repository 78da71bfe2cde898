package io.osmia.itests.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Tmux;
import io.osmia.model.Restarts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user arrives long after a crash loop has begun. */
@LongTest
class FirstFailureIT {

    private static final String REPORT =
            "if [ -e /data/lock ]; then echo 'cannot start: /data/lock is held by another process'; exit 1; fi;"
                    + " touch /data/lock; echo 'writing report 2027-01'; sleep 1; echo 'write /data/report.csv: disk quota exceeded' >&2; exit 3";

    @Test
    void theFirstFailureIsShownBesideTheLast(@TempDir(factory = OnDisk.class) Path dir) throws Exception {
        try (PrivateDocker engine = PrivateDocker.start();
                Cluster cluster = Cluster.inJvm(dir);
                Browser browser = new Browser(dir.resolve("browser"))) {
            Files.writeString(Files.createDirectories(dir.resolve("m1/conf")).resolve("io.osmia.executor.docker.cfg"),
                    "pull = never\nhost = " + engine.host());
            Node node = cluster.found("m1", "--executor", "docker");
            Links.run(node, "service", "create", "--no-resolve-image", "--name", "report", "--volume", "data:/data",
                    "--restart-delay", "2s",
                    engine.image(), "sh", "-c", REPORT);
            Awaitility.await().atMost(Node.SOON)
                    .until(() -> node.tasks().stream().anyMatch(task -> Restarts.of(task) > 7));

            assertThat(node.cli("task", "why", "report.1").out()).containsSubsequence("First failure:",
                    "quota exceeded", "lock is held");
            assertThat(node.cli("service", "logs", "report").out()).startsWith("report.1@m1❯ writing")
                    .contains("lock is held");
            try (Tmux tmux = new Tmux(dir.resolve("tmux"), 160, 40,
                    Distribution.launcher() + " --socket " + node.socket() + " service logs -f report")) {
                assertThat(tmux.awaitText("lock is held")).containsSubsequence("── report.1, first failure", "quota",
                        "── report.1, restart");
            }

            browser.open(Links.of(node))
                    .await("the use of the node",
                            () -> browser.text().matches("(?s).*CPU\\s+\\d+ % of.*Disk\\s+\\d+ % of.*"))
                    .picture("morning").click("report")
                    .await("First failure", "quota exceeded", "lock is held").picture("first-failure");
            browser.devTools("Browser.setDownloadBehavior",
                    Map.of("behavior", "allow", "downloadPath", dir.toString()));
            browser.click("Logs").await("first failure").picture("attempts").click("Download");
            Awaitility.await().atMost(Node.SOON).untilAsserted(() -> assertThat(dir.resolve("output.log")).content()
                    .containsSubsequence("report.1 write /data", "lock is held"));
            browser.go("/services/" + node.tasks().getFirst().getServiceId() + "/logs?from="
                    + LocalDateTime.now(ZoneId.systemDefault()).withNano(0))
                    .awaitGone("quota").await("lock is held");
            Instant quota = node.cli("service", "logs", "-t", "report").err().lines().findFirst()
                    .map(line -> Instant.parse(line.split(" ", 2)[0])).orElseThrow();
            browser.go("/services/report/logs?until="
                    + LocalDateTime.ofInstant(quota, ZoneId.systemDefault()).withNano(0).plusSeconds(1))
                    .awaitLog("(?s).*writing report.*quota exceeded\\s*");
            assertThat(browser.errors()).isEmpty();
        }
    }
}
