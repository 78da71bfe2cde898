package io.osmia.csi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rule 9.5.3, with the files that a Docker Engine has for a plugin. */
class PropagatedMountTest {

    private static final String ID = "5f".repeat(32);

    @TempDir
    private Path dir;

    private Path link;
    private Path propagated;
    private Path table;

    @BeforeEach
    void install() throws IOException {
        Path socket = Files.createFile(Files.createDirectories(dir.resolve("run/plugins/" + ID)).resolve("csi.sock"));
        link = Files.createSymbolicLink(dir.resolve("disks.sock"), socket);
        propagated = Files.createDirectories(dir.resolve("docker/plugins/" + ID + "/propagated-mount"));
        Files.writeString(propagated.resolveSibling("config.json"), """
                {"plugin": {"Config": {"PropagatedMount": "/data/published"}}}""");
        table = Files.writeString(dir.resolve("mountinfo"),
                "22 1 8:1 / / rw - ext4 /dev/sda1 rw\n91 22 8:1 /x " + propagated
                        + " rw shared:1 - ext4 /dev/sda1 rw\n");
    }

    @Test
    void theFolderOfAVolumeIsBelowThePropagatedMount() throws IOException {
        DriverPaths paths = PropagatedMount.of(link, table);
        Path folder = dir.resolve("node/volumes/v1");
        paths.createFolder(folder);
        Files.createDirectory(folder.resolve("published"));
        paths.createFolder(folder);

        assertThat(propagated.resolve("v1/published")).isDirectory();
        assertThat(paths.inDriver(folder.resolve("published"))).isEqualTo("/data/published/v1/published");
    }

    @Test
    void aPluginWhoseMountsCannotBeSeenIsRefused() throws IOException {
        Files.writeString(table, "22 1 8:1 / / rw - ext4 /dev/sda1 rw\n");
        assertThatThrownBy(() -> PropagatedMount.of(link, table)).hasMessageContaining(ID + " has no propagated mount");
    }

    @Test
    void otherDriversGetThePathsOfTheMachine() throws IOException {
        assertThat(PropagatedMount.of(Files.createFile(dir.resolve("nfs.sock")), table)).isSameAs(DriverPaths.SAME);
    }
}
