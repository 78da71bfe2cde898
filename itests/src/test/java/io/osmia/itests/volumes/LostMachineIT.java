package io.osmia.itests.volumes;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.network.HostCluster;
import io.osmia.itests.network.Images;
import io.osmia.model.TaskFacts;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real programs without any label, on machines that are drained, fail, and join again. Nodes are DOWN after the default time. */
@LongTest
@ExtendWith({NodeLogs.class, SharedCluster.class})
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class LostMachineIT {

    @TempDir(factory = OnDisk.class)
    private static Path dir;

    private static VolumeHosts hosts;
    private static HostCluster cluster;

    @BeforeAll
    static void threeMachines() throws Exception {
        hosts = new VolumeHosts(dir, 3);
        hosts.cluster().with("io.osmia.registries.cfg", "resolve = false\n");
        cluster = hosts.start();
        for (int host = 1; host <= 3; host++) {
            Images images = new Images(hosts.engine(host), Files.createDirectory(dir.resolve("images" + host)));
            images.buildThoseOfTheManual();
            images.buildWithEntrypoint("postgres", PostgresImage.files(dir), "postgres");
            for (String name : List.of("postgres:17-trixie", "nginx:1.30-alpine", "redis:7-alpine", "redis:latest")) {
                String[] parts = name.split(":", 2);
                hosts.engine(host).post(
                        "/images/%1$s/tag?repo=docker.io/library/%1$s&tag=%2$s".formatted(parts[0], parts[1]), "");
            }
        }
    }

    @AfterEach
    void removeServices() {
        cluster.removeServices();
    }

    @AfterAll
    static void end() {
        hosts.close();
    }

    private static List<Task> running(String service) {
        return cluster.running(service).stream().filter(TaskFacts::isRunning).toList();
    }

    private static void awaitRedisWithout(int host, String one, String six) {
        await("all of Redis runs on the other machines", () -> List.of(1, 6).equals(List.of(one, six).stream()
                .map(service -> (int) running(service).stream().filter(task -> cluster.hostOf(task) != host).count())
                .toList()));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void redisLeavesADrainedAndADeadNode(int host) throws Throwable {
        String one = "one" + host;
        String six = "six" + host;
        hosts.osmia("service create --name " + one + " --constraint node.role==worker --constraint node.hostname==n"
                + host + " redis");
        hosts.osmia("service create --name " + six + " --replicas 6 --wait redis");
        hosts.osmia("service update --constraint-rm node.hostname==n" + host + " " + one);
        Task first = hosts.task(one);
        hosts.awaitOutput("task exec " + one + ".1 redis-cli set key kept", "OK");
        hosts.osmia("service restart " + one);
        assertThat(cluster.hostOf(hosts.task(one, first))).as(hosts.osmia("volume local")).isEqualTo(host);
        assertThat(hosts.osmia("service logs " + one)).contains("DB saved on disk");
        hosts.awaitOutput("task exec " + one + ".1 redis-cli get key", "kept");

        hosts.osmia("node drain n" + host);
        awaitRedisWithout(host, one, six);
        hosts.awaitOutput("status", "volume " + one + ".1.image.data on node n" + host);
        hosts.osmia("node activate n" + host);

        int other = 5 - host;
        for (Task task : List.of(running(one), running(six)).stream().flatMap(List::stream).toList()) {
            hosts.awaitOutput("task exec " + task.getId() + " redis-cli save", "OK");
        }
        hosts.awaitOutput("volume local", one + ".1.image.data n" + other + " kept");
        cluster.whileStopped(other, () -> awaitRedisWithout(other, one, six));
        hosts.awaitOutput("task exec " + one + ".1 redis-cli get key", "kept");
    }

    @Test
    void theExampleKeepsItsUploadsAndRowsOverADrain() throws Exception {
        Path example = Files.createDirectories(dir.resolve("photos"));
        Files.copy(Distribution.HOME.resolve("examples/uploads/compose.yaml"), example.resolve("compose.yaml"));
        Files.writeString(example.resolve(".env"), "DB_PASSWORD=secret");
        hosts.osmia("stack up --wait -f " + example.resolve("compose.yaml"));
        String url = "http://" + cluster.hosts().address(1) + ":8080/";
        String curl = "curl -fsS --noproxy '*' -H 'Connection: close' ";
        cluster.hosts().sh(cluster.hosts().client(),
                "echo photo >%s/p; for n in 1 2 3 4; do %s -T %1$s/p %s$n.jpg; done".formatted(dir, curl, url));
        String count = "task exec photos_worker.1 psql -Atc table/**/photos";
        hosts.awaitOutput(count, "4.jpg");

        Task web = hosts.task("photos_web");
        String node = "n" + cluster.hostOf(web);
        assertThat(hosts.refusal("node drain " + node)).contains("photos_web").doesNotContain("photos_cache");
        hosts.osmia("node drain --move-volumes " + node);
        try {
            await("both servers have moved", () -> running("photos_web").stream()
                    .filter(task -> !task.getNodeId().equals(web.getNodeId())).count() == 2);
            hosts.awaitOutput(count, "1.jpg 2.jpg 3.jpg 4.jpg");
            assertThat(cluster.hosts().sh(cluster.hosts().client(), curl + "'" + url + "[1-4].jpg'").lines())
                    .containsOnly("photo").hasSize(4);
        } finally {
            hosts.osmia("node activate " + node);
        }
    }

    @Test
    void aMachineWithANewStateDirectoryHasItsFolders() throws Throwable {
        Path folder = hosts.ownFolder().resolve("rows");
        cluster.hosts().sh(2, "mkdir " + folder);
        hosts.create("db", "--constraint node.hostname==n2 --bind " + folder + ":/data",
                "echo row >>/data/rows; trap exit TERM; sleep 9999 & wait");
        Task first = hosts.task("db");
        hosts.awaitOutput("volume local", folder + " n2");

        Node machine = cluster.on(2);
        machine.kill();
        hosts.engine(2).delete("/containers/" + first.getStatus().getContainer().getContainerId() + "?force=1");
        hosts.osmia("node rm --force n2");
        hosts.awaitOutput("volume local", "lost");
        cluster.hosts().sh(2, "cd " + machine.stateDir()
                + "; find . -mindepth 1 -maxdepth 1 ! -name conf ! -name log -exec rm -r {} +");
        machine.launch();

        assertThat(hosts.task("db", first).getNodeId()).isNotEqualTo(first.getNodeId());
        hosts.awaitOutput("task exec db.1 cat /data/rows", "row row");
        assertThat(hosts.osmia("volume local")).doesNotContain("lost");
    }
}
