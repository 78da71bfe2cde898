package io.osmia.itests.volumes;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.harness.Wanted;
import io.osmia.itests.network.HostCluster;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Backups that go wrong, on one machine with an S3 server. */
@LongTest
@ExtendWith({NodeLogs.class, SharedCluster.class})
@Timeout(value = 20, unit = TimeUnit.MINUTES)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class VolumeBackupsIT {

    private static final String PASSWORD = "RESTIC_PASSWORD=x\n";

    @TempDir(factory = OnDisk.class)
    private static Path dir;

    private VolumeHosts hosts;
    private HostCluster cluster;
    private PrivateS3 s3;

    @BeforeAll
    void start() throws Exception {
        Wanted.command("restic", "restic");
        hosts = new VolumeHosts(dir, 1);
        cluster = hosts.start();
        s3 = PrivateS3.start(cluster.hosts(), dir.resolve("s3"));
        hosts.useRepository(dir, s3.variables("owner") + PASSWORD);
    }

    @AfterAll
    void close() {
        if (hosts != null) {
            hosts.close();
        }
    }

    @Test
    void emptyBackupsLeaveTheGoodOneWhichIsRestoredBesideANewVolume() throws Exception {
        Task first = create("files", "--stop-signal KILL --backup-keep 1");
        backUpWith("files", "false | gzip >/data/d.gz");
        assertThat(hosts.refusal("volume backup files.1")).contains("exited with code 1");
        backUpWith("files", "true");
        hosts.in(1, "files", "rm d.gz; head -c 2048 /dev/zero >rows");
        String good = hosts.osmia("volume backup files.1").lines().findFirst().orElseThrow().replaceAll(".* ", "");
        hosts.in(1, "files", "mv rows later; : >later");
        assertThat(hosts.osmia("volume backup files.1")).contains("it is empty");
        await("the problem", () -> problems().contains("volume-backup-suspect"));
        assertThat(hosts.osmia("volume backups files")).contains(good, "2 KiB", "0 B", "suspect");

        hosts.osmia("service update --volume-add added:/added files");
        hosts.task("files", first);
        hosts.in(1, "added", "touch kept");
        assertThat(hosts.refusal("volume restore --overwrite files.1")).contains("the last good one is " + good);
        hosts.osmia("volume restore --overwrite --from " + good + " files.1");
        assertThat(exec("files", "ls /data; ls /added")).isEqualTo("rows\nkept");
        assertThat(hosts.in(1, "files", "ls ../osmia-replaced-*")).isEqualTo("later");
        hosts.osmia("volume discard files.1");
        assertThat(hosts.in(1, "files", "rm rows; ls ..")).doesNotContain("replaced");

        hosts.osmia("volume backup --accept files.1");
        await("the end of the problem", () -> !problems().contains("volume-backup-suspect"));
        assertThat(hosts.osmia("volume backups files")).containsOnlyOnce("files.1").doesNotContain(good);
    }

    @Test
    void aRestoreThatDoesNotFitIsRefused() throws Exception {
        Task task = create("large", "--backup-command true");
        hosts.in(1, "large", "head -c 3M /dev/zero >rows");
        hosts.osmia("volume backup large.1");
        try (SmallDisk _ = SmallDisk.under(hosts, "large", 4)) {
            assertThat(hosts.refusal("volume restore --overwrite large.1")).contains("needs 3 MiB", "room for 0 MiB");
        }
        assertThat(hosts.task("large").getId()).isEqualTo(task.getId());
    }

    @Test
    void aStoppedTaskDoesNotWaitForASilentRepository() throws Exception {
        Task task = create("stopped", "--stop-grace-period 3s");
        hosts.in(1, "stopped", "head -c 3M /dev/zero >rows");
        FutureTask<String> backup = new FutureTask<>(() -> hosts.refusal("volume backup stopped.1"));
        try (SmallDisk _ = SmallDisk.under(hosts, "stopped", 4)) {
            Thread.startVirtualThread(backup);
            await("the stop", () -> cluster.running("stopped").isEmpty());
            s3.signal("STOP");
            assertThat(backup.get(90, TimeUnit.SECONDS)).contains("check the connection");
            hosts.task("stopped", task);
        } finally {
            s3.signal("CONT");
        }
    }

    @Test
    void aRepositoryThatRefusesReadsOrIsGoneIsNotCreatedAgain() throws Exception {
        Path mount = Files.createDirectory(dir.resolve("mount"));
        try {
            use("blind", s3.variables("blind"));
            assertThat(hosts.refusal("cluster backup now")).contains("restic unlock", "Access Denied");
            use("mount", "RESTIC_REPOSITORY=" + mount + "\n");
            hosts.osmia("cluster backup now");
            Files.move(mount, dir.resolve("unmounted"));
            Files.createDirectory(mount);
            assertThat(hosts.refusal("cluster backup now")).contains("repository is missing");
            assertThat(mount).isEmptyDirectory();
        } finally {
            hosts.osmia("cluster update --backup-restic backups");
            hosts.osmia("cluster backup now");
        }
    }

    private Task create(String name, String flags) throws Exception {
        hosts.create(name, "--backup @yearly --volume " + name + ":/data " + flags, "sleep 100000");
        return hosts.task(name);
    }

    private void backUpWith(String service, String command) throws Exception {
        cluster.osmia("service", "update", "--backup-command", command, service);
    }

    private void use(String secret, String variables) throws Exception {
        hosts.osmia("secret create " + secret + " "
                + Files.writeString(dir.resolve(secret + ".env"), variables + PASSWORD));
        hosts.osmia("cluster update --backup-restic " + secret);
    }

    private String exec(String service, String script) throws Exception {
        return cluster.osmia("task", "exec", service + ".1", "sh", "-c", script);
    }

    private String problems() {
        return cluster.manager().cli("problem", "ls").out();
    }
}
