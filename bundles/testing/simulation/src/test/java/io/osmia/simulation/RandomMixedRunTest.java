package io.osmia.simulation;

import org.junit.jupiter.api.Test;

class RandomMixedRunTest {

    @Test
    void allFeaturesOfOneServiceWorkTogether() {
        Seeds.check(50, RandomMixedRun::new);
    }
}
