package io.osmia.itests.volumes;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivateRegistry;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Wanted;
import io.osmia.itests.network.HostCluster;
import io.osmia.itests.network.Images;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Walks the manual's fire drill with Redis. Before the fire it tries the other uses of backups of volumes. */
@LongTest
@ExtendWith(NodeLogs.class)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class FireDrillIT {

    private static final String REDIS = "localhost/redis";
    private static final String RESTIC = "set -a; . ./restic.env; restic ";

    @TempDir(factory = OnDisk.class)
    private Path dir;

    @Test
    void newMachinesRunTheApplicationWithTheRowsOfItsDatabase() throws Exception {
        Wanted.command("restic", "restic");
        Wanted.command("age-keygen", "age");
        Wanted.command("redis-server", "redis-server");
        Files.writeString(dir.resolve("restic.env"), "RESTIC_REPOSITORY=" + dir.resolve("repository")
                + "\nRESTIC_PASSWORD=drill\nRESTIC_CACHE_DIR=" + dir.resolve("cache") + "\n");
        String lost;
        try (VolumeHosts hosts = new VolumeHosts(dir.resolve("old"), 1)) {
            lost = beforeTheFire(hosts, hosts.start());
        }

        sh("rm -rf old cache; mkdir new; " + Distribution.launcher()
                + " cluster restore --state-dir new/n1 --identity key.txt --restic restic.env");
        try (VolumeHosts hosts = new VolumeHosts(dir.resolve("new"), 3);
                PrivateRegistry registry = PrivateRegistry.withPassword(dir.resolve("registry"))) {
            HostCluster cluster = hosts.start();
            buildImage(hosts, 2);
            hosts.osmia("node rm --force " + lost);
            await("the database waits", () -> hosts.osmia("task why db.1").contains("the removed node"));

            hosts.osmia("volume restore db.1 n2");

            assertThat(hosts.osmia("task exec db.1 redis-cli lrange rows 0 9")).isEqualTo("one\ntwo\n");
            pushRestic(registry, hosts);
            withResticFromAnImage(hosts, cluster, registry);
            assertThat(cluster.manager().cli("problem", "ls").out()).doesNotContain("task-without-data");
        }
    }

    private void pushRestic(PrivateRegistry registry, VolumeHosts hosts) throws Exception {
        new Images(hosts.engine(2), dir).with("layer", "restic");
        sh("mkdir -p layer/bin layer/tmp; cp $(command -v restic) layer/bin; tar -cf layer.tar -C layer .");
        registry.images().push("restic", Files.readAllBytes(dir.resolve("layer.tar")), "1");
        for (int host = 1; host <= 3; host++) {
            registry.serve(hosts.engine(host));
        }
    }

    private void withResticFromAnImage(VolumeHosts hosts, HostCluster cluster, PrivateRegistry registry)
            throws Exception {
        hosts.osmia("cluster update --backup-image " + registry.address() + "/restic:latest");
        assertThat(hosts.refusal("volume restore files.1 n3")).contains("cannot pull");
        cluster.logIn(registry);
        hosts.osmia("volume restore files.1 n3");
        assertThat(hosts.in(3, "files", "stat -c %u . note; cat note")).isEqualTo("70\n70\nsaved");
        hosts.osmia("service update --backup-command true files");
        // Each of them locks the repository.
        Stream.of("volume backup files.1", "volume backup db.1", "cluster backup now")
                .gather(Gatherers.mapConcurrent(3, line -> cluster.manager().cli(line.split(" "))))
                .forEach(result -> assertThat(result.code()).as(result.err()).isZero());
        hosts.osmia("volume restore --overwrite db.1");
        assertThat(hosts.osmia("task exec db.1 redis-cli lrange rows 0 9")).isEqualTo("one\ntwo\n");
        hosts.osmia("service update --backup-command false files");
        assertThat(hosts.refusal("volume backup files.1")).contains("exited with code 1");

        // Without its index the repository still lists the backup, and restic fails in its container.
        sh("rm -rf cache repository/index/*");
        assertThat(hosts.refusal("volume restore --overwrite files.1"))
                .contains("restic restore exited with code 1");
        assertThat(hosts.in(3, "files", "cat note")).isEqualTo("saved");
        hosts.osmia("cluster update --backup-image " + PrivateDocker.IMAGE);
        assertThat(hosts.refusal("volume backup db.1")).contains("restic", "not found");
        assertThat(
                List.of(hosts.engine(2).get("/containers/json?all=1"), hosts.engine(3).get("/containers/json?all=1")))
                .noneMatch(containers -> containers.contains("osmia-restic"));
    }

    /** Returns the id of the node. */
    private String beforeTheFire(VolumeHosts hosts, HostCluster cluster) throws Exception {
        buildImage(hosts, 1);
        hosts.osmia("service create --no-resolve-image --name db --volume data:/data " + REDIS
                + " redis-server --dir /data");
        hosts.create("files", "--volume files:/data --stop-signal KILL --backup @yearly --backup-keep 1",
                "sleep 100000");
        Task db = hosts.task("db");
        Task files = hosts.task("files");
        assertThat(hosts.refusal("volume backup files.1")).contains("no repository");
        await("the problem", () -> cluster.manager().cli("problem", "ls").out().contains("volume-backup-failed"));
        hosts.osmia("secret create backups " + dir.resolve("restic.env"));
        hosts.osmia("cluster update --backup-restic backups --backup-age "
                + sh("mkdir repository; age-keygen -o key.txt; age-keygen -y key.txt"));

        hosts.osmia("volume backup files.1");
        assertThat(hosts.task("files").getId()).isEqualTo(files.getId());
        hosts.osmia("cluster backup now"); // no copy is under way when old backups are deleted
        String unmarked = RESTIC + "backup --host files.1 --tag osmia-volume,backup=of-level-4,volume=";
        sh("mkdir _data; echo old >_data/note; " + unmarked + "files _data; " + unmarked + " /dev/null; rm -r _data");
        hosts.osmia("volume restore files.1");
        assertThat(hosts.in(1, "files", "cat note")).isEqualTo("old");
        hosts.in(1, "files", "echo saved > note; chown 70 . note");
        hosts.osmia("volume backup files.1");
        sh("mkdir _data; " + RESTIC + "backup --host files.1 --tag osmia-volume,volume=files,backup=broken-off _data");
        assertThat(hosts.osmia("volume backups")).containsOnlyOnce("files.1");
        hosts.in(1, "files", "echo damaged > note; touch more");
        assertThat(hosts.refusal("volume restore files.1")).contains("--overwrite");
        hosts.osmia("volume restore --overwrite files.1");
        assertThat(hosts.in(1, "files", "ls; cat note")).isEqualTo("note\nsaved");

        hosts.osmia("task exec db.1 redis-cli rpush rows one two");
        cluster.osmia("service", "update", "--backup", "@every 10s", "--backup-command", "redis-cli -e save", "db");
        await("the schedule has made a backup", () -> hosts.osmia("volume backups db").contains("db.1"));
        hosts.osmia("service update --backup @yearly db");
        await("that has ended", () -> !hosts.osmia("volume local").contains("copying"));
        assertThat(hosts.task("db").getId()).isEqualTo(db.getId());
        hosts.osmia("cluster backup now");
        return db.getNodeId();
    }

    /** Stands for the registry. */
    private void buildImage(VolumeHosts hosts, int host) throws Exception {
        Images images =
                new Images(hosts.engine(host), Files.createDirectory(dir.resolve("image" + host)));
        images.build(REDIS, images.with("redis", "redis-server", "redis-cli"), "redis-server");
    }

    private String sh(String script) throws Exception {
        Distribution.Result result = Distribution.run(Map.of(), List.of("sh", "-ec", "cd " + dir + "; " + script));
        assertThat(result.code()).as(result.err()).isZero();
        return result.out().strip();
    }
}
