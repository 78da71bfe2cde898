package io.osmia.itests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.gson.JsonParser;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.LongTest;
import io.osmia.itests.docker.DockerHost;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.network.HostCluster;
import io.osmia.itests.network.Images;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The image comes from the engine of a user's machine, which is no node. */
@LongTest
@ExtendWith(NodeLogs.class)
class PushedImagesIT {

    @TempDir(factory = OnDisk.class)
    private Path dir;

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aNodeThatReturnsRunsTheImageThatWasPushedMeanwhile(int late) throws Throwable {
        try (VolumeHosts hosts = new VolumeHosts(dir, 3); PrivateDocker laptop = PrivateDocker.start()) {
            HostCluster cluster = hosts.start();
            assertThat(push(hosts, laptop, "first")).isEqualTo("n1: copied\nn2: copied\nn3: copied\n");
            hosts.create("shop", "--wait --constraint node.hostname==n" + late, "shop",
                    "trap exit TERM; sleep 9999 & wait");
            Task first = hosts.task("shop");

            cluster.whileStopped(late, () -> {
                assertThat(push(hosts, laptop, "second")).contains("n1: copied", "n" + late + ": skipped");
                hosts.osmia("service update --force --detach shop");
            });

            assertThat(hosts.osmia("task exec " + hosts.task("shop", first).getId() + " cat /word"))
                    .isEqualTo("second");
            assertThat(hosts.osmia("service ps shop")).doesNotContainIgnoringCase("rejected");
        }
    }

    @Test
    void aServiceKeepsThePushedVersionOfATagUntilItIsUpdated() throws Throwable {
        try (VolumeHosts hosts = new VolumeHosts(dir, 3); PrivateDocker laptop = PrivateDocker.start()) {
            HostCluster cluster = hosts.start();
            Path file = Files.writeString(dir.resolve("stack.yml"),
                    "services: {web: {image: shop, command: sleep 9999, stop_signal: KILL}}");
            cluster.whileStopped(3, () -> {
                push(hosts, laptop, "first");
                hosts.osmia(
                        "service create --wait --name shop --stop-signal KILL --replicas-max-per-node 1 shop sleep 9999");
                hosts.osmia("stack deploy -c " + file + " site");
                push(hosts, laptop, "second");
            });
            hosts.osmia("service scale --wait shop=3");
            assertThat(words(hosts, "shop")).containsExactly("first", "first", "first");

            hosts.osmia("service update --wait --update-parallelism 0 --image shop shop");
            assertThat(words(hosts, "shop")).containsExactly("second", "second", "second");
            hosts.osmia("stack deploy --resolve-image never -c " + file + " site");
            assertThat(words(hosts, "site_web")).containsExactly("first");
            hosts.osmia("stack deploy -c " + file + " site");
            assertThat(words(hosts, "site_web")).containsExactly("second");

            hosts.osmia("service rollback --wait shop");
            assertThat(words(hosts, "shop")).containsExactly("first", "first", "first");
        }
    }

    @Test
    void nodesKeepTheLastTenVersionsAndThoseOfServices() throws Exception {
        try (VolumeHosts hosts = new VolumeHosts(dir, 1); PrivateDocker laptop = PrivateDocker.start()) {
            hosts.start();
            push(hosts, laptop, "used");
            hosts.osmia("service create --name shop --replicas 0 --stop-signal KILL shop sleep 9999");
            for (int version = 0; version < 12; version++) {
                push(hosts, laptop, "unused" + version);
            }

            assertThat(new DockerHost(hosts.engine(1).socket()).sh("docker images -q 'shop:*-pushed-*'").lines())
                    .hasSize(11);
            hosts.osmia("service scale --wait shop=1");
            assertThat(words(hosts, "shop")).containsExactly("used");
        }
    }

