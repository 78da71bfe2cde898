package io.osmia.executor.docker.internal;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.executor.PauseImage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class PauseImageTest {

    @Test
    void itsOnlyFileIsAProgramThatSleeps(@TempDir Path folder) throws Exception {
        Optional<byte[]> archive = PauseImage.archive(System.getProperty("os.arch"));
        Assumptions.assumeTrue(archive.isPresent(), "no program for this processor");
        Files.write(folder.resolve("a.tar"), archive.orElseThrow());
        Path files = Files.createDirectory(folder.resolve("files"));
        assertThat(new ProcessBuilder("tar", "-C", files.toString(), "-xf", folder.resolve("a.tar").toString())
                .inheritIO().start().waitFor()).isZero();
        assertThat(files.toFile().list()).containsExactly("pause");
        Process program = new ProcessBuilder(files + PauseImage.PROGRAM).start();
        try {
            Path call = Path.of("/proc", Long.toString(program.pid()), "stat");
            Awaitility.await().pollInterval(Duration.ofMillis(5)).atMost(Duration.ofSeconds(30))
                    .until(() -> !program.isAlive() || Files.readString(call).contains("(pause) S"));
            assertThat(program.isAlive()).isTrue();
        } finally {
            program.destroyForcibly().waitFor();
        }
    }

    @Test
    void otherProcessorsHaveNone() {
        assertThat(PauseImage.archive("s390x")).isEmpty();
    }
}
