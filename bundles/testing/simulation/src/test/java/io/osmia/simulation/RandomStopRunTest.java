package io.osmia.simulation;

import org.junit.jupiter.api.Test;

class RandomStopRunTest {

    @Test
    void noPlannedStopLeavesMoreSlotsUnreadyThanTheServiceAllows() {
        Seeds.check(50, RandomStopRun::new);
    }
}
