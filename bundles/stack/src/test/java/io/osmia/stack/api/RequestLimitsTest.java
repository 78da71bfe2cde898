package io.osmia.stack.api;

import com.google.protobuf.ByteString;
import com.sun.management.ThreadMXBean;
import io.osmia.stack.Stack;
import io.osmia.stack.StackOperation;
import io.osmia.wire.osmia.DeployStackRequest;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Small requests that would fill a manager's heap. */
class RequestLimitsTest {

    private static final long MOST_ALLOCATED = 1L << 30;
    /** Defines D with a million characters. */
    private static final String LARGE = "A=" + "x ".repeat(500) + "\nB=" + "$A".repeat(10) + "\nC=" + "$B".repeat(10)
            + "\nD=" + "$C".repeat(10) + "\n";

    private final DeployStackRequest.Builder request = DeployStackRequest.newBuilder();
    private final LongAdder leased = new LongAdder();
    private final List<String> warnings = new ArrayList<>();

    @Test
    void theVariablesOfAllIncludesShareOneLimit() {
        chainOfIncludes();
        IntStream.range(0, 90).forEach(i -> file(i + "/.env", LARGE + "OWN" + i + "=$D"));

        assertThatThrownBy(this::read).hasMessageContainingAll(".env, line", "expand to more than 8 MiB");
    }

    @Test
    void theVariablesOfAllEnvFilesShareOneLimit() {
        file("compose.yaml", "services:\n" + times(10, "  s#: {image: a, env_file: a.env}\n"));
        file("a.env", LARGE);

        assertThatThrownBy(this::read).hasMessageContaining("expand to more than 8 MiB");
    }

    @Test
    void unusedVariablesCountAsMemoryEvenWithoutAStackFile() {
        file(".env", LARGE);

        assertThatThrownBy(this::read).hasMessageContaining("there is no compose.yaml");
        assertThat(leased.sum()).isGreaterThan(1_000_000 * StackOperation.HEAP_BYTES);
    }

    @Test
    void theVariablesThatEachIncludeInheritsCount() {
        chainOfIncludes();
        file(".env", times(20_000, "V#=\n"));

        isRefusedEarly();
    }

    static Stream<Named<String>> products() {
        String name = "n".repeat(100_000);
        String mounts = "volumes: [" + times(500, "'v:/#',") + "]";
        return Stream.of(

                Named.of("ports and addresses",
                        service("ports: ['target=1-20000" + times(100, ",address=10.0.0.#") + "']")),
                Named.of("a folder and its paths", service("env_file: [" + times(6000, "~/#,") + "]")),
                Named.of("a volume and its mounts", service(mounts) + "volumes: {v: {labels: {a: " + name + "}}}"),
                Named.of("a bound volume and its mounts",
                        service(mounts) + "volumes: {v: {driver_opts: {o: bind, device: /" + name + "}}}"),
                Named.of("volumes_from",
                        service("volumes: ['/a:/" + name + "']") + times(500, "  s#: {image: a, volumes_from: [a]}\n")),
                Named.of("aliases and networks",
                        service("container_name: " + name + ", networks: [" + times(500, "n#,") + "]")
                                + "networks: {" + times(500, "n#: {},") + "}"));
    }

    @ParameterizedTest
    @MethodSource("products")
    void copiesCountWhileTheyAreMade(String content) {
        request.putVariables("HOME", "h".repeat(100_000));
        file("compose.yaml", content);

        isRefusedEarly();
    }

    @Test
    void aValueDoesNotCountAgainAsPartOfItsService() {
        request.putVariables("LARGE", "x".repeat(100_000));
        file("compose.yaml", service("command: $LARGE"));

        read();

        assertThat(leased.sum()).isLessThan(110_000 * StackOperation.HEAP_BYTES);
    }

    @Test
    void warningsAreLimited() {
        file("compose.yaml",
                service("hostname: '" + times(5000, "${V#}") + "', labels: {" + times(5000, "a#: $V,\n") + "}"));

        read();

        assertThat(warnings).hasSize(1001).endsWith("further warnings are left out");
    }

    private void isRefusedEarly() {
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        long before = threads.getCurrentThreadAllocatedBytes();
        assertThatThrownBy(this::read).hasMessageContaining("expand to more than 32 MiB");
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(MOST_ALLOCATED);
    }

    private void chainOfIncludes() {
        file("compose.yaml", "include: [0/a.yml]");
        IntStream.range(0, 90).forEach(i -> file(i + "/a.yml", "include: [../" + (i + 1) + "/a.yml]"));
        file("90/a.yml", service(""));
    }

    private static String service(String keys) {
        return "services:\n  a: {image: a, " + keys + "}\n";
    }

    /** Repeats the text, with a number for {@code #}. */
    private static String times(int count, String text) {
        return IntStream.range(0, count).mapToObj(i -> text.replace("#", Integer.toString(i)))
                .collect(Collectors.joining());
    }

    private void file(String path, String content) {
        request.putFiles(path, ByteString.copyFromUtf8(content));
    }

    private void read() {
        Stack.read("shop", new RequestFiles(request.build(), leased::add).input(), warnings::add);
    }
}
