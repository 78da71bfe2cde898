package io.osmia.simulation;

import org.junit.jupiter.api.Test;

class RandomPlanRunTest {

    @Test
    void aPlanEqualsWhatThenHappens() {
        Seeds.check(25, RandomPlanRun::new);
    }

    /** The limit for each node delays the second slot of a wave, which stops before the first one runs. */
    @Test
    void whatOnceFailedDoesNotFailAgain() {
        new RandomPlanRun(1500913728).check();
    }
}
