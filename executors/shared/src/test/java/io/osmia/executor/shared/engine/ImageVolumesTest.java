package io.osmia.executor.shared.engine;

import static org.assertj.core.api.Assertions.assertThat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageVolumesTest {

    @ParameterizedTest
    @CsvSource({"data/a/b/app.js, code, true", "data/a/b/empty, '', false", "data/.bashrc, text, false",
        "data/.ssh/config, text, false",
        ".hidden-volume/app.js, code, true"})
    void onlyAVisibleFileWithContentFillsAVolume(String name, String content, boolean fills, @TempDir Path dir)
            throws IOException {
        Path file = dir.resolve(name);
        Files.createDirectories(file.resolveSibling("folder-" + "x".repeat(120)));
        Files.writeString(file, content);
        Process tar =
                new ProcessBuilder("tar", "--format=posix", "--sort=name", "-cC", dir.toString(), name.split("/", 2)[0])
                        .start();
        try (var archive = tar.getInputStream()) {
            assertThat(ImageVolumes.hasFiles(archive)).isEqualTo(fills);
        }
    }
}
