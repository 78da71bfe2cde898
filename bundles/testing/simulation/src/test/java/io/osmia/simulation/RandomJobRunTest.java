package io.osmia.simulation;

import org.junit.jupiter.api.Test;

class RandomJobRunTest {

    @Test
    void whateverHappensEachJobComesToItsEnd() {
        Seeds.check(40, RandomJobRun::new);
    }
}
