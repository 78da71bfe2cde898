package io.osmia.simulation;

import org.junit.jupiter.api.Test;

class RandomStagingRunTest {

    @Test
    void theRulesHoldAndAllServicesConverge() {
        Seeds.check(25, RandomStagingRun::new);
    }
}
