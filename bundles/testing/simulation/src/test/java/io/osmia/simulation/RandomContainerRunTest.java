package io.osmia.simulation;

import org.junit.jupiter.api.Test;

class RandomContainerRunTest {

    @Test
    void whateverHappensTheStoreEndsWithTheContainersOfTheEngines() {
        Seeds.check(30, RandomContainerRun::new);
    }
}
