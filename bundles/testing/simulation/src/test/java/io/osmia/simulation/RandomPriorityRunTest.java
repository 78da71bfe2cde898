package io.osmia.simulation;

import org.junit.jupiter.api.Test;

class RandomPriorityRunTest {

    @Test
    void tasksOnlyGiveWayWhenThatHelpsAHigherPriority() {
        Seeds.check(20, RandomPriorityRun::new);
    }

    @Test
    void anUpdateGoesOnAfterItsNewTaskHasGivenWay() {
        new RandomPriorityRun(4600000980L).check();
    }
}
