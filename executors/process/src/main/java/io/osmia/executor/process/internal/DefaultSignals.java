package io.osmia.executor.process.internal;

import io.osmia.api.program.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Restores the default handling of signals for tasks. If the node was started with {@code nohup} or in the background
 * of a script, some signals are ignored, and all child processes inherit that. The handling has to be restored before
 * the process id is published, because a stop signal may follow at once.
 */
final class DefaultSignals {

    private static final List<String> RESET = List.of("env", "--default-signal");

    /** Signals 1 to 31; the C library reserves the next ones. */
    private static final long STANDARD = 0x7fff_ffffL;

    private @Nullable List<String> words;

    /** The command to put before a program; empty when no signal is ignored, or when {@code env} is too old for it. */
    synchronized List<String> words() throws InterruptedException {
        if (words == null) {
            words = ignoresAny() && canReset() ? RESET : List.of();
        }
        return words;
    }

    private static boolean ignoresAny() {
        try {
            return Files.readString(Path.of("/proc/self/status"), StandardCharsets.ISO_8859_1)
                    .lines()
                    .filter(line -> line.startsWith("SigIgn:"))
                    .map(line -> line.substring("SigIgn:".length()).strip())
                    .anyMatch(mask -> (Long.parseUnsignedLong(mask, 16) & STANDARD) != 0);
        } catch (IOException e) {
            return true;
        }
    }

    private static boolean canReset() throws InterruptedException {
        try {
            return Program.of("env", "--default-signal", "true").run(Duration.ofSeconds(10)).succeeded();
        } catch (IOException e) {
            return false;
        }
    }
}
