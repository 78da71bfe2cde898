package io.osmia.simulation;

import org.junit.jupiter.api.Test;

class RandomScalingRunTest {

    @Test
    void replicasFollowTheLoadWithinTheirBounds() {
        Seeds.check(20, RandomScalingRun::new);
    }
}
