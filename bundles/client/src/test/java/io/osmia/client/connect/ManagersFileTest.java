package io.osmia.client.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.text.HostPort;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManagersFileTest {

    @TempDir
    Path folder;

    @Test
    void aFileFromWindowsWithCommentsGivesTheAddresses() throws IOException {
        Files.writeString(folder.resolve("managers"), "a:1 # first\r\n\r\n[::1]:2\r\n", StandardCharsets.UTF_16);
        assertThat(ManagersFile.read(folder)).containsExactly(new HostPort("a", 1), new HostPort("::1", 2));
    }

    @Test
    void errorsNameTheFileAndTheLine() throws IOException {
        Path file = folder.resolve("managers");
        assertThatThrownBy(() -> ManagersFile.read(folder)).hasMessageContainingAll(file.toString(), "HOST:PORT");
        Files.writeString(file, "# none\n");
        assertThatThrownBy(() -> ManagersFile.read(folder)).hasMessageStartingWith(file + " names no manager");
        Files.writeString(file, "a:1\nb\n");
        assertThatThrownBy(() -> ManagersFile.read(folder)).hasMessageStartingWith(file + ":2: 'b' is not an address");
    }
}
