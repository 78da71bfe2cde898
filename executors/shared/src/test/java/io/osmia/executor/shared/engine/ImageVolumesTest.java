package io.osmia.executor.shared.engine;

import static org.assertj.core.api.Assertions.assertThat;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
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
        assertThat(digest(dir, name.split("/", 2)[0]).isPresent()).isEqualTo(fills);
    }

    @Test
    void theDigestFollowsNamesAndContentsButNoTimes(@TempDir Path dir) throws IOException {
        Path file = Files.writeString(Files.createDirectory(dir.resolve("app")).resolve("main.js"), "x".repeat(70_000));
        Optional<String> first = digest(dir, "app");
        Files.setLastModifiedTime(file, FileTime.fromMillis(0));
        assertThat(digest(dir, "app")).isEqualTo(first);
        Files.writeString(file, "x".repeat(69_999) + "y");
        Optional<String> second = digest(dir, "app");
        Files.move(file, file.resolveSibling("other.js"));
        assertThat(List.of(first, second, digest(dir, "app"))).doesNotHaveDuplicates();
    }

    private static Optional<String> digest(Path dir, String folder) throws IOException {
        try (InputStream archive =
                new ProcessBuilder("tar", "--format=posix", "-cC", dir.toString(), folder).start().getInputStream()) {
            return ImageVolumes.digest(archive);
        }
    }
}
