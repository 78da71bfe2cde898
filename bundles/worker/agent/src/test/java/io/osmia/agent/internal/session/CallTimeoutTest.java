package io.osmia.agent.internal.session;

import static org.assertj.core.api.Assertions.assertThat;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Rule 6.11.5. */
class CallTimeoutTest {

    private static final Duration PERIOD = Duration.ofSeconds(5);

    private final CallTimeout timeout = new CallTimeout();

    @Test
    void timeoutsDoubleItUpToALimitAndAQuickAnswerResetsIt() {
        timeout.expired();
        assertThat(timeout.ofHeartbeat()).hasSeconds(10);
        timeout.expired();
        timeout.expired();
        assertThat(timeout.ofOtherCalls()).hasSeconds(20);

        timeout.answered(Duration.ofMillis(3), PERIOD);
        assertThat(timeout.ofHeartbeat()).hasMillis(2_500);
        assertThat(timeout.ofOtherCalls()).hasSeconds(5);
    }

    @Test
    void aSlowAnswerLengthensItBeforeAnyCallFails() {
        timeout.answered(Duration.ofSeconds(1), PERIOD);
        assertThat(timeout.ofHeartbeat()).hasSeconds(8);
    }
}
