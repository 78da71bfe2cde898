package io.osmia.itests.problems;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.Release;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Gives commands to a manager. Their words are separated by spaces. */
public record Operator(Node manager, Function<String[], Distribution.Result> command) {

    public Operator(Node manager) {
        this(manager, manager::cli);
    }

    /** With the command of a release. That of this build only serves managers of the last one. */
    public static Operator of(Release release, Node manager) {
        return new Operator(manager, words -> {
            try {
                return Distribution.run(Map.of(), Stream.concat(
                        Stream.of(release.launcher().toString(), "--socket", manager.socket().toString()),
                        Stream.of(words)).toList());
            } catch (IOException | InterruptedException e) {
                throw new AssertionError(e);
            }
        });
    }

    /** @param more further words, which may contain spaces */
    public Distribution.Result tries(String line, String... more) {
        return command.apply(Stream.concat(Stream.of(line.split(" ")), Stream.of(more)).toArray(String[]::new));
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
