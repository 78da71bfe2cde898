package io.osmia.agent.internal.space;

import static org.assertj.core.api.Assertions.assertThat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InstalledKernelsTest {

    @TempDir
    Path boot;

    @ParameterizedTest
    @CsvSource({"6.12.9+deb13-amd64, 6.12.43+deb13-amd64, true", "6.12.43+deb13-amd64, 6.12.9+deb13-amd64, false",
        "6.1.0-40-amd64, 6.1.0-40-amd64, true", "5.14.0-570.el9.x86_64, 0-rescue-77, false",
        "6.17.1-arch1-1, linux, true"})
    void aKernelCountsIfItCameAfterTheBootAndIsNotOlder(String running, String installed, boolean counts)
            throws IOException {
        Files.createFile(boot.resolve("vmlinuz-" + installed));
        assertThat(new InstalledKernels(boot).hasNewerThan(running, Instant.EPOCH)).isEqualTo(counts);
        assertThat(new InstalledKernels(boot).hasNewerThan(running, Instant.now().plusSeconds(1))).isFalse();
    }
}
