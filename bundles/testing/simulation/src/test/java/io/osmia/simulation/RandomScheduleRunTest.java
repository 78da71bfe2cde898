package io.osmia.simulation;

import org.junit.jupiter.api.Test;

class RandomScheduleRunTest {

    @Test
    void noDueTimeIsRunTwiceOrLost() {
        Seeds.check(25, RandomScheduleRun::new);
    }
}
