package io.osmia.itests.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Wanted;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The backups of a container's volume, from the page Backups. */
@LongTest
class DashboardVolumeBackupsIT {

    @Test
    void aBackupSaysWhatItLacksAndThenSavesTheFiles(@TempDir(factory = OnDisk.class) Path dir) throws Exception {
        Path restic = Wanted.command("restic", "restic");
        try (PrivateDocker engine = PrivateDocker.start();
                Cluster cluster = Cluster.inJvm(dir);
                Browser browser = new Browser(dir.resolve("browser"))) {
            Files.writeString(Files.createDirectories(dir.resolve("m1/conf")).resolve("io.osmia.executor.docker.cfg"),
                    "pull = never\nhost = " + engine.host());
            Node node = cluster.found("m1", "--executor", "docker");
            Links.run(node, "service", "create", "--wait", "--no-resolve-image", "--name", "db", "--volume",
                    "data:/data",
                    "--stop-signal", "SIGKILL", engine.image(), "sh", "-c",
                    "echo first row >/data/table; exec sleep 1000");

            browser.open(Links.of(node)).click("Backups").awaitIn("Local volumes", "db\\.1\\s+none yet\\s+data\\s+m1")
                    .click("Back up").confirm("Back up").await("--backup-restic")
                    .picture("volume-backup-refused");

            Path repository = Files.createDirectory(dir.resolve("repository"));
            Path settings = Files.writeString(dir.resolve("restic.env"),
                    "RESTIC_REPOSITORY=" + repository + "\nRESTIC_PASSWORD=x\n");
            Links.run(node, "secret", "create", "backups", settings.toString());
            Links.run(node, "cluster", "update", "--autolock", "--backup-restic", "backups");
            browser.click("Back up").confirm("Back up").awaitGone("--backup-restic")
                    .awaitIn("Local volumes", "db\\.1\\s+(now|\\d+ s ago)\\s+\\d+ B")
                    .picture("volume-backup");

            Path restored = dir.resolve("restored");
            Distribution.Result result = Distribution.run(Map.of("RESTIC_PASSWORD", "x"),
                    List.of(restic.toString(), "--no-cache",
                            "--repo", repository.toString(), "restore", "--tag", "volume=data", "latest", "--target",
                            restored.toString()));
            assertThat(result.code()).as(result.err()).isZero();
            try (Stream<Path> files = Files.walk(restored)) {
                assertThat(files.filter(file -> file.endsWith("table")).findFirst().orElseThrow())
                        .hasContent("first row");
            }
            assertThat(browser.errors()).isEmpty();
        }
    }
}
