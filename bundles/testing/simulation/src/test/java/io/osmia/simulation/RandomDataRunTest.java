package io.osmia.simulation;

import org.junit.jupiter.api.Test;

class RandomDataRunTest {

    @Test
    void slotsStayWithTheirDataAndAllServicesConverge() {
        Seeds.check(20, RandomDataRun::new);
    }

    @Test
    void thatAlsoHoldsWhileMountsAndPoliciesChangeOften() {
        Seeds.check(10, seed -> new RandomDataRun(seed, RandomDataRun.Steps.MANY_MOUNTS));
    }

    @Test
    void thatAlsoHoldsForMembersThatAreSavedMovedAndStoppedOneByOne() {
        Seeds.check(10, seed -> new RandomDataRun(seed, RandomDataRun.Steps.MEMBERS));
    }

    @Test
    void theFilesOfADisposableWriterDoNotEndTheWaitOfAReader() {
        new RandomDataRun(325).check();
    }

    @Test
    void aSlotThatHasNeverRunCanBeReleasedAfterAScaleToZero() {
        new RandomDataRun(1_922_585_546).check();
    }
}
