package io.osmia.simulation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RandomProblemRunTest {

    @Test
    void theListOfProblemsMatchesTheMachines() {
        Seeds.check(25, RandomProblemRun::new);
    }

    /** In this order: a new spec beside a stopped engine, a drain of a frozen one, and a history that is full of tasks on lost nodes. */
    @ParameterizedTest
    @ValueSource(longs = {4_006_649, 4_306_681, 4_309_025})
    void noOtherEventHidesAProblem(long seed) {
        new RandomProblemRun(seed).check();
    }
}
