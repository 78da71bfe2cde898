package io.osmia.simulation;

import org.junit.jupiter.api.Test;

class RandomPriorityRunTest {

    @Test
    void tasksOnlyGiveWayWhenThatHelpsAHigherPriority() {
        Seeds.check(20, RandomPriorityRun::new);
    }
}
