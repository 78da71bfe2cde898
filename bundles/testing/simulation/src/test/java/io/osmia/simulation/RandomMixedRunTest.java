package io.osmia.simulation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RandomMixedRunTest {

    @Test
    void allFeaturesOfOneServiceWorkTogether() {
        Seeds.check(50, RandomMixedRun::new);
    }

    /** Autoscaling below the minimum (220, 324), a failure without a trace (1937), a rollback without a target (4559). */
    @ParameterizedTest
    @ValueSource(longs = {220, 324, 1_937, 4_559})
    void whatOnceFailedDoesNotFailAgain(long seed) {
        new RandomMixedRun(seed).check();
    }
}
