package io.osmia.itests.input;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivateEngine;
import io.osmia.engines.PrivatePodman;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Services;
import io.osmia.itests.harness.SmallDisk;
import io.osmia.itests.problems.Operator;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node removes, keeps and reports. */
@LongTest
@ExtendWith(NodeLogs.class)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("engine")
class NodeSpaceIT {

    private static final String GREETS = "echo hello; exec sleep 1000";

    @TempDir(factory = OnDisk.class)
    Path dir;

    private static void eventually(ThrowingRunnable assertion) {
        Awaitility.await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofSeconds(1)).untilAsserted(assertion);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyOwnImagesThatNothingNeedsAreRemoved(boolean docker) throws Exception {
        try (PrivateEngine engine = docker ? PrivateDocker.start() : PrivatePodman.start();
                PullingNode node = new PullingNode(dir, dir, engine, "prune.percent = 100")) {
            Map<String, String> images = new HashMap<>();
            for (String name : List.of("unused", "unpinned", "lost", "tagged", "former")) {
                images.put(name, node.push(name, 1, 100));
                node.create(name, name.equals("unpinned") ? "--no-resolve-image " + images.get(name).split("@")[0]
                        : images.get(name), GREETS);
            }
            assertLogBounds(node, engine, docker ? "\"max-size\":\"10m\"" : "31.46MB");

            node.osmia("service rm unused unpinned lost tagged");
            node.osmia("service scale former=0");
            node.osmia("service update former --image " + engine.image());
            node.dropFromRegistry("lost");
            engine.post("/images/" + images.get("tagged") + "/tag?repo=localhost/mine&tag=1", "");
            eventually(() -> assertThat(engine.get("/containers/json?all=1").strip()).isEqualTo("[]"));
            node.node().terminate();
            node.node().start();
            eventually(() -> assertThat(node.osmia("service logs --removed former")).contains("former.1@n❯ hello"));

            eventually(() -> assertThat(node.osmia("node prune --plan")).containsPattern("/former.*a rollback needs it")
                    .containsPattern("/unused.*would be removed")
                    .containsPattern("/lost.*cannot confirm that a registry")
                    .contains("tagged outside of Osmia"));
            assertThat(node.has(images.get("unused"))).isTrue();
            String report = node.osmia("node prune n");
            for (String name : images.keySet()) {
                assertThat(node.has(images.get(name))).as("%s after %s", name, report)
                        .isEqualTo(!name.startsWith("un"));
            }
            assertThat(engine.get("/images/json")).contains(engine.image());
        }
    }

    /** Of a running task, and of a container of {@code docker run}. */
    private static void assertLogBounds(PullingNode node, PrivateEngine engine, String expected) throws Exception {
        String task = node.node().running().getFirst().getStatus().getContainer().getContainerId();
        String single = node.docker("run -d " + engine.image() + " true");
        for (String id : List.of(task, single)) {
            assertThat(engine
                    .get((engine instanceof PrivateDocker ? "" : "/v4.0.0/libpod") + "/containers/" + id + "/json"))
                    .contains(expected);
        }
        node.docker("rm -f " + single);
    }

    @Test
    void theEnginesOwnBoundForLogsStays() throws Exception {
        try (PrivateDocker engine = PrivateDocker.start()) {
            engine.stop();
            engine.runWith("--log-opt=max-size=77m");
            try (PullingNode node = new PullingNode(dir, dir, engine, "")) {
                node.create("web", engine.image(), GREETS);
                assertLogBounds(node, engine, "\"max-size\":\"77m\"");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"space, disk-full", "inodes, free inodes fell below", "error, disk-unwritable"})
    void aNodeThatCannotWriteStillReportsAndStopsItsTasks(String fault, String problem) throws Exception {
        try (SmallDisk disk = SmallDisk.make(dir, 64 << 20); Cluster cluster = Cluster.inJvm(dir)) {
            Path state = Files.createSymbolicLink(dir.resolve("w"), Files.createDirectory(disk.root().resolve("w")));
            Files.writeString(Files.createDirectory(state.resolve("conf")).resolve("io.osmia.space.cfg"),
                    "disk.reserve.percent = 5\n");
            Node manager = cluster.found("m");
            Operator operator = new Operator(manager);
            cluster.joinWorker("w");
            operator.runs("node pause m");
            Services.create(manager, "exits", 1, "sleep", "100001");
            Services.create(manager, "goes", 1, "sleep", "100002");
            manager.awaitRunning(2, Node.SOON);
            operator.runs("node activate m");
            Map<String, ProcessHandle> processes = new HashMap<>();
            manager.running().forEach(task -> processes.put(task.getServiceAnnotations().getName(),
                    ProcessHandle.of(task.getStatus().getContainer().getPid()).orElseThrow()));

            switch (fault) {
                case "space" -> disk.fill();
                case "inodes" -> {
                    disk.useUpInodes();
                    // A replacement that is assigned before this could start with the inodes of the removed task.
                    eventually(() -> assertThat(manager.cli("status").out()).contains(problem));
                }
                default -> disk.fail();
            }
            processes.get("exits").destroyForcibly();
            operator.runs("service rm goes");

            eventually(() -> assertThat(processes.get("goes").isAlive()).isFalse());
            eventually(() -> assertThat(manager.cli("status").out()).contains(problem));
            eventually(() -> assertThat(manager.running()).extracting(Task::getNodeId)
                    .containsExactly(manager.id().orElseThrow()));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLocalImageIsUsedWhileItsRegistryHangs(boolean docker) throws Exception {
        try (PrivateEngine engine = docker ? PrivateDocker.start() : PrivatePodman.start();
                PullingNode node = new PullingNode(dir, dir, engine, "")) {
            String image = node.push("app", 1, 100).split("@", 2)[0];
            engine.post("/images/" + engine.image() + "/tag?repo=" + image + "&tag=1", "");
            node.freezeRegistry();
            node.osmia("service create --stop-signal KILL --no-resolve-image --name web " + image + ":1 sleep 1000");
            node.node().awaitLog("its registry does not answer");
            node.node().awaitRunning(1, Node.SOON);
        }
    }

    @Test
    void aNearlyFullNodeIsAProblemAndGetsNoTasksAlsoAfterARestartOfTheLeader() throws Exception {
        try (SmallDisk disk = SmallDisk.make(dir, 64 << 20); Cluster cluster = Cluster.inJvm(dir)) {
            Path state = Files.createSymbolicLink(dir.resolve("w"), Files.createDirectory(disk.root().resolve("w")));
            Files.writeString(Files.createDirectory(state.resolve("conf")).resolve("io.osmia.space.cfg"),
                    "disk.reserve.percent = 5\nmemory.reserve.percent = 100\nmemory.reserve.bytes = 1000T\n");
            Node manager = cluster.found("m");
            cluster.joinWorker("w");
            eventually(() -> assertThat(manager.cli("node", "inspect", "w").out())
                    .containsPattern("Disk.* MiB of .* MiB at "));

            disk.fill();
            eventually(() -> assertThat(manager.cli("status").out()).contains("gets no new tasks",
                    "the memory is nearly full"));
            Services.createOnWorkers(manager, "web", 1, "sleep", "1000");
            manager.terminate();
            manager.start();
            cluster.awaitAllReady();
            eventually(() -> assertThat(manager.cli("task", "why", "web.1").out()).contains("disk nearly full"));

            disk.empty();
            manager.awaitRunning(1, Node.SOON);
            eventually(() -> assertThat(manager.cli("status").out()).doesNotContain("gets no new tasks"));
        }
    }
}
