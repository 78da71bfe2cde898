package io.osmia.shell.internal.stack;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The user's {@code docker} command, or else {@code podman}. */
record UserEngine(Map<String, String> environment) {

    /** Returns the standard output. */
    String run(String... words) throws IOException {
        return output(command(words).start());
    }

    /** The same, with further arguments. */
    String run(List<String> words, List<String> more) throws IOException {
        return run(Stream.concat(words.stream(), more.stream()).toArray(String[]::new));
    }

    /** The same, for an engine that may not answer. */
    String run(Duration bound, String... words) throws IOException {
        Process process = command(words).start();
        var _ = process.onExit().orTimeout(bound.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(_ -> process.destroyForcibly());
        return output(process);
    }

    private static String output(Process process) throws IOException {
        try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8);
                BufferedReader err = process.errorReader(StandardCharsets.UTF_8)) {
            String output = out.readAllAsString();
            String errors = err.readAllAsString();
            if (process.onExit().join().exitValue() != 0) {
                throw new IOException(errors.strip());
            }
            return output;
        }
    }

    ProcessBuilder command(String... words) throws IOException {
        Path program = Stream.of("docker", "podman")
                .flatMap(name -> Stream.of(environment.getOrDefault("PATH", "").split(":"))
                        .map(folder -> Path.of(folder, name)))
                .filter(file -> file.isAbsolute() && Files.isRegularFile(file) && Files.isExecutable(file)).findFirst()
                .orElseThrow(() -> new IOException("neither docker nor podman is on the PATH"));
        ProcessBuilder command =
                new ProcessBuilder(Stream.concat(Stream.of(program.toString()), Stream.of(words)).toList());
        command.environment().clear();
        command.environment().put("BUILDAH_FORMAT", "docker"); // Podman's own format drops HEALTHCHECK
        command.environment().putAll(environment);
        return command;
    }
}
