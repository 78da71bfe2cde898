package io.osmia.simulation;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Runs of jobs that differ in everything; with the same settings as {@link RandomRunTest}. */
class RandomJobRunTest {

    private static final long FIRST = 1;

    @Test
    void whateverHappensEachJobComesToItsEnd() {
        Long one = Long.getLong("osmia.seed");
        if (one != null) {
            RandomJobRun.of(one);
            return;
        }
        LongStream.range(FIRST, FIRST + Long.getLong("osmia.seeds", 60)).parallel().forEach(RandomJobRun::of);
    }
}
