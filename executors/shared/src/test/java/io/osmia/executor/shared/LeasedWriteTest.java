package io.osmia.executor.shared;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeasedWriteTest {

    private static final List<String> VALUES = List.of("a".repeat(300), "b".repeat(100));

    @Test
    void aReaderNeverGetsAMixOfTwoValues(@TempDir Path dir) throws Exception {
        Path file = Files.writeString(dir.resolve("secret"), VALUES.getFirst());
        FutureTask<Boolean> reader = new FutureTask<>(() -> {
            for (int round = 0; round < 100; round++) {
                assertThat(readByteByByte(file)).isIn(VALUES);
                LockSupport.parkNanos(1);
            }
            return true;
        });
        LeasedWrite.overwrite(file, VALUES.getLast().getBytes(UTF_8), Duration.ZERO);
        assertThat(file).hasContent(VALUES.getLast());

        Thread.ofPlatform().start(reader);
        for (int round = 0; round < 1000 && !reader.isDone(); round++) {
            LeasedWrite.overwrite(file, VALUES.get(round % 2).getBytes(UTF_8), Duration.ofMinutes(5));
        }

        reader.get();
    }

    private static String readByteByByte(Path file) throws Exception {
        StringBuilder text = new StringBuilder();
        try (InputStream in = Files.newInputStream(file)) {
            for (int next = in.read(); next >= 0; next = in.read()) {
                text.append((char) next);
            }
        }
        return text.toString();
    }
}
