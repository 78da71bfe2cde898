package io.osmia.simulation;

import org.junit.jupiter.api.Test;

class RandomRolloutRunTest {

    @Test
    void theRulesHoldAndAllServicesConverge() {
        Seeds.check(25, RandomRolloutRun::new);
    }
}
