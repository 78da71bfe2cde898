package io.osmia.transport;

import static org.assertj.core.api.Assertions.assertThat;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackoffTest {

    @Test
    void pausesGrowUpToTheGreatest() {
        Backoff backoff =
                new Backoff(Duration.ofSeconds(5), Duration.ofSeconds(5), Duration.ofHours(1), new SplittableRandom(7));

        assertThat(Stream.of(0, 1, 2, 3, 4, 20, 200).map(backoff::bound))
                .containsExactly(
                        Duration.ZERO,
                        Duration.ofSeconds(10),
                        Duration.ofSeconds(15),
                        Duration.ofSeconds(25),
                        Duration.ofSeconds(45),
                        Duration.ofHours(1),
                        Duration.ofHours(1));
        assertThat(Stream.generate(() -> backoff.after(1)).limit(1000))
                .allSatisfy(pause -> assertThat(pause).isLessThan(Duration.ofSeconds(10)))
                .anySatisfy(pause -> assertThat(pause).isLessThan(Duration.ofSeconds(1)))
                .anySatisfy(pause -> assertThat(pause).isGreaterThan(Duration.ofSeconds(9)));
    }

    @Test
    void theBoundMayBeginBelowTheFactor() {
        Backoff backoff = new Backoff(
                Duration.ofMillis(-100), Duration.ofMillis(200), Duration.ofSeconds(8), new SplittableRandom(3));

        assertThat(Stream.of(1, 2, 3, 4, 5, 6, 7, 8).map(failures -> backoff.bound(failures).toMillis()))
                .containsExactly(100L, 300L, 700L, 1500L, 3100L, 6300L, 8000L, 8000L);
    }

    @Test
    void aPauseDoublesUpToTheLongest() {
        Duration first = Duration.ofMillis(200);
        Duration most = Duration.ofMinutes(10);
        assertThat(Backoff.doubling(first, 1, most)).isEqualTo(first);
        assertThat(Backoff.doubling(first, 3, most)).isEqualTo(first.multipliedBy(4));
        assertThat(Backoff.doubling(first, 100, most)).isEqualTo(most);
        assertThat(Backoff.doubling(first, 0, most)).isEqualTo(first);
        assertThat(Backoff.next(first, most)).isEqualTo(first.multipliedBy(2));
        assertThat(Backoff.next(Duration.ofMinutes(6), most)).isEqualTo(most);
    }
}
