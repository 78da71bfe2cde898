package io.osmia.shell.internal.command;

import static org.assertj.core.api.Assertions.assertThat;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnreachableTextTest {

    @Test
    void anErrorNamesTheNodesThatRun() {
        assertThat(UnreachableText.noNode(List.of(Path.of("/b"), Path.of("/c")), true))
                .isEqualTo(UnreachableText.noNode(List.of(), false) + " (on this machine, nodes listen at /b, /c)");
    }
}
