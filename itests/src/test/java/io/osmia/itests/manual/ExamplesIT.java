package io.osmia.itests.manual;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.wire.swarmkit.ListServicesRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs the scripts in {@code examples/} of the distribution, at the same time on one node. */
@ExtendWith(NodeLogs.class)
class ExamplesIT {

    private static final Path EXAMPLES = Distribution.HOME.resolve("examples");

    /** Patterns that the standard output of each script has to contain. */
    private static final Map<String, List<String>> OUTPUT = Map.of(
            "rolling-update.sh", List.of("greeter.4.* hello from version 1", "greeter.4.* hello from version 2"),
            "rollback.sh", List.of("exit code 5", "FAILED .* state is broken", "RUNNING +RUNNING"),
            "stack.sh",
            List.of("(?s)demo_bystander created\\nservice demo_announcer updated\\nID",
                    "announcing the second version"),
            "job.sh", List.of("(?s)(parts\\S+ has finished.*){4}"),
            "periodic-job.sh", List.of("(?s)succeeded.*succeeded"),
            "placement.sh", List.of("but node.labels.example is \"\"", "picky.1 +RUNNING +RUNNING"));

    @Test
    void everyScriptIsListedAndTested() throws Exception {
        try (Stream<Path> files = Files.list(EXAMPLES)) {
            assertThat(files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".sh")))
                    .containsExactlyInAnyOrderElementsOf(OUTPUT.keySet());
        }
        assertThat(Page.read(EXAMPLES.resolve("README.md")).links()).containsAll(OUTPUT.keySet());
    }

    @Test
    void eachScriptShowsItsBehaviourAndRemovesItsServices(@TempDir(factory = OnDisk.class) Path dir) throws Exception {
        try (Node node = new Node(dir).start(); ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<?> run : OUTPUT.keySet().stream().map(name -> threads.submit(() -> run(node, name))).toList()) {
                run.get();
            }
            assertThat(node.control().listServices(ListServicesRequest.getDefaultInstance()).getServicesList())
                    .isEmpty();
        }
    }

    private static Distribution.Result run(Node node, String script) throws Exception {
        Distribution.Result result = Distribution.run(
                Map.of("SWARM_SOCKET", node.socket().toString(),
                        "PATH", Distribution.HOME.resolve("bin") + ":" + System.getenv("PATH")),
                List.of("sh", EXAMPLES.resolve(script).toString()));
        assertThat(result.code()).as(script + ": " + result.err()).isZero();
        OUTPUT.get(script).forEach(pattern -> assertThat(result.out()).as(script).containsPattern(pattern));
        return result;
    }
}
