package io.osmia.itests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.AskingAgain;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Release;
import io.osmia.itests.harness.Wanted;
import io.osmia.itests.network.HostCluster;
import io.osmia.itests.network.Images;
import io.osmia.model.TaskFacts;
import io.osmia.wire.swarmkit.JoinTokens;
import io.osmia.wire.swarmkit.ListResourcesRequest;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two managers of a release, with every kind of record of local data, are upgraded. */
@ExtendWith(NodeLogs.class)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class DataUpgradeIT {

    private static final String WRITER =
            "test -e /data/rows || echo saved >/data/rows; trap exit TERM; sleep 9999 & wait";
    private static final String LOST_COPY = "in volume loose on node n1";
    private static final String LOSS = "without its data, which is " + LOST_COPY;

    @TempDir(factory = OnDisk.class)
    private Path dir;

    @Test
    void fromTheLastReleaseNoTaskRestartsEachProblemIsKeptAndEachBackupRestores() throws Throwable {
        upgrade(Release.last(), List.of(cluster -> cluster.upgrade(2), cluster -> cluster.upgrade(1)));
    }

    @Test
    @LongTest
    void theNextTaskGetsTheFilesInTheAnonymousVolumeOfTheLastRelease() throws Throwable {
        try (VolumeHosts hosts = new VolumeHosts(dir, 3)) {
            hosts.cluster().of(Release.last().launcher());
            HostCluster cluster = hosts.start(JoinTokens::getWorker);
            hosts.osmia("cluster update --heartbeat-period 40s");
            Map<String, Task> tasks = new TreeMap<>();
            for (int host : List.of(2, 3)) {
                new Images(hosts.engine(host), dir).buildWithVolumes("localhost/old",
                        Files.createDirectories(dir.resolve("root")), "/data");
                hosts.create("old" + host, "--constraint node.hostname==n" + host, "localhost/old", WRITER);
                tasks.put("old" + host, hosts.task("old" + host));
                hosts.osmia("task exec old" + host + ".1 cp /etc/hostname /data/first");
            }

            cluster.upgradeAtOnce();

            for (String name : tasks.keySet()) {
                String first = hosts.osmia("task exec " + name + ".1 cat /data/first");
                hosts.osmia("service restart " + name + ".1");
                hosts.task(name, tasks.get(name));
                assertThat(hosts.osmia("task exec " + name + ".1 cat /data/first")).isNotBlank().isEqualTo(first);
                hosts.awaitOutput("volume local", name + ".1.image.data");
            }
        }
    }

    @Test
    @LongTest
    void theRecordsOfStateFormat5AreConverted() throws Throwable {
        upgrade(Release.named("1.0.0"), List.of(HostCluster::upgradeAtOnce));
    }

    /** Under 1.1.0 the second project waits. */
    @ParameterizedTest
    @ValueSource(strings = {"1.0.0", "1.1.0"})
    @LongTest
    void projectsThatShareDataRunWithTheirStoredSpecs(Release release) throws Throwable {
        try (VolumeHosts hosts = new VolumeHosts(dir, 2)) {
            hosts.cluster().of(release.launcher());
            HostCluster cluster = hosts.start(JoinTokens::getManager);
            // The join of the second manager may still begin a new term.
            AskingAgain.cli(cluster.manager(), "cluster", "update", "--heartbeat-period", "40s");
            hosts.engine(1).post("/volumes/create", "{\"Name\": \"library\"}");
            deploySharing(hosts, release.launcher().toString(), "player");
            Task first = hosts.task("player_app");
            deploySharing(hosts, release.launcher().toString(), "loader");
            hosts.awaitOutput("service ps loader_app", release.name().equals("1.0.0") ? "n1" : "player_app");
            List<String> tasks = taskIds(cluster);

            cluster.upgradeAtOnce();
            hosts.awaitOutput("volume local", "player_app.1");
            for (String project : List.of("player", "loader")) {
                assertThat(deploySharing(hosts, Distribution.launcher(), project)).contains("up to date");
            }
            hosts.task("loader_app");
            assertThat(taskIds(cluster)).isEqualTo(tasks);

            hosts.osmia("stack rm --wait player");
            deploySharing(hosts, Distribution.launcher(), "player");
            hosts.task("player_app", first);
        }
    }

    private String deploySharing(VolumeHosts hosts, String launcher, String project) throws Exception {
        Path file = Files.writeString(Files.createDirectories(dir.resolve(project)).resolve("compose.yaml"), """
                volumes: {library: {external: true}}
                services:
                  app:
                    image: %s
                    command: sleep 9999
                    stop_signal: KILL
                    volumes: [%s/media:/media, library:/library]
                    deploy: {placement: {constraints: [node.hostname==n1]}}
                """.formatted(PrivateDocker.IMAGE, hosts.ownFolder()));
        return hosts.cluster().hosts().sh(1, "DOCKER_HOST=unix://" + hosts.engine(1).socket() + " " + launcher
                + " --socket " + dir
                + "/n1/osmia.sock stack deploy --compose --resolve-image never -c " + file + " " + project);
    }

    private void upgrade(Release release, List<ThrowingConsumer<HostCluster>> steps) throws Throwable {
        Wanted.command("rsync", "rsync");
        try (VolumeHosts hosts = new VolumeHosts(dir, 2)) {
            hosts.cluster().of(release.launcher());
            HostCluster cluster = hosts.start(JoinTokens::getManager);
            fill(hosts);
            List<String> tasks = taskIds(cluster);

            for (ThrowingConsumer<HostCluster> step : steps) {
                step.accept(cluster);
                hosts.awaitOutput("volume local", "moved.1 moved n2 n1");
                // The leader writes this sentence, and may still have the former release.
                assertThat(hosts.awaitOutput("status", LOST_COPY))
                        .containsPattern("without its data, which (is|are) " + LOST_COPY);
                assertThat(taskIds(cluster)).isEqualTo(tasks);
            }
            HostCluster.await("the old records are gone", () -> cluster.manager().control()
                    .listResources(ListResourcesRequest.getDefaultInstance()).getResourcesList().stream()
                    .noneMatch(record -> record.getKind().matches("osmia.(slot-volumes|local-data)")));
            hosts.awaitOutput("status", LOSS + " (1 KiB");
            assertThat(deploy(hosts)).contains("up to date");
            assertThat(taskIds(cluster)).isEqualTo(tasks);

            for (String slot : List.of("moved.1", "shop_db.1")) {
                hosts.osmia("task exec " + slot + " rm /data/rows");
                String restored = hosts.osmia("volume restore " + slot);
                // The last release has copied the files beside a dump while they changed.
                assertThat(restored.contains("stays stopped")).as(restored).isEqualTo(slot.equals("moved.1"));
                hosts.osmia("service start --wait " + slot);
                assertThat(hosts.osmia("task exec " + slot + " cat /data/rows")).isEqualTo("saved\n");
            }
            hosts.osmia("volume discard moved.1");
            assertThat(hosts.engine(1).get("/volumes")).doesNotContain("moved");
            Task former = hosts.task("loose");
            hosts.osmia("service restart loose.1");
            Task without = hosts.task("loose", former);
            assertThat(cluster.hostOf(without)).as("a slot that has failed over goes on with its copy").isEqualTo(2);
            hosts.osmia("volume return loose.1");
            assertThat(cluster.hostOf(hosts.task("loose", without))).isEqualTo(1);
        }
    }

    private void fill(VolumeHosts hosts) throws Exception {
        hosts.osmia("cluster update --heartbeat-period 40s");
        hosts.useRepository(dir);
        hosts.osmia("node pause n2");
        hosts.create("moved", "--backup @yearly --backup-command true --volume moved:/data", WRITER);
        hosts.create("loose", "--volume loose:/data", WRITER);
        hosts.task("moved");
        Task loose = hosts.task("loose");
        hosts.osmia("node activate n2");
        hosts.osmia("volume move moved.1 n2");
        hosts.osmia("node drain n1");
        hosts.task("loose", loose);
        hosts.osmia("node activate n1");
        hosts.cluster().hosts().sh(1, "cd " + hosts.ownFolder() + "; mkdir data; echo saved >data/rows");
        deploy(hosts);
        Task shop = hosts.task("shop_db");
        hosts.osmia("volume backup shop_db.1");
        hosts.osmia("volume backup moved.1");
        hosts.task("shop_db", shop);
    }

    private String deploy(VolumeHosts hosts) throws Exception {
        Path file = Files.writeString(dir.resolve("compose.yaml"), """
                services:
                  db: {image: "%s", command: sleep 9999, stop_signal: KILL, restart: always, volumes: ["%s/data:/data"]}
                """.formatted(PrivateDocker.IMAGE, hosts.ownFolder()));
        return hosts.osmia("stack deploy --detach --compose --resolve-image never -c " + file + " shop");
    }

    private static List<String> taskIds(HostCluster cluster) {
        return cluster.manager().tasks().stream().filter(TaskFacts::isAlive).map(Task::getId).sorted().toList();
    }
}
