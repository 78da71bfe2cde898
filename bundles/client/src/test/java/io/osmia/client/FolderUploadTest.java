package io.osmia.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.wire.osmia.DeployStackRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderUploadTest {

    @TempDir
    Path folder;

    @Test
    void aFolderIsReadWithItsModesAndWithoutGit() throws IOException {
        write(".git/config", 1);
        write(".env", 1);
        Files.setPosixFilePermissions(write("bin/run", 1), PosixFilePermissions.fromString("rwx------"));
        DeployStackRequest request = StackCatalog.request("shop", folder).build();
        assertThat(request.getFilesMap()).containsOnlyKeys(".env", "bin/run");
        assertThat(request.getExecutableFilesList()).containsExactly("bin/run");
    }

    @Test
    void linksAndLargeFilesAreRefusedUnlessTheyAreLeftOut() throws IOException {
        Files.createSymbolicLink(folder.resolve("link"), write("compose.yaml", 1));
        write("data/large", 4_000_001);
        assertThatThrownBy(() -> StackCatalog.request("shop", folder, "link")).hasMessageContaining("is a link");
        assertThatThrownBy(() -> StackCatalog.request("shop", folder, "data")).hasMessageContaining("4 MB");
        assertThatThrownBy(() -> StackCatalog.request("shop", folder.resolve("data"), ".."))
                .hasMessageContaining("outside");
        assertThat(StackCatalog.request("shop", folder, "compose.yaml").getFilesMap()).containsOnlyKeys("compose.yaml");
    }

    private Path write(String path, int size) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        return Files.write(folder.resolve(path), new byte[size]);
    }
}
