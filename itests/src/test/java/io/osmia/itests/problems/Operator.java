package io.osmia.itests.problems;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import java.time.Duration;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Gives commands to a manager. Their words are separated by spaces. */
public record Operator(Node manager) {

    /** @param more further words, which may contain spaces */
    public Distribution.Result tries(String line, String... more) {
        return manager.cli(Stream.concat(Stream.of(line.split(" ")), Stream.of(more)).toArray(String[]::new));
    }

    public String runs(String line, String... more) {
        Distribution.Result result = tries(line, more);
        assertThat(result.code()).as("%s: %s", line, result).isZero();
        return result.out();
    }

    public void awaits(String line, String pattern) {
        Awaitility.await().atMost(Node.SOON).pollInterval(Duration.ofMillis(250))
                .untilAsserted(() -> assertThat(tries(line).out()).containsPattern(pattern));
    }
}
