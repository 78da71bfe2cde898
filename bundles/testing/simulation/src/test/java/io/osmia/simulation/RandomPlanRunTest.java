package io.osmia.simulation;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Random changes with their plans, with the same settings as {@link RandomRunTest}. */
class RandomPlanRunTest {

    private static final long FIRST = 1;

    @Test
    void aPlanEqualsWhatThenHappens() {
        Long one = Long.getLong("osmia.seed");
        if (one != null) {
            RandomPlanRun.of(one);
            return;
        }
        LongStream.range(FIRST, FIRST + Long.getLong("osmia.seeds", 25)).parallel().forEach(RandomPlanRun::of);
    }
}
