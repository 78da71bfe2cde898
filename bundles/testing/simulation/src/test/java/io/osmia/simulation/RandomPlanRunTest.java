package io.osmia.simulation;

import org.junit.jupiter.api.Test;

class RandomPlanRunTest {

    @Test
    void aPlanEqualsWhatThenHappens() {
        Seeds.check(25, RandomPlanRun::new);
    }
}
