package io.osmia.shell;

import org.junit.jupiter.api.BeforeEach;

/** The leader does not support rollouts, so the command changes the nodes one by one itself. */
class RolloutOfOlderLeaderTest extends RolloutSuite {

    @BeforeEach
    void doNotRollOut() {
        cli.nodePlugins.rollsOut = false;
    }
}
