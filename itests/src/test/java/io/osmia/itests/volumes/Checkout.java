package io.osmia.itests.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.osmia.engines.PrivateEngine;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.network.Hosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The folder of a project on one machine, with a user's shell. The cluster's certificate and Docker's settings are in {@code dir}. */
record Checkout(Hosts hosts, int host, PrivateEngine engine, Path dir, Path folder) {

    void write(String name, String content) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), content);
    }

    /** Returns the output of a script that has to succeed. */
    String sh(String script) throws IOException, InterruptedException {
        Path output = dir.resolve("output-" + host);
        ProcessBuilder shell = new ProcessBuilder(
                Stream.concat(hosts.node(host).stream(), Stream.of("sh", "-ec", "cd " + folder + "; " + script)).toList())
                .redirectErrorStream(true).redirectOutput(output.toFile());
        shell.environment().putAll(Map.of(
                "PATH", Path.of(Distribution.launcher()).getParent() + ":" + System.getenv("PATH") + ":"
                        + System.getProperty("osmia.programs"),
                "DOCKER_HOST", "unix://" + engine.socket(),
                "DOCKER_CONFIG", dir.resolve("docker").toString(),
                "DOCKER_BUILDKIT", "0",
                "OSMIA_HOST", hosts.address(1) + ":4242",
                "OSMIA_CERTIFICATES", dir.resolve("me").toString()));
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
