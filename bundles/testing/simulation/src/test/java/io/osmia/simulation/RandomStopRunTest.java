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
     * that stopped a task which a drain was moving.
     */
    @ParameterizedTest
    @ValueSource(longs = {16_694, 18_666, 20_601_338})
    void whatOnceFailedDoesNotFailAgain(long seed) {
        new RandomStopRun(seed).check();
    }
}
