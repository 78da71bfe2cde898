package io.osmia.simulation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RandomQuotaRunTest {

    @Test
    void aTeamStaysWithinItsQuota() {
        Seeds.check(20, RandomQuotaRun::new);
    }

    /** Three seeds with an old set that is larger than the new one, three with a paused rollback, and one whose label changes during a standby. */
    @ParameterizedTest
    @ValueSource(longs = {37, 779, 267, 412, 509119556, 1500913781, 4100000214L})
    void whatOnceFailedDoesNotFailAgain(long seed) {
        new RandomQuotaRun(seed).check();
    }
}
