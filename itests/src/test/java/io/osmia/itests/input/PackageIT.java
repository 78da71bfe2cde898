package io.osmia.itests.input;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.HostProcesses;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Services;
import io.osmia.itests.harness.Wanted;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Debian package, in a folder that takes the place of a machine's root. */
class PackageIT {

    private static final Path PACKAGE = Distribution.HOME.resolveSibling("osmia.deb");

    @TempDir(factory = OnDisk.class)
    Path dir;

    private Path root;

    @BeforeEach
    void emptyMachine() throws Exception {
        Wanted.command("dpkg", "dpkg");
        Wanted.root("dpkg gives files to root");
        root = dir.resolve("root");
        Files.createDirectories(root.resolve("var/lib/dpkg/updates"));
        Files.createDirectories(root.resolve("var/lib/dpkg/info"));
        Files.createFile(root.resolve("var/lib/dpkg/status"));
    }

    /**
     * Runs dpkg on the folder. The package's scripts run without chroot, and dependencies are ignored because Java
     * comes from the machine.
     */
    private String dpkg(String... words) throws Exception {
        List<String> command = new ArrayList<>(
                List.of("dpkg", "--root=" + root, "--force-script-chrootless", "--force-depends", "--force-confold"));
        command.addAll(List.of(words));
        Distribution.Result result = Distribution.run(Map.of(), command);
        assertThat(result.code()).as(result.err()).isZero();
        return result.out();
    }

    @Test
    void itHasTheManualTheExamplesAndTheLicences() throws Exception {
        assertThat(dpkg("--contents", PACKAGE.toString()))
                .contains("usr/share/doc/osmia/doc/README.md", "usr/share/doc/osmia/examples/README.md")
                .contains("usr/lib/systemd/system/system.slice.d/10-osmia.conf", "etc/needrestart/conf.d/osmia.conf")
                .contains("system/libpod-.scope.d/10-osmia.conf", "system/osmia-podman-stop.service",
                        "system/docker-.scope.d/10-osmia.conf", "system/osmia-docker-stop.service")
                .contains("doc/osmia/copyright", "doc/osmia/changelog.gz", "man1/osmia.1.gz")
                .contains("usr/share/doc/osmia/CHANGELOG.md")
                .contains("usr/share/doc/osmia/NOTICE", "usr/share/doc/osmia/licenses/jline.txt");
    }

    @Test
    void anUpgradeAndARemovalLeaveTasksSettingsAndStateAlone() throws Exception {
        assertThat(dpkg("-i", PACKAGE.toString())).contains("/etc/default/osmia", "systemctl enable --now osmia");
        Path setting = root.resolve("etc/osmia/io.osmia.executor.process.cfg");
        Files.writeString(setting, "enabled = true\n");

        try (Node node = new Node(dir.resolve("node")).of(root.resolve("usr/lib/osmia/bin/osmia")).start()) {
            Services.create(node, "web", 2, "sleep", "1000");
            Awaitility.await().atMost(Node.SOON).until(() -> HostProcesses.live(node.stateDir()).size() == 2);
            Map<String, HostProcesses.Identity> tasks = HostProcesses.live(node.stateDir());
            Path cache = node.stateDir().resolve("felix-cache/fingerprint");
            String before = Files.readString(cache);

            dpkg("-i", PACKAGE.toString());
            assertThat(Files.readString(setting)).isEqualTo("enabled = true\n");
            assertThat(node.terminate()).isZero();
            node.start();
            assertThat(Files.readString(cache)).as("the bundles of the new package").isNotEqualTo(before);
            assertThat(HostProcesses.live(node.stateDir())).isEqualTo(tasks);

            Files.createDirectories(root.resolve("var/lib/osmia/certificates"));
            Path flags = Files.writeString(Files.createDirectories(root.resolve("etc/default")).resolve("osmia"),
                    "OSMIA_FLAGS=--join-token SWMTKN-1-a-b -l warn\nOSMIA_JOIN_TOKEN=SWMTKN-1-a-b\n");
            assertThat(dpkg("-r", "osmia")).contains("tasks keep running", "published ports", "still has a join token");
            assertThat(root.resolve("usr/lib/osmia/system")).doesNotExist();
            assertThat(setting).exists();
            assertThat(dpkg("-P", "osmia")).contains("join token was deleted");
            assertThat(flags).hasContent("OSMIA_FLAGS= -l warn\nOSMIA_JOIN_TOKEN=\n");
            assertThat(HostProcesses.live(node.stateDir())).isEqualTo(tasks);
        }
    }

    @Test
    @LongTest
    void lintianFindsNoError() throws Exception {
        Wanted.command("lintian", "lintian");

        Distribution.Result result = Distribution.run(Map.of(),
                List.of("lintian", "--allow-root", "--fail-on", "error", PACKAGE.toString()), Duration.ofMinutes(10));

        assertThat(result.code()).as(result.out() + result.err()).isZero();
    }
}
