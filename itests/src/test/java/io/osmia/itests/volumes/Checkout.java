package io.osmia.itests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateEngine;
import io.osmia.itests.harness.CommandInJvm;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Prepared;
import io.osmia.itests.network.Hosts;
import io.osmia.stack.Stack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The folder of a project on one machine, with a user's shell. The first node's state and Docker's settings are in {@code dir}. */
record Checkout(Hosts hosts, int host, PrivateEngine engine, Path dir, Path folder) {

    void write(String name, String content) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), content);
    }

    private Map<String, String> environment() {
        return Map.of(
                "PATH",
                Distribution.HOME + "/bin:" + System.getenv("PATH") + ":" + Prepared.compose().getParent(),
                "DOCKER_HOST", "unix://" + engine.socket(),
                "DOCKER_CONFIG", dir + "/docker",
                "DOCKER_BUILDKIT", "0",
                "COMPOSE_FILE", folder + "/compose.yaml",
                "SWARM_SOCKET", dir + "/n1/osmia.sock");
    }

    /** Runs {@code osmia stack} in this JVM, which saves a start. */
    String stack(String line) {
        Distribution.Result result =
                CommandInJvm.run(environment(), Stack.words("stack " + line).toArray(String[]::new));
        assertThat(result.code()).as("%s: %s%s", line, result.out(), result.err()).isZero();
        return result.out() + result.err();
    }

    /** Returns the output of a script that has to succeed. */
    String sh(String script) throws IOException, InterruptedException {
        Path output = dir.resolve("output-" + host);
        ProcessBuilder shell = new ProcessBuilder(
                Stream.concat(hosts.node(host).stream(), Stream.of("sh", "-ec", "cd " + folder + "; " + script))
                        .toList())
                .redirectErrorStream(true).redirectOutput(output.toFile());
        shell.environment().putAll(environment());
        Process process = shell.start();
        try {
            process.getOutputStream().close();
            boolean succeeded = process.waitFor(8, TimeUnit.MINUTES) && process.exitValue() == 0;
            assertThat(succeeded).as("%s: %s", script, Files.readString(output)).isTrue();
            return Files.readString(output).strip();
        } finally {
            process.destroyForcibly();
        }
    }
}
