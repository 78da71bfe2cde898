package io.osmia.secrets.internal;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.secrets.SecretAnswer;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RenewalTimesTest {

    private static final SecretAnswer VALUE = SecretAnswer.of("x");

    private static Duration after(SecretAnswer answer) {
        return RenewalTimes.after(answer, 0, Instant.EPOCH);
    }

    @Test
    void aValueIsRenewedBeforeItExpires() {
        assertThat(after(VALUE.renewAfter(Duration.ofDays(1)).expiresAt(Instant.ofEpochSecond(90)))).hasSeconds(60);
    }

    @Test
    void absurdTimesAreBounded() {
        assertThat(after(VALUE.renewAfter(Duration.ofDays(-1)).expiresAt(Instant.MIN))).hasSeconds(1);
        assertThat(after(VALUE.renewAfter(ChronoUnit.FOREVER.getDuration()).expiresAt(Instant.MAX))).hasDays(365);
    }

    @Test
    void pausesAfterFailuresGrow() {
        assertThat(Stream.of(1, 2, 5, 100_000).map(
                failures -> RenewalTimes.after(SecretAnswer.unavailable("away"), failures, Instant.EPOCH).toSeconds()))
                .containsExactly(1L, 2L, 16L, 30L);
    }
}
