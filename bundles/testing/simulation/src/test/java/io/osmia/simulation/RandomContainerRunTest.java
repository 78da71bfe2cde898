package io.osmia.simulation;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Runs of containers without a service; with the same settings as {@link RandomRunTest}. */
class RandomContainerRunTest {

    private static final long FIRST = 1;

    @Test
    void whateverHappensTheStoreEndsWithTheContainersOfTheEngines() {
        Long one = Long.getLong("osmia.seed");
        if (one != null) {
            RandomContainerRun.of(one);
            return;
        }
        LongStream.range(FIRST, FIRST + Long.getLong("osmia.seeds", 30)).parallel().forEach(RandomContainerRun::of);
    }
}
