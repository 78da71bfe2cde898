package io.osmia.simulation;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Random histories of start order, kept tasks and drains, with the same settings as {@link RandomRunTest}. */
class RandomRolloutRunTest {

    private static final long FIRST = 1;

    @Test
    void theRulesHoldAndAllServicesConverge() {
        Long one = Long.getLong("osmia.seed");
        if (one != null) {
            RandomRolloutRun.of(one);
            return;
        }
        LongStream.range(FIRST, FIRST + Long.getLong("osmia.seeds", 25)).parallel().forEach(RandomRolloutRun::of);
    }
}
