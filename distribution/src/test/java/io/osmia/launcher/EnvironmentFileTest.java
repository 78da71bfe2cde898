package io.osmia.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EnvironmentFileTest {

    @TempDir
    Path dir;

    @ParameterizedTest
    @ValueSource(strings = {"FLAGS=-a -b", "FLAGS=\"-a -b\"", " FLAGS = '-a -b' \r", "FLAGS=-a \\\n-b",
        "FLAGS=\"-a\n-b\"", "FLAGS=old\nFLAGS=-a -b"})
    void aValueGrowsAndTheOtherLinesStay(String assignment) throws IOException {
        EnvironmentFile file = new EnvironmentFile(
                Files.writeString(dir.resolve("osmia"), "# FLAGS=off\n" + assignment + "\nHEAP=1g"));
        file.set("FLAGS", file.get("FLAGS") + " -c");
        assertThat(file.path()).hasContent("# FLAGS=off\nHEAP=1g\nFLAGS=-a -b -c\n");
        file.set("FLAGS", "");
        assertThat(file.path()).hasContent("# FLAGS=off\nHEAP=1g\n");
    }
}
