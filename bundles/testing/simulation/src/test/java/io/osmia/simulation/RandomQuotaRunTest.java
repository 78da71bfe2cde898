package io.osmia.simulation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RandomQuotaRunTest {

    @Test
    void aTeamStaysWithinItsQuota() {
        Seeds.check(20, RandomQuotaRun::new);
    }

    /** Three seeds with an old set that is larger than the new one, and three with a paused rollback. */
    @ParameterizedTest
    @ValueSource(longs = {37, 779, 267, 412, 509119556, 1500913781})
    void whatOnceFailedDoesNotFailAgain(long seed) {
        new RandomQuotaRun(seed).check();
    }
}
