package io.osmia.itests.network;

import static io.osmia.itests.network.HostCluster.await;
import static io.osmia.itests.network.HostCluster.inside;
import static org.assertj.core.api.Assertions.assertThat;
import com.google.gson.JsonParser;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.LongTest;
import io.osmia.itests.cluster.PluginJars;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Release;
import io.osmia.itests.harness.VendorProject;
import io.osmia.wire.swarmkit.JoinTokens;
import io.osmia.wire.swarmkit.ListServicesRequest;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The state, containers, plugins and backups of the last release, after its upgrade. */
@ExtendWith(NodeLogs.class)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class LastReleaseIT {

    private static final List<String> PLUGINS = List.of("strategy", "executor", "admission", "controller");
    private static final String STACK = """
            services:
              web:
                image: %s
                command: sh -c 'exec nc -ll -p 80 -e cat /run/secrets/word'
                stop_signal: SIGKILL
                secrets: [word]
                ports: ["8080:80"]
                deploy: {replicas: 2}
            secrets:
              word: {external: true}
            """;

    @TempDir(factory = OnDisk.class)
    private Path dir;

    @Test
    @LongTest
    void itsVendorProjectBuildsWithTheNewVersion() throws Exception {
        assertThat(VendorProject.buildArchetype(dir, PLUGINS, Release.last().home(), Distribution.HOME)
                .resolve("strategy/target/sample-strategy.jar")).exists();
    }

    @Test
    @LongTest
    @Tag("engine")
    void allOfItWorksAfterTheUpgradeAndNoTaskRestarts() throws Throwable {
        upgrade(Release.last(), 0);
    }

    /** At level 4, each Docker task with a network had a pause container. */
    @ParameterizedTest
    @CsvSource("level-4, 2")
    @LongTest
    @Tag("engine")
    void anOlderReleaseIsUpgradedAndKeepsItsPauseContainers(Release release, int pauses) throws Throwable {
        upgrade(release, pauses);
    }

    private void upgrade(Release release, int formerPauses) throws Throwable {
        Path project = VendorProject.buildArchetype(dir, PLUGINS, release.home(), release.home());
        Path backup = dir.resolve("backup");
        List<ServiceSpec> specs;
        try (HostCluster cluster = new HostCluster(dir, 1)) {
            PrivateDocker docker = cluster.own(PrivateDocker.startOn(cluster.hosts().node(1)));
            cluster.withoutPodman(1)
                    .with(1, "io.osmia.executor.docker.cfg", "host = " + docker.host() + "\npull = never\n")
                    .of(release.launcher()).start(JoinTokens::getWorker);
            Node node = cluster.on(1);
            for (String plugin : PLUGINS) {
                osmia(node, "plugin install --all " + project.resolve(plugin + "/target/sample-" + plugin + ".jar"));
            }
            osmia(node, "secret create word " + Files.writeString(dir.resolve("word"), "kept"));
            osmia(node, "stack deploy --wait --resolve-image never -c "
                    + Files.writeString(dir.resolve("stack.yml"), STACK.formatted(docker.image())) + " shop");
            osmia(node, "service create --name demo sample/demo");
            cluster.awaitRunning("demo", 1);
            osmia(node, "cluster backup --plain " + backup);
            specs = specs(node);
            List<String> tasks = ids(node);

            node.of(Path.of(Distribution.launcher()));
            cluster.whileStopped(1, () -> {});
            assertThat(specs(node)).hasSameElementsAs(specs);
            assertThat(osmia(node, "node inspect n1")).contains(
                    Distribution.version(Distribution.HOME).replace("-SNAPSHOT", ""),
                    Files.readString(Distribution.HOME.resolve("COMMIT")).strip());
            osmia(node, "service scale --wait demo=2");
            assertThat(node.cli("service create --name bad --label stage=production osmia/host true".split(" ")).err())
                    .contains("a version");
            scaleOverSwapsAndAKill(cluster, docker, formerPauses);
            assertThat(ids(node)).containsAll(tasks);
            assertThat(node.tasks()).as("no task has ended").hasSameSizeAs(node.running());
            osmia(node, "stack rm shop");
            await("the containers of both kinds are gone",
                    () -> docker.get("/containers/json?all=1").strip().equals("[]"));
        }
        restore(backup, specs);
    }

    /** With a new engine, the tasks of the release keep their pause containers, and all others have none. */
    private void scaleOverSwapsAndAKill(HostCluster cluster, PrivateDocker docker, int formerPauses) throws Throwable {
        Node node = cluster.on(1);
        osmia(node, "service scale shop_web=8");
        osmia(node, "plugin update " + Files.write(dir.resolve("docker.jar"),
                PluginJars.withVersion(PluginJars.shipped("osmia-executor-docker.jar"), "9.0.0")));
        cluster.awaitRunning("shop_web", 8);
        osmia(node, "service scale shop_web=20");
        await("the starts are under way", () -> cluster.running("shop_web").size() > 8);
        cluster.whileStopped(1, () -> {});
        cluster.awaitRunning("shop_web", 20);
        osmia(node, "plugin rollback docker");

        assertThat(JsonParser.parseString(docker.get("/containers/json")).getAsJsonArray())
                .hasSize(docker.hasCdi() ? 20 + formerPauses : 40);
        for (Task task : cluster.running("shop_web")) {
            assertThat(Distribution
                    .run(Map.of(), Stream.concat(inside(task).stream(), Stream.of("nc", "web", "80")).toList()).out())
                    .isEqualTo("kept");
        }
        assertThat(cluster.hosts().ask(cluster.hosts().client(), cluster.hosts().address(1) + ":8080"))
                .isEqualTo("kept");
    }

    private void restore(Path backup, List<ServiceSpec> specs) throws Exception {
        Path other = Files.createDirectory(dir.resolve("restored"));
        Distribution.Result result = Distribution.osmia("cluster", "restore", "--state-dir",
                other.resolve("n1").toString(), backup.toString());
        assertThat(result.code()).as(result.err()).isZero();
        try (HostCluster cluster = new HostCluster(other, 1)) {
            Node node = cluster.withoutDocker(1).withoutPodman(1).start(JoinTokens::getWorker).manager();
            assertThat(specs(node)).hasSameElementsAs(specs);
            assertThat(osmia(node, "secret ls")).contains("word");
        }
    }

    private static List<ServiceSpec> specs(Node node) {
        return node.control().listServices(ListServicesRequest.getDefaultInstance()).getServicesList().stream()
                .map(Service::getSpec).toList();
    }

    private static List<String> ids(Node node) {
        return node.running().stream().map(Task::getId).toList();
    }

    private static String osmia(Node node, String line) {
        Distribution.Result result = node.cli(line.split(" "));
        assertThat(result.code()).as("%s: %s", line, result.err()).isZero();
        return result.out();
    }
}
