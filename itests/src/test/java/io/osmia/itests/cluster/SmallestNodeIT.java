package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.client.engine.EngineCall;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.AskingAgain;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.settings.node.OptionalBundle;
import io.osmia.transport.HttpCall;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.RefusalReason;
import io.osmia.wire.osmia.ContainersGrpc;
import io.osmia.wire.osmia.CreateContainerRequest;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rule 8.10: nodes without the optional bundles. */
class SmallestNodeIT {

    private static final String ALL = OptionalBundle.list(_ -> true);
    private static final String AUTOSCALE = " --autoscale min=1,max=1,cpu=70%";

    @TempDir(factory = OnDisk.class)
    Path dir;

    @Test
    void itRunsServicesRefusesTheRestByNameAndKeepsStoredObjectsUntilTheBundlesReturn() throws Exception {
        try (Cluster cluster = Cluster.inJvm(dir)) {
            Node node = cluster.found("m1");
            run(node, "service create --name scaled" + AUTOSCALE + " osmia/host sleep 3600");
            run(node, "cluster update --backup-keep 3");
            String task = cluster.awaitRunning(1, Node.SOON).getFirst().getId();

            node.terminate();
            node.flag("--without", ALL).start();
            awaitWithout(cluster, node, true);
            run(node, "service create --name web osmia/host sleep 3600");
            run(node, "service update scaled --label-add still=editable");
            cluster.awaitRunning(2, Node.SOON);
            refusesByName(node);
            Awaitility.await().atMost(Node.SOON).untilAsserted(() -> assertThat(status(node)).contains(
                    "autoscaling needs the bundle autoscaler, which is missing on m1",
                    "a setting for backups needs the bundle backups, which is missing on m1"));

            node.terminate();
            node.withoutFlag("--without", ALL).start();
            awaitWithout(cluster, node, false);
            assertThat(run(node, "service autoscaling scaled")).contains("max=1");
            assertThat(node.cli("volume", "backups").err()).contains("has no repository");
            Awaitility.await().atMost(Node.SOON).untilAsserted(
                    () -> assertThat(status(node)).contains("Backups:").doesNotContain("the bundle"));
            assertThat(node.running()).extracting(Task::getId).contains(task);
        }
    }

    @Test
    void aFlagOrSettingThatNeedsAMissingBundleStopsTheStart() throws Exception {
        try (Cluster cluster = Cluster.inJvm(dir)) {
            assertThatThrownBy(cluster.add("a", "--without", ALL, "--listen-ssh", "127.0.0.1:0")::launch)
                    .hasMessageContaining("--listen-ssh needs the bundle console");
            assertThatThrownBy(cluster.add("b", "--without", "raft")::launch).hasMessageContaining(ALL);

            Node node = cluster.add("c", "--without", "metrics");
            Files.writeString(Files.createDirectories(node.stateDir().resolve("conf")).resolve("io.osmia.node.cfg"),
                    "metrics.listen = 127.0.0.1:0\n");
            node.launch();
            assertThat(node.awaitEnd(Node.SOON)).isOne();
            node.awaitLog("metrics.listen needs the bundle metrics");
        }
    }

    /** With {@code --without}, the classes are still on the class path. */
    @Test
    @LongTest
    void itRunsWithoutTheJars() throws Exception {
        try (Cluster cluster = Cluster.in(dir)) {
            Node node = cluster.add("m1").of(smallestInstallation().resolve("bin/osmia")).start();
            run(node, "service create --name web osmia/host sleep 3600");
            node.awaitRunning(1, Node.SOON);
            refusesByName(node);
            assertThat(node.installedCli("service", "ls").out()).contains("web");
            assertThat(node.installedCli("shell", "service ls").err()).contains("the bundle console");
            refuses(node, "route enable --no-proxy --email a@example.org --directory https://" + node.remoteAddress(),
                    "console");
            assertThat(node.logText()).doesNotContain("NoClassDefFound", "ClassNotFound", "ERROR");
        }
    }

