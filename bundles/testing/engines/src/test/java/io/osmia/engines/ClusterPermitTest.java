package io.osmia.engines;

import static org.assertj.core.api.Assertions.assertThat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ClusterPermitTest {

    private final List<Process> holders = new ArrayList<>();

    @TempDir
    Path dir;

    /** Holds a permit until its input ends. */
    static final class Holder {

        public static void main(String[] args) throws IOException {
            try (var _ =
                    ClusterPermit.acquire(Path.of(args[0]), args[1].equals("all"), () -> System.out.println("waits"))) {
                System.out.println("runs");
                System.in.readAllBytes();
            }
        }
    }

    @AfterEach
    void endHolders() {
        holders.forEach(Process::destroyForcibly);
    }

    @Test
    void aThirdProcessWaitsUntilEitherOfTwoIsKilled() throws IOException {
        assertSays(start("one"), "runs");
        Process second = start("one");
        assertSays(second, "runs");
        Process third = start("one");
        assertSays(third, "waits");

        second.destroyForcibly();

        assertSays(third, "runs");
    }

    @Test
    void aProcessThatNeedsAllPermitsRunsAloneAndIsNotOvertaken() throws IOException {
        Process first = start("one");
        assertSays(first, "runs");
        Process alone = start("all");
        assertSays(alone, "waits");
        Process later = start("one");

        first.getOutputStream().close();
        assertSays(alone, "runs");
        assertSays(later, "waits");

        alone.getOutputStream().close();
        assertSays(later, "runs");
    }

    private Process start(String permits) throws IOException {
        holders.add(new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-cp",
                System.getProperty("java.class.path"),
                Holder.class.getName(), dir.resolve("lock").toString(), permits).start());
        return holders.getLast();
    }

    private static void assertSays(Process holder, String line) throws IOException {
        assertThat(holder.inputReader().readLine()).isEqualTo(line);
    }
}
