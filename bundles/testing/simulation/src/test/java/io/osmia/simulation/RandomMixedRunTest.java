package io.osmia.simulation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RandomMixedRunTest {

    @Test
    void allFeaturesOfOneServiceWorkTogether() {
        Seeds.check(50, RandomMixedRun::new);
    }

    /** In this order: both sets of a new slot on different nodes, and the policy stay for a slot that has left its data (three seeds). */
    @ParameterizedTest
    @ValueSource(longs = {98, 2_370, 2_408, 2_476})
    void localDataStayWhole(long seed) {
        new RandomMixedRun(seed).check();
    }

    /**
     * In this order: autoscaling below the minimum (two seeds), a failure without a trace, a rollback without a target, an update
     * that stopped both tasks of a slot (two seeds), labels that did not suit the kept spec, old tasks after a completed update (two),
     * an old set without its dependency, and a slot without restarts that outlived a running one.
     */
    @ParameterizedTest
    @ValueSource(longs = {220, 324, 1_937, 4_559, 1_001_366, 1_001_793, 1_002_719, 1_006_815, 1_007_149, 700_293,
        705_818})
    void whatOnceFailedDoesNotFailAgain(long seed) {
        new RandomMixedRun(seed).check();
    }
}
