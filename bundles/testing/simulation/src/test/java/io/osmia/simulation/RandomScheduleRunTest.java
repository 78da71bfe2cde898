package io.osmia.simulation;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Random histories of periodic jobs, with the same settings as {@link RandomRunTest}. */
class RandomScheduleRunTest {

    private static final long FIRST = 1;

    @Test
    void noDueTimeIsRunTwiceOrLost() {
        Long one = Long.getLong("osmia.seed");
        if (one != null) {
            RandomScheduleRun.of(one);
            return;
        }
        LongStream.range(FIRST, FIRST + Long.getLong("osmia.seeds", 25)).parallel().forEach(RandomScheduleRun::of);
    }
}
