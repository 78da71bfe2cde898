package io.osmia.itests.machines;

import static java.time.Instant.ofEpochSecond;
import static org.assertj.core.api.Assertions.assertThat;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutageTest {

    private static final String FINE = "Managers: 3 of 3 reachable, leader n2\n\nNothing needs attention.";

    private final Outage outage = new Outage(List.of("n2"));

    @Test
    void neitherTheSummaryNorAnotherNodeNorSomeSuccessesExplainFailures() {
        outage.failure(ofEpochSecond(0), FINE);
        outage.noFailure(ofEpochSecond(15));
        outage.failure(ofEpochSecond(20), "Needs attention:\n- node n21: The node is down.");
        outage.failure(ofEpochSecond(70), FINE);

        assertThat(outage.longestUnexplained()).hasSeconds(70);
    }

    @Test
    void theTimeBeginsAnewAfterTheRightNameAndAfterAQuietTime() {
        outage.failure(ofEpochSecond(0), FINE);
        outage.failure(ofEpochSecond(20), "Needs attention:\n- node n2: The node is down.");
        outage.failure(ofEpochSecond(30), FINE);
        outage.failure(ofEpochSecond(35), FINE);
        outage.noFailure(ofEpochSecond(60));
        outage.failure(ofEpochSecond(65), FINE);

        assertThat(outage.longestUnexplained()).hasSeconds(5);
    }
}
