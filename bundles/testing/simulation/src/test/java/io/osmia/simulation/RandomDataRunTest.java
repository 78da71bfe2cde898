package io.osmia.simulation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RandomDataRunTest {

    @Test
    void slotsStayWithTheirDataAndAllServicesConverge() {
        Seeds.check(20, RandomDataRun::new);
    }

    /** A disposable task creates the deleted folder of another service anew. */
    @ParameterizedTest
    @ValueSource(longs = 259)
    void whatOnceFailedDoesNotFailAgain(long seed) {
        new RandomDataRun(seed).check();
    }
}