    @Test
    @LongTest
    void amongManagersTheLeaderDecidesOnCallsAndAnyOfThemOnNewUses() throws Exception {
        try (Cluster cluster = Cluster.inJvm(dir)) {
            Node full = cluster.found("m1");
            Node small = cluster.joinWorker("m2", "--without", ALL);
            run(full, "service create --name scaled" + AUTOSCALE + " osmia/host sleep 3600");
            run(full, "service create --name web osmia/host sleep 3600");
            run(full, "node promote m2");
            cluster.awaitManager(small);
            cluster.leadBy(full);

            refuses(full, "service update web" + AUTOSCALE, "autoscaler, which is missing on m2");
            assertThat(run(small, "service autoscaling scaled")).contains("max=1");
            assertThat(full.cli("cluster", "backup", "ls").err()).contains("bundle backups, which is missing on m2");
            Awaitility.await().atMost(Node.SOON).until(() -> status(small).contains("the bundle autoscaler"));

            cluster.leadBy(small);
            refuses(full, "service autoscaling scaled", "autoscaler, which is missing on m2");
            run(full, "service scale web=2");
            cluster.awaitRunning(3, Node.SOON);
            assertThat(status(full)).contains("the bundle autoscaler");

            cluster.leadBy(full);
            run(full, "node demote m2");
            cluster.awaitWorker(small);
            Awaitility.await().atMost(Node.SOON).until(() -> !status(full).contains("the bundle autoscaler"));
        }
    }

    @Test
    @LongTest
    void theDockerApiServesSwarmObjectsWithoutTheBundleForContainers() throws Exception {
        try (Cluster cluster = Cluster.inJvm(dir)) {
            Node node = cluster.found("m1", "--without", "containers");
            run(node, "network create --attachable net");
            for (String path : List.of("/info", "/services", "/networks", "/networks/net", "/volumes")) {
                assertThat(docker(node, path)).as(path).startsWith("200");
            }
            assertThat(docker(node, "/containers/json")).contains("the bundle containers");
            assertThat(docker(node, "/containers/web/json")).startsWith("404").contains("the bundle containers");
        }
    }

    private static String docker(Node node, String path) throws IOException {
        try (HttpCall reply = new HttpCall(node.stateDir().resolve("docker.sock")).send("GET " + path, "")) {
            return reply.status() + " " + reply.text();
        }
    }

    private static void refusesByName(Node node) {
        refuses(node, "service update web" + AUTOSCALE, "autoscaler");
        refuses(node, "service autoscaling web", "autoscaler");
        refuses(node, "service update web --backup @daily --mount-add type=volume,source=data,target=/data", "backups");
        refuses(node, "cluster backup now", "backups");
        refuses(node, "volume backups", "backups");
        refuses(node, "shell lb", "console");
        refuses(node, "dashboard", "dashboard");
        refuses(node, "docker env", "docker-api");
        refuses(node, "service update web --label-add osmia.docker-socket=viewer"
                + " --mount-add type=bind,source=/var/run/docker.sock,target=/socket", "docker-api");
        assertThatThrownBy(() -> ContainersGrpc.newBlockingStub(node.channel())
                .createContainer(CreateContainerRequest.getDefaultInstance()))
                .matches(e -> RefusalReason.of(e).equals(RefusalCode.BUNDLE_MISSING.about("containers")));
        // Stacks ask the engines for images and volumes, so the core has to route these requests.
        assertThatThrownBy(() -> EngineCall.open(node.channel(), EngineCall.request("x", "GET", "/volumes")).answer())
                .hasMessageContaining("node x not found");
    }

    private static void refuses(Node node, String command, String bundle) {
        Distribution.Result result = node.cli(command.split(" ", -1));
        assertThat(result.err()).as(command).contains("the bundle " + bundle);
        assertThat(result.code()).as(command).isOne();
    }

    private static String run(Node node, String command) {
        return AskingAgain.cli(node, command.split(" ", -1)).out();
    }

    private static String status(Node node) {
        return node.cli("status").out().replaceAll("\\s+", " ");
    }

    private static void awaitWithout(Cluster cluster, Node node, boolean without) {
        cluster.await("has described itself", node, one -> OptionalBundle.AUTOSCALER.isMissingOn(one) == without);
    }

    /** Also lacks the libraries of the console, and the executors for containers. */
    private Path smallestInstallation() throws IOException {
        String absent = "(osmia-(" + ALL.replace(',', '|')
                + "|(executor|lib)-(docker|podman|okhttp))|jline|sshd-osgi|.*gogo.*)\\.jar|.*\\.aot";
        Path home = dir.resolve("home");
        for (String folder : List.of("bin", "conf", "lib", "plugins", "system")) {
            Path copy = Files.createDirectories(home.resolve(folder));
            try (Stream<Path> files = Files.list(Distribution.HOME.resolve(folder))) {
                for (Path file : files.filter(one -> !one.getFileName().toString().matches(absent)).toList()) {
                    Files.copy(file, copy.resolve(file.getFileName()));
                }
            }
        }
        return home;
    }
}
