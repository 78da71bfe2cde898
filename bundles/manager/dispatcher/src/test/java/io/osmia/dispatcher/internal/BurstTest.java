package io.osmia.dispatcher.internal;

import static org.assertj.core.api.Assertions.assertThat;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BurstTest {

    private final Burst burst = new Burst(Duration.ofMillis(100));

    /** The times at which the streams may send, with a commit at each step of one second. */
    private List<Integer> sends(int changes, int stepMillis) {
        return IntStream.iterate(0, at -> at < 1_000, at -> at + stepMillis).filter(at -> {
            burst.committed(changes, Instant.ofEpochMilli(at));
            return burst.admits(Instant.ofEpochMilli(at));
        }).boxed().toList();
    }

    @Test
    void smallCommitsAreNotDelayed() {
        assertThat(sends(199, 10)).hasSize(100);
        assertThat(burst.deadline(null)).isNull();
    }

    @Test
    void aLongSeriesIsSentTwiceASecondAndAtItsEnd() {
        assertThat(sends(200, 10)).endsWith(170, 180, 680);

        Instant end = Instant.ofEpochMilli(1_090);
        assertThat(burst.deadline(null)).isEqualTo(end);
        assertThat(burst.admits(end)).isTrue();
        burst.committed(200, end);
        assertThat(burst.admits(end)).isTrue();
    }
}
