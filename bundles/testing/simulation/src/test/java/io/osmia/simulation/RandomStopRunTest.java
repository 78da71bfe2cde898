package io.osmia.simulation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RandomStopRunTest {

    @Test
    void noPlannedStopLeavesMoreSlotsUnreadyThanTheServiceAllows() {
        Seeds.check(50, RandomStopRun::new);
    }

    /**
     * In this order: a waiting update that changed its message without end; a task and its successor that were both restarted; an update
     * that stopped a task which a drain was moving; a drain that took a task while a backup had paused it.
     */
    @ParameterizedTest
    @ValueSource(longs = {16_694, 18_666, 20_601_338, 1_922_585_579})
    void whatOnceFailedDoesNotFailAgain(long seed) {
        new RandomStopRun(seed).check();
    }
}
