package io.osmia.simulation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RandomRunTest {

    @Test
    void whateverHappensTheClusterComesToWhatWasAskedFor() {
        Seeds.check(70, RandomRun::new);
    }

    /** Histories that broke a rule of updates: with a paused node, a change of leader, and slots that stood still. */
    @ParameterizedTest
    @ValueSource(longs = {4_687, 21_144, 28_955, 39_929})
    void whatOnceFailedDoesNotFailAgain(long seed) {
        new RandomRun(seed).check();
    }
}