    @Test
    void aPruneLeavesTheLastTenTagsOfARepositoryAndThoseOfServices() throws Exception {
        try (VolumeHosts hosts = new VolumeHosts(dir, 3); PrivateDocker laptop = PrivateDocker.start()) {
            hosts.start();
            DockerHost user = new DockerHost(laptop.socket());
            for (int version = 0; version < 13; version++) {
                build(laptop, "version" + version);
                String name = version == 0 ? "tools:0" : "shop:" + version;
                user.sh("docker tag shop " + name);
                hosts.osmia("image push --engine " + laptop.socket() + " " + name);
            }
            hosts.osmia("service create --name shop --replicas 0 --stop-signal KILL shop:1 sleep 9999");

            String report = hosts.osmia("node prune");

            assertThat(report.lines().filter(line -> line.contains("removed"))).as(report).hasSize(3)
                    .allMatch(line -> line.matches(".*shop:2\\b.*"));
            for (int host = 1; host <= 3; host++) {
                assertThat(hosts.engine(host).get("/images/json")).doesNotContain("shop:2")
                        .contains("tools:0\"", "shop:1\"", "shop:3\"", "shop:12\"");
            }
            hosts.osmia("service scale --wait shop=1");
            assertThat(words(hosts, "shop")).containsExactly("version1");

            String id = GoJson.text(JsonParser.parseString(hosts.engine(3).get("/images/shop:3/json")), "Id");
            hosts.engine(3).delete("/images/" + id + "?force=true");
            assertThat(hosts.osmia("node prune n3")).contains("shop:4").doesNotContain("shop:3");
        }
    }

    @Test
    void aDeployerIsToldToUseARegistry() throws Exception {
        try (VolumeHosts hosts = new VolumeHosts(dir, 1); PrivateDocker laptop = PrivateDocker.start()) {
            HostCluster cluster = hosts.start();
            build(laptop, "first");
            hosts.osmia("team create shop");
            hosts.osmia("cluster certificate ci " + dir.resolve("ci") + " --role deployer --team shop");

            assertThat(hosts.script("! " + Distribution.launcher() + " --host " + cluster.manager().remoteAddress()
                    + " --certificates " + dir.resolve("ci")
                    + " image push --engine " + laptop.socket() + " shop 2>&1"))
                    .contains("only an operator may copy images to the nodes; push the image to a registry");
        }
    }

    @Test
    void aProjectBringsTheImageThatOnlyItsMachineHas() throws Exception {
        try (VolumeHosts hosts = new VolumeHosts(dir, 1); PrivateDocker laptop = PrivateDocker.start()) {
            hosts.start();
            build(laptop, "only");
            ProjectShell project = project(hosts, "site", "web", "image: shop");

            assertThat(project.sh("DOCKER_HOST=" + laptop.host() + " osmia stack up"))
                    .contains("image shop:latest copied to n1").doesNotContain("could not be resolved");

            assertThat(words(hosts, "site_web")).containsExactly("only");
            Task task = hosts.task("site_web");
            project.sh("DOCKER_HOST=" + laptop.host() + " osmia stack up");
            assertThat(hosts.task("site_web").getId()).isEqualTo(task.getId());
        }
    }

    @Test
    void aBuildLeavesTheImagesOfAnotherStackWithTheSameRepository() throws Exception {
        try (VolumeHosts hosts = new VolumeHosts(dir, 1)) {
            hosts.start();
            ProjectShell first = project(hosts, "acme-api", "web", "build: ., deploy: {replicas: 0}");
            String up = "printf 'FROM " + PrivateDocker.IMAGE
                    + "\\nLABEL version=%s\\n' $VERSION >Dockerfile; osmia stack up -d";
            first.sh("for VERSION in 1 2 3; do " + up + "; done");

            project(hosts, "acme", "api-web", "build: ., deploy: {replicas: 0}").sh("VERSION=4; " + up);

            assertThat(first.sh("docker images -q localhost/acme-api-web").lines()).hasSize(4);
        }
    }

    private ProjectShell project(VolumeHosts hosts, String name, String service, String keys) throws IOException {
        Path folder = Files.createDirectories(dir.resolve(name));
        Files.writeString(folder.resolve("compose.yaml"),
                "services: {%s: {%s, command: sleep 9999, stop_signal: KILL}}".formatted(service, keys));
        return new ProjectShell(hosts, 1, folder);
    }

    private static List<String> words(VolumeHosts hosts, String service) throws Exception {
        List<String> words = new ArrayList<>();
        for (Task task : hosts.cluster().running(service)) {
            words.add(hosts.osmia("task exec " + task.getId() + " cat /word"));
        }
        return words;
    }

    private String push(VolumeHosts hosts, PrivateDocker laptop, String word) throws Exception {
        build(laptop, word);
        return hosts.osmia("image push --engine " + laptop.socket() + " shop");
    }

    private void build(PrivateDocker laptop, String word) throws Exception {
        Images images = new Images(laptop, dir);
        images.build("shop", Files.writeString(images.with("shop").resolve("word"), word).getParent(), "sh");
    }
}
