package io.osmia.simulation;

import org.junit.jupiter.api.Test;

class RandomDeploymentRunTest {

    @Test
    void eachDeploymentGetsTheVerdictThatItsSpecsDeserve() {
        Seeds.check(10, RandomDeploymentRun::new);
    }

    @Test
    void aRollbackRestoresAServiceThatSupersededDeploymentsHaveRemovedAndCreatedTwice() {
        new RandomDeploymentRun(4100000509L).check();
    }
}
