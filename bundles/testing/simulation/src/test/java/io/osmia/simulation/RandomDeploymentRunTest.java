package io.osmia.simulation;

import org.junit.jupiter.api.Test;

class RandomDeploymentRunTest {

    @Test
    void eachDeploymentGetsTheVerdictThatItsSpecsDeserve() {
        Seeds.check(10, RandomDeploymentRun::new);
    }
}
