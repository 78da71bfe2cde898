package io.osmia.itests.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.LongTest;
import io.osmia.itests.docker.DockerHost;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Wanted;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pages that need a container engine. */
@LongTest
class DashboardContainersIT {

    @Test
    void aContainerIsCountedAndRemovedAVolumeIsBackedUpAndATerminalOpens(@TempDir(factory = OnDisk.class) Path dir)
            throws Exception {
        Wanted.command("restic", "restic");
        try (PrivateDocker engine = PrivateDocker.start();
                Cluster cluster = Cluster.inJvm(dir);
                Browser browser = new Browser(dir.resolve("browser"))) {
            Files.writeString(Files.createDirectories(dir.resolve("m1/conf")).resolve("io.osmia.executor.docker.cfg"),
                    "pull = never\nhost = " + engine.host());
            Node node = cluster.found("m1", "--executor", "docker");
            Links.run(node, "service", "create", "--wait", "--no-resolve-image", "--name", "db", "--volume",
                    "data:/data", "--stop-signal", "SIGKILL",
                    engine.image(), "sh", "-c", "echo row >/data/table; exec sleep 1000");
            DockerHost.of(node).sh("docker run -d --name cache -m 64m " + engine.image() + " sleep 1000");

            assertThat(browser.open(Links.of(node)).click("Containers").await("cache", "64 MiB").picture("containers")
                    .text())
                    .doesNotContain("db.1");
            browser.click("m1").await("Memory reserved\n64 MiB", "cache").click("Remove").confirm("Remove")
                    .await("Memory reserved\n0 B").awaitGone("cache");
            browser.click("Engine").await("docker").picture("node-engine");
            browser.go("/nodes/" + node.id().orElseThrow() + "/events").await("Change").picture("node-events");

            Path restic = Files.writeString(dir.resolve("restic.env"),
                    "RESTIC_REPOSITORY=" + Files.createDirectory(dir.resolve("repository")) + "\nRESTIC_PASSWORD=x\n");
            Links.run(node, "secret", "create", "backups", restic.toString());
            Links.run(node, "cluster", "update", "--autolock", "--backup-restic", "backups");
            browser.click("Backups").click("Back up").confirm("Back up")
                    .await("the backup has a time", () -> browser.text().matches("(?s).*db\\.1.* ago.*"));
            browser.picture("backups");

            browser.go("/services/db").click("db.1").click("Terminal").click("Start").await("/ #")
                    .type("Terminal input", "echo $((6 * 7))$(cat /data/table)\n").await("42row")
                    .picture("terminal-container");
            assertThat(browser.errors()).isEmpty();
        }
    }
}
