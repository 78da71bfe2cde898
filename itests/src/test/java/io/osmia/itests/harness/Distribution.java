package io.osmia.itests.harness;

import static java.nio.charset.StandardCharsets.UTF_8;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The assembled distribution under test, and its command line. */
public final class Distribution {

    public static final Path HOME =
            Path.of(System.getProperty("osmia.home", "../distribution/target/osmia")).toAbsolutePath().normalize();

    private static final Duration BOUND = Duration.ofMinutes(6);
    private static final int SHOWN = 10_000;

    private Distribution() {}

    /** The result of a command. */
    public record Result(int code, String out, String err) {

        public List<String> lines() {
            return out.lines().toList();
        }
    }

    public static String launcher() {
        return HOME.resolve("bin/osmia").toString();
    }

    /** Runs {@code osmia} with these arguments and waits for its end. */
    public static Result osmia(String... words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(launcher()));
        command.addAll(List.of(words));
        return run(Map.of(), command);
    }

    public static Result run(Map<String, String> env, List<String> command) throws IOException, InterruptedException {
        return run(env, command, BOUND);
    }

    public static Result run(Map<String, String> env, List<String> command, Duration bound)
            throws IOException, InterruptedException {
        Path out = Files.createTempFile("osmia-out-", ".txt");
        Path err = Files.createTempFile("osmia-err-", ".txt");
        try {
            ProcessBuilder builder = new ProcessBuilder(command)
                    .redirectInput(Path.of("/dev/null").toFile())
                    .redirectOutput(out.toFile())
                    .redirectError(err.toFile());
            builder.environment().putAll(env);
            Process process = builder.start();
            if (!process.waitFor(bound.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
                String printed =
                        new String(Files.readAllBytes(out), UTF_8) + new String(Files.readAllBytes(err), UTF_8);
                throw new AssertionError("no end within " + bound + " after this output:\n"
                        + printed.substring(Math.max(0, printed.length() - SHOWN)) + "\nof " + command);
            }
            return new Result(
                    process.exitValue(),
                    new String(Files.readAllBytes(out), UTF_8),
                    new String(Files.readAllBytes(err), UTF_8));
        } finally {
            Files.deleteIfExists(out);
            Files.deleteIfExists(err);
        }
    }

    /** The version of the distribution in this folder. */
    public static String version(Path home) throws IOException {
        return Files.readString(home.resolve("VERSION")).strip();
    }
}
