package io.osmia.simulation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RandomDataRunTest {

    @Test
    void slotsStayWithTheirDataAndAllServicesConverge() {
        Seeds.check(20, RandomDataRun::new);
    }

    /** A workload dies during the update of a sharing service; the leader changes while surplus tasks are on lost nodes. */
    @ParameterizedTest
    @ValueSource(longs = {7000014, 7000052})
    void whatOnceFailedDoesNotFailAgain(long seed) {
        new RandomDataRun(seed).check();
    }
}
