package io.osmia.simulation;

import org.junit.jupiter.api.Tag;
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

    /** Restores and moves beside lost machines, slots away from their data, and updates beside restarts, rebalances and dependencies. */
    @Tag("slow")
    @ParameterizedTest
    @ValueSource(longs = {3_000_146, 3_002_880, 3_008_125, 3_008_907, 3_009_279, 3_009_634, 3_000_324, 3_005_543,
        3_005_701, 3_009_168, 3_009_206, 3_009_442, 3_009_906, 4_101_721, 4_102_724, 4_101_207, 4_104_283, 4_105_175,
        4_109_913, 4_200_026, 4_203_446, 4_203_552, 4_206_188, 4_402_503, 4_407_153})
    void rareOrdersOfEventsKeepTheRules(long seed) {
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
