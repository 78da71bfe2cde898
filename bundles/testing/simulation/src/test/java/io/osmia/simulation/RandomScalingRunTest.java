package io.osmia.simulation;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Random histories of autoscaling, with the same settings as {@link RandomRunTest}. */
class RandomScalingRunTest {

    private static final long FIRST = 1;

    @Test
    void replicasFollowTheLoadWithinTheirBounds() {
        Long one = Long.getLong("osmia.seed");
        if (one != null) {
            RandomScalingRun.of(one);
            return;
        }
        LongStream.range(FIRST, FIRST + Long.getLong("osmia.seeds", 20)).parallel().forEach(RandomScalingRun::of);
    }
}
