package io.osmia.simulation;

import org.junit.jupiter.api.Test;

class RandomProblemRunTest {

    @Test
    void theListOfProblemsMatchesTheMachines() {
        Seeds.check(25, RandomProblemRun::new);
    }

    @Test
    void aNewSpecEndsNoProblemOfATaskThatWaitsForItsEngine() {
        new RandomProblemRun(4_006_649).check();
    }
}
