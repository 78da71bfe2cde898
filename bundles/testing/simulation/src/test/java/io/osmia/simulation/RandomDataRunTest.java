package io.osmia.simulation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RandomDataRunTest {

    @Test
    void slotsStayWithTheirDataAndAllServicesConverge() {
        Seeds.check(20, RandomDataRun::new);
    }

    @ParameterizedTest
    @ValueSource(longs = {
        53000179, // a slot has a written volume on one node, and an unused one on another
        54001659, // a release to any node, while the running task has a further volume
        54002684, // a job is the only writer that a waiting reader has
        54003155, // the node holds an update back for a lost volume that the running task does not mount
    })
    void whatOnceFailedDoesNotFailAgain(long seed) {
        new RandomDataRun(seed).check();
    }

    @ParameterizedTest
    @ValueSource(longs = {
        35001110, // a slot uses a copy of one volume, and only misses a copy of the other
        37000613, // one of two writers that are deployed again finds a further copy
        38009728, // a return to the copy of one volume would leave another that is shared
        39003933, // a disposable task has to be scaled away for the advised restore
        41001863, // a reader still waits for a lost folder after its writers have begun anew
    })
    void whatOnceFailedWithFixedMountsDoesNotFailAgain(long seed) {
        new RandomDataRun(seed, RandomDataRun.Steps.DISCARDS).check();
    }

    @ParameterizedTest
    @ValueSource(longs = {
        259, // a disposable task creates the deleted folder of another service anew
        30000083, // the node of a task goes down while its slot waits for the choice of a copy
        31000792, // the data begin to count during a start-first update
        32000695, // a reader finds the files of a restore that broke off
        33000909, // the data begin to count during a rebalance
    })
    void whatOnceFailedWithoutDiscardsDoesNotFailAgain(long seed) {
        new RandomDataRun(seed, RandomDataRun.Steps.BASIC).check();
    }
}
