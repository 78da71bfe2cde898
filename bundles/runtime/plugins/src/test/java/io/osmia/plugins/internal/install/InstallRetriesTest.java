package io.osmia.plugins.internal.install;

import static org.assertj.core.api.Assertions.assertThat;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class InstallRetriesTest {

    private static final Path JAR = Path.of("process.jar");

    private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 1);
    private final InstallRetries retries = new InstallRetries(nanos::get);

    @Test
    void thePausesGrowToFiveMinutesAndItIsNeverGivenUpWhileNothingWorksInItsPlace() {
        Duration pause = retries.failed(JAR, false);
        assertThat(pause).isEqualTo(Duration.ofSeconds(10));
        for (int i = 0; i < 20; i++) {
            nanos.addAndGet(pause.toNanos() - 1);
            assertThat(retries.takeDue()).isEmpty();
            nanos.incrementAndGet();
            assertThat(retries.takeDue()).containsExactly(JAR);
            assertThat(retries.takeDue()).as("once").isEmpty();
            pause = retries.failed(JAR, false);
        }
        assertThat(pause).isEqualTo(Duration.ofMinutes(5));
    }

    @Test
    void whatWorksIsNotDisturbedForEver() {
        for (int i = 0; i < 5; i++) {
            assertThat(retries.failed(JAR, true)).isNotNull();
        }
        assertThat(retries.failed(JAR, true)).isNull();
        nanos.addAndGet(Duration.ofHours(1).toNanos());
        assertThat(retries.takeDue()).isEmpty();
    }

    @Test
    void whatIsForgottenBeginsAnew() {
        retries.failed(JAR, false);
        retries.failed(JAR, false);
        retries.forget(JAR);
        assertThat(retries.failed(JAR, false)).isEqualTo(Duration.ofSeconds(10));
    }
}
