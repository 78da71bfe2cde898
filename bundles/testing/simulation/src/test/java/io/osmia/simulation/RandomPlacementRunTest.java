package io.osmia.simulation;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Runs of services that compete for nodes; with the same settings as {@link RandomRunTest}. */
class RandomPlacementRunTest {

    private static final long FIRST = 1;

    @Test
    void whateverHappensNoMachineRunsMoreThanItHasRoomFor() {
        Long one = Long.getLong("osmia.seed");
        if (one != null) {
            RandomPlacementRun.of(one);
            return;
        }
        LongStream.range(FIRST, FIRST + Long.getLong("osmia.seeds", 40)).parallel().forEach(RandomPlacementRun::of);
    }
}
