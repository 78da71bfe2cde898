package io.osmia.simulation;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs that differ in everything. {@code -Dosmia.seeds=100000} tries more of them, {@code -Dosmia.seed=N} plays one again.
 */
class RandomRunTest {

    private static final long FIRST = 1;

    @Test
    void whateverHappensTheClusterComesToWhatWasAskedFor() {
        Long one = Long.getLong("osmia.seed");
        if (one != null) {
            RandomRun.of(one);
            return;
        }
        LongStream.range(FIRST, FIRST + Long.getLong("osmia.seeds", 100)).parallel().forEach(RandomRun::of);
    }

    /** Histories that broke a rule of updates: with a paused node, a change of leader, and slots that stood still. */
    @ParameterizedTest
    @ValueSource(longs = {4_687, 21_144, 28_955, 39_929})
    void whatOnceFailedDoesNotFailAgain(long seed) {
        RandomRun.of(seed);
    }
}
