package io.osmia.simulation;

import org.junit.jupiter.api.Test;

class RandomPlacementRunTest {

    @Test
    void whateverHappensNoMachineRunsMoreThanItHasRoomFor() {
        Seeds.check(40, RandomPlacementRun::new);
    }

    @Test
    void aReplacementWaitsForARejectedTaskWhoseReportsWereLost() {
        new RandomPlacementRun(3009401152L).check();
    }

    /** A prepared successor and its predecessor together reserve more memory than their node has. */
    @Test
    void anOvercommittedResourceKeepsOutNoTaskThatDoesNotReserveIt() {
        new RandomPlacementRun(4300000367L).check();
    }
}
