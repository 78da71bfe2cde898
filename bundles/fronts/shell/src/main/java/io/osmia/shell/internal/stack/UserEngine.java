package io.osmia.shell.internal.stack;

import io.osmia.api.program.Program;
import io.osmia.api.program.ProgramResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The user's {@code docker} command, or else {@code podman}. */
record UserEngine(Map<String, String> environment) {

    /** Returns the standard output. */
    String run(String... words) throws IOException {
        return run(Program.NO_TIME_LIMIT, words);
    }

    /** The same, with further arguments. */
    String run(List<String> words, List<String> more) throws IOException {
        return run(Stream.concat(words.stream(), more.stream()).toArray(String[]::new));
    }

    /** The same, for an engine that may not answer. */
    String run(Duration bound, String... words) throws IOException {
        ProgramResult result = command(words).limitOutput(Integer.MAX_VALUE).runUninterruptibly(bound);
        if (!result.succeeded()) {
            throw new IOException(result.errors().strip());
        }
        return result.output();
    }

    Program command(String... words) throws IOException {
        Path program = Stream.of("docker", "podman")
                .flatMap(name -> Stream.of(environment.getOrDefault("PATH", "").split(":"))
                        .map(folder -> Path.of(folder, name)))
                .filter(file -> file.isAbsolute() && Files.isRegularFile(file) && Files.isExecutable(file)).findFirst()
                .orElseThrow(() -> new IOException("neither docker nor podman is on the PATH"));
        return Program.of(Stream.concat(Stream.of(program.toString()), Stream.of(words)).toList()).clearEnvironment()
                .environment(Map.of("BUILDAH_FORMAT", "docker")) // Podman's own format drops HEALTHCHECK
                .environment(environment);
    }
}
