package io.osmia.simulation;

import org.junit.jupiter.api.Test;

class RandomAddressRunTest {

    @Test
    void noTwoWorkloadsHaveOneAddress() {
        Seeds.check(20, RandomAddressRun::new);
    }
}
