package io.osmia.simulation;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Random histories of canary and blue-green updates, with the same settings as {@link RandomRunTest}. */
class RandomStagingRunTest {

    private static final long FIRST = 1;

    @Test
    void theRulesHoldAndAllServicesConverge() {
        Long one = Long.getLong("osmia.seed");
        if (one != null) {
            RandomStagingRun.of(one);
            return;
        }
        LongStream.range(FIRST, FIRST + Long.getLong("osmia.seeds", 25)).parallel().forEach(RandomStagingRun::of);
    }
}
