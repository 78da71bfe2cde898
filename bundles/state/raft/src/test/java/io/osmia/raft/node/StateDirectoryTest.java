package io.osmia.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.model.FeatureLevel;
import io.osmia.raft.StateException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateDirectoryTest {

    @TempDir
    Path parent;

    @Test
    void aNewDirectoryBelongsToItsOwnerAlone() throws IOException {
        Path state = parent.resolve("a/b");
        try (StateDirectory held = StateDirectory.open(state)) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(held.path())))
                    .isEqualTo("rwx------");
            assertThat(state.resolve("format")).hasContent(Integer.toString(FeatureLevel.CURRENT));
        }
    }

    @Test
    void whatIsInUseIsRefusedAndNamesTheHolder() {
        try (StateDirectory held = StateDirectory.open(parent)) {
            assertThatThrownBy(() -> StateDirectory.open(held.path()))
                    .isInstanceOf(StateException.class)
                    .hasMessageContaining("is in use by another node (pid " + ProcessHandle.current().pid() + ")")
                    .hasMessageContaining("stop that node first");
        }
        StateDirectory.open(parent).close();
    }

    @Test
    void aNewerFormatIsRefusedWithBothNumbersAndChangesNothing() throws IOException {
        Files.writeString(parent.resolve("format"), "99\n");
        assertThatThrownBy(() -> StateDirectory.open(parent))
                .isInstanceOf(StateException.class)
                .hasMessageContaining("format 99")
                .hasMessageContaining("up to " + FeatureLevel.CURRENT);
        assertThat(parent).isDirectoryNotContaining("glob:**node.lock");
        assertThat(parent.resolve("format")).hasContent("99");
    }

    @Test
    void anOlderFormatStaysUntilANodeIsToRun() throws IOException {
        Files.writeString(parent.resolve("format"), "1\n");
        try (StateDirectory held = StateDirectory.open(parent)) {
            assertThat(parent.resolve("format")).hasContent("1");
            held.raiseFormat();
            assertThat(parent.resolve("format")).hasContent(Integer.toString(FeatureLevel.CURRENT));
        }
    }

    @Test
    void aFormatThatIsNoNumberIsRefused() throws IOException {
        Files.writeString(parent.resolve("format"), "x");
        assertThatThrownBy(() -> StateDirectory.open(parent)).hasMessageContaining("'x' is no format number");
    }

    @Test
    void aFileInItsPlaceIsRefused() throws IOException {
        Path file = Files.writeString(parent.resolve("file"), "");
        assertThatThrownBy(() -> StateDirectory.open(file)).hasMessageContaining("is not a directory");
    }

    @Test
    void aDirectoryThatWasThereBeforeIsClosedToOthers() throws IOException {
        Path open = Files.createDirectory(parent.resolve("open"));
        Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rwxr-xr-x"));
        try (StateDirectory held = StateDirectory.open(open)) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(held.path())))
                    .isEqualTo("rwx------");
        }
    }
}
