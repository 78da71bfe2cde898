package io.osmia.simulation;

import org.junit.jupiter.api.Test;

class RandomAvailabilityRunTest {

    @Test
    void theRulesHoldAndAllServicesConverge() {
        Seeds.check(25, RandomAvailabilityRun::new);
    }
}
