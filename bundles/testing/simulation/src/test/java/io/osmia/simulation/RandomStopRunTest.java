package io.osmia.simulation;

import org.junit.jupiter.api.Test;

class RandomStopRunTest {

    @Test
    void noPlannedStopLeavesMoreSlotsUnreadyThanTheServiceAllows() {
        Seeds.check(50, RandomStopRun::new);
    }

    /** Each review of the waiting update changed its message, which caused the next review. */
    @Test
    void anUpdateThatWaitsBesideARejectedTaskComesToRest() {
        new RandomStopRun(16_694).check();
    }
}
