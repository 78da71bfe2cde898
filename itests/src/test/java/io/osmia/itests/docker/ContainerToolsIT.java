package io.osmia.itests.docker;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Prepared;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.harness.Wanted;
import io.osmia.itests.network.HostCluster;
import io.osmia.itests.network.Images;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Ansible, OpenTofu, Testcontainers and node-exporter, each on Docker and on Podman.
 */
@LongTest
@ExtendWith({NodeLogs.class, SharedCluster.class})
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ContainerToolsIT {

    private static final Path FILES = Path.of("src/test/resources/container-tools").toAbsolutePath();
    private static final List<Integer> NODES = List.of(OneHost.DOCKER, OneHost.PODMAN);

    @TempDir(factory = OnDisk.class)
    private static Path dir;

    private static HostCluster cluster;
    private static OneHost host;

    @BeforeAll
    static void twoMachines() throws Exception {
        cluster = new HostCluster(dir, 2);
        for (int node : NODES) {
            cluster.hosts().sh(node, "mount --make-rshared /"); // as systemd does; Docker needs it for a mount of /
        }
        host = OneHost.start(cluster, dir);
    }

    @AfterAll
    static void end() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {OneHost.DOCKER, OneHost.PODMAN})
    void ansibleChangesNothingInItsSecondRun(int node) throws Exception {
        Wanted.command("ansible-playbook", "ansible");
        String play =
                "LC_ALL=C.UTF-8 ANSIBLE_HOME=" + dir.resolve("ansible") + " ansible-playbook --diff -e 'host=" + node
                        + " image=" + image(node) + " ansible_python_interpreter=/usr/bin/python3' "
                        + FILES.resolve("playbook.yml");

        assertThat(host.docker().sh(play)).contains("changed=6");
        assertThat(host.docker().sh(play)).contains("ok=6", "changed=0");
        awaitServing("ansible" + node, node, 8071);
    }

    @ParameterizedTest
    @ValueSource(ints = {OneHost.DOCKER, OneHost.PODMAN})
    void openTofuPlansNoChangeAfterItsFirstRun(int node) throws Exception {
        Path tools = Prepared.conda();
        Path module = Files.createDirectory(dir.resolve("tofu" + node));
        Files.copy(FILES.resolve("main.tf"), module.resolve("main.tf"));
        String tofu = "TF_CLI_ARGS=-no-color TF_VAR_host=" + node + " TF_VAR_image=" + image(node) + " "
                + tools.resolve("bin/tofu") + " -chdir=" + module;
        DockerHost docker = host.docker();

        docker.sh(tofu + " init -plugin-dir=" + tools.resolve("plugins"));
        assertThat(docker.sh(tofu + " apply -auto-approve")).contains("5 added");
        assertThat(docker.sh(tofu + " plan")).contains("No changes.");
        awaitServing("tofu" + node, node, 8072);
        assertThat(docker.sh(tofu + " destroy -auto-approve")).contains("5 destroyed");
    }

    /**
     * The library runs in a JVM of its own on the client's machine. Its {@code /run} is empty, so that it cannot fall back to another
     * engine. Ryuk is off, since its image is only in a registry.
     */
    @ParameterizedTest
    @ValueSource(ints = {OneHost.DOCKER, OneHost.PODMAN})
    void testcontainersStartsUsesAndRemovesContainers(int node) throws Exception {
        List<String> command = new ArrayList<>(cluster.hosts().node(cluster.hosts().client()));
        command.addAll(List.of("unshare", "--mount", "sh", "-c", "mount -t tmpfs tmpfs /run && exec \"$@\"", "sh",
                System.getProperty("java.home") + "/bin/java", "-XX:TieredStopAtLevel=1", "-Duser.home=" + dir,
                "-cp", testcontainersClassPath(), FILES.resolve("testcontainers/Round.java").toString(), OneHost.IMAGE,
                "n" + node));

        Distribution.Result round = Distribution.run(Map.of(
                "DOCKER_HOST", "unix://" + host.docker().socket(),
                "TESTCONTAINERS_HOST_OVERRIDE", cluster.hosts().address(node),
                "TESTCONTAINERS_RYUK_DISABLED", "true"), command, Duration.ofMinutes(5));

        assertThat(round.out().lines()).as(round.err()).containsExactly("mapped port: page", "alias: page, exit code 3",
                "copy: there and back", "log: warning", "without a network: plain", "one shot: built");
        assertThat(round.err()).as("the removal at the end of the JVM").doesNotContain("Exception in thread");
        for (String list : List.of("ps -a", "network ls")) {
            assertThat(host.docker().sh("docker " + list + " -q --filter label=org.testcontainers"))
                    .as(list).isEmpty();
        }
    }

    private static String testcontainersClassPath() throws Exception {
        Path file = dir.resolve("classpath");
        if (Files.notExists(file)) {
            Distribution.Result maven = Distribution.run(Map.of("JAVA_HOME", System.getProperty("java.home")),
                    List.of("../mvnw", "-q", "-B", "-f", FILES.resolve("testcontainers/pom.xml").toString(),
                            "dependency:build-classpath", "-Dmdep.outputFile=" + file),
                    Duration.ofMinutes(5));
            assertThat(maven.code()).as("%s%s", maven.out(), maven.err()).isZero();
        }
        return Files.readString(file);
    }

    /** The machines share their root, so each gets a disk of another size below it. The image has no {@code /etc/os-release}. */
    @Test
    void nodeExporterShowsTheSystemAndTheDisksOfEachMachine() throws Exception {
        Wanted.command("prometheus-node-exporter", "prometheus-node-exporter");
        Wanted.command("curl", "curl");
        Path disk = Files.createDirectory(dir.resolve("disk")).toRealPath();
        for (int node : NODES) {
            Images images = new Images(host.engines().get(node - 1), dir);
            images.build("localhost/node-exporter", images.with("exporter", "prometheus-node-exporter"),
                    "prometheus-node-exporter");
            cluster.hosts().sh(node, "mount -t tmpfs -o size=" + node * 65536 + " disk " + disk);
        }

        host.docker()
                .sh("docker stack deploy --resolve-image never -c " + FILES.resolve("node-exporter.yml") + " metrics");

        cluster.awaitRunning("metrics_exporter", 2);
        for (int node : NODES) {
            String url = "http://" + cluster.hosts().address(node) + ":9100/metrics";
            await(url + " answers", () -> !cluster.hosts().get(url).isEmpty());
            assertThat(cluster.hosts().get(url)).contains("node_os_info{")
                    .containsPattern("node_filesystem_size_bytes.*mountpoint=\"/\"} [1-9]")
                    .containsPattern("node_filesystem_size_bytes.*mountpoint=\"\\Q" + disk + "\\E\"} " + node * 65536);
        }
        host.docker().sh("docker stack rm metrics");
    }

    /** Each engine has imported the image itself, so its name stands for two ids. */
    private static String image(int node) throws Exception {
        return host.engine(node).sh("docker image inspect -f {{.Id}} " + OneHost.IMAGE);
    }

    private static void awaitServing(String prefix, int node, int port) {
        await("the published port answers", () -> cluster.hosts()
                .ask(cluster.hosts().client(), cluster.hosts().address(node) + ":" + port).equals("web\n"));
        await("web reaches db", () -> host.docker()
                .attempt("docker exec " + prefix + "-web nc " + prefix + "-db 80").out().equals("db\n"));
    }
}
