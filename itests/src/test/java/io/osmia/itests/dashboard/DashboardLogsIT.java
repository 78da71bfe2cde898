package io.osmia.itests.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Commands and pages show a log completely and in order, or say what is missing. */
@LongTest
@ExtendWith({NodeLogs.class, SharedCluster.class})
class DashboardLogsIT {

    @TempDir(factory = OnDisk.class)
    static Path dir;

    private static Cluster cluster;
    private static Browser browser;
    private static Node node;

    @BeforeAll
    static void start() throws Exception {
        cluster = Cluster.in(dir);
        node = cluster.found("m1");
        cluster.joinWorker("w1");
        browser = new Browser(dir.resolve("browser"));
        browser.open(Links.of(node)).await("Nodes ready");
        browser.devTools("Browser.setDownloadBehavior", Map.of("behavior", "allow", "downloadPath", dir.toString()));
    }

    @AfterAll
    static void stop() {
        browser.close();
        cluster.close();
    }

    private static void create(String flags, String script) {
        List<String> words = new ArrayList<>(List.of(("service create " + flags + " osmia/host sh -c").split(" ")));
        words.add(script);
        Links.run(node, words.toArray(String[]::new));
    }

    private static Distribution.Result osmia(String line) {
        return node.cli(line.split(" "));
    }

    private static void awaitOutput(String line, String pattern) {
        Awaitility.await().atMost(Node.SOON)
                .untilAsserted(() -> assertThat(osmia(line).out()).containsPattern(pattern));
    }

    private static List<String> download() throws IOException {
        Path file = dir.resolve("output.log");
        Files.deleteIfExists(file);
        browser.click("Download");
        Awaitility.await().atMost(Node.SOON).until(() -> Files.exists(file));
        return Files.readAllLines(file);
    }

    @Test
    void theLinesOfAProcessHaveTimesAndOneOrder() {
        Path go = dir.resolve("go");
        create("--name talk", "echo one; sleep 0.3; echo two >&2; sleep 0.3; echo three; until [ -e " + go
                + " ]; do sleep 0.1; done; echo four; exec sleep 1000");
        awaitOutput("service logs talk", "three");
        Instant three = Instant.parse(osmia("service logs -t --tail 1 talk").out().split(" ", 2)[0]);
        LocalDateTime after = LocalDateTime.ofInstant(three, ZoneId.systemDefault()).withNano(0).plusSeconds(1);
        Awaitility.await().until(() -> LocalDateTime.now(ZoneId.systemDefault()).isAfter(after.plusSeconds(1)));
        assertThat(go.toFile().mkdir()).isTrue();
        awaitOutput("service logs talk", "four");

        assertThat(osmia("service logs --tail 3 talk")).satisfies(
                last -> assertThat(last.out()).doesNotContain("one").contains("three", "four"),
                last -> assertThat(last.err()).contains("two"));
        assertThat(osmia("service logs --since " + three + " talk").out()).doesNotContain("one").contains("three");
        assertThat(osmia("service logs --tail 0 talk").out()).isEmpty();
        browser.go("/services/talk/logs?until=" + after).awaitLog("(?s).*one.*two.*three\\s*");
        browser.go("/services/talk/logs?from=" + after).awaitLog("(?s)(?!.*three).*four\\s*");
        assertThat(browser.errors()).isEmpty();
    }

    @Test
    void followingWithoutATailShowsOnlyNewLines() throws Exception {
        create("--name count", "echo begins; while sleep 0.2; do echo tick; done");
        awaitOutput("service logs count", "tick");
        Process following = new ProcessBuilder(Distribution.launcher(), "--socket", node.socket().toString(), "service",
                "logs", "--follow", "--tail", "0", "count").start();
        try {
            assertThat(following.inputReader().readLine()).endsWith("tick");
        } finally {
            following.destroyForcibly();
            osmia("service rm count");
        }
    }

    @Test
    void followingKeepsItsTailIfTheLastLineIsUnfinished() throws Exception {
        create("--name prompt", "seq 100; printf unfinished; exec sleep 1000");
        awaitOutput("service logs prompt", "unfinished");
        Process following = new ProcessBuilder(Distribution.launcher(), "--socket", node.socket().toString(), "service",
                "logs", "--follow", "--tail", "1", "prompt").start();
        try {
            assertThat(following.inputReader().readLine()).endsWith(" 100");
        } finally {
            following.destroyForcibly();
            osmia("service rm prompt");
        }
    }

    @Test
    void aHugeLineIsCutInTheExplanationOfATask() {
        create("--name huge --restart-condition none",
                "head -c 40000000 /dev/zero | tr '\\0' x; echo; echo fatal; exit 1");
        awaitOutput("task why huge.1", "fatal");

        assertThat(osmia("task why huge.1").out()).contains("x [...]").hasSizeLessThan(30_000);
    }

    @Test
    void theFirstFailureOfAnySlotIsShown() {
        create("--name trio --replicas 3 --restart-delay 1s", "if mkdir " + dir.resolve("first")
                + "; then echo the cause; exit 3; fi; sleep 2; echo a consequence; exit 7");
        browser.go("/services/trio").await("First failure", "the cause", "exit code 3", "exit code 7");
        Set<String> latest = new HashSet<>();
        Awaitility.await().atMost(Node.SOON).until(() -> {
            assertThat(browser.await("First failure of", "exit code 7").text()).contains("exit code 3");
            node.tasks().forEach(task -> latest.add(task.getId()));
            return latest.size() > 25;
        });
        osmia("service rm trio");
    }

    @Test
    void aDownloadHasAllLinesInOrderAndSaysThatANodeIsDown() throws Exception {
        Node third = cluster.joinWorker("w2");
        cluster.awaitAllReady();
        create("--name many --mode global",
                "for i in 0 1 2 3 4 5 6 7; do seq 5000; sleep 0.1; done; echo done; exec sleep 1000");
        awaitOutput("service logs --tail 1 many", "(?s)done.*done.*done");
        browser.go("/services/many/logs").awaitLog("(?s).*done\\s*");

        assertThat(download().stream().map(line -> Instant.parse(line.split(" ", 2)[0])).toList()).hasSize(120_003)
                .isSorted();

        third.terminate();
        browser.await("Some output is missing: node w2 is not available").picture("logs-missing");
        assertThat(download()).hasSize(80_003).last().isEqualTo("Some output is missing: node w2 is not available");
        assertThat(browser.errors()).isEmpty();
    }
}
