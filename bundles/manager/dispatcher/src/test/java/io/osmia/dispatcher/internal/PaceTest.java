package io.osmia.dispatcher.internal;

import static org.assertj.core.api.Assertions.assertThat;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PaceTest {

    @ParameterizedTest
    @CsvSource({"32, 0", "100, 1", "5000, 50", "10000, 100", "50000, 100"})
    void theDelayGrowsWithTheFormerBatchUpToItsLimit(int size, int millis) {
        Pace pace = new Pace(Duration.ofMillis(100), 10_000);
        pace.went(size, Instant.EPOCH);
        assertThat(pace.next(1)).isEqualTo(Instant.ofEpochMilli(millis));
    }
}
