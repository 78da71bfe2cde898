package io.osmia.itests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Prepared;
import io.osmia.shell.Shell;
import io.osmia.shell.process.Surroundings;
import io.osmia.stack.Stack;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A shell in the folder of a Compose project, on one of the machines, with its engine and the manager's socket.
 *
 * @param home the installation that has the command {@code osmia}
 */
record ProjectShell(VolumeHosts hosts, int host, Path folder, Path home) {

    ProjectShell(VolumeHosts hosts, int host, Path folder) {
        this(hosts, host, folder, Distribution.HOME);
    }

    ProcessBuilder command(String script) {
        List<String> words = new ArrayList<>(hosts.cluster().hosts().node(host));
        words.addAll(List.of("sh", "-ec", "cd " + folder + "; " + script));
        ProcessBuilder shell = new ProcessBuilder(words).redirectErrorStream(true).redirectInput(new File("/dev/null"));
        shell.environment().putAll(environment());
        return shell;
    }

    private Map<String, String> environment() {
        return Map.of(
                "PATH",
                home + "/bin:" + System.getenv("PATH") + ":" + Prepared.compose().getParent(),
                "DOCKER_HOST", "unix://" + hosts.engine(host).socket(),
                "DOCKER_CONFIG", folder.resolveSibling("docker").toString(),
                "DOCKER_BUILDKIT", "0",
                "SWARM_SOCKET", hosts.cluster().manager().socket().toString());
    }

    String stack(String line) {
        return stack(0, "", line);
    }

    /**
     * Runs {@code osmia stack} in this JVM, which saves a start. Returns standard output, and then standard error.
     *
     * @param line may begin with variables
     */
    String stack(int exitCode, String input, String line) {
        Map<String, String> variables = new HashMap<>(environment());
        variables.put("COMPOSE_FILE", folder + "/compose.yaml");
        List<String> words = new ArrayList<>(Stack.words(line.replace("./", folder + "/")));
        while (words.getFirst().contains("=")) {
            String[] variable = words.removeFirst().split("=");
            variables.put(variable[0], variable[1]);
        }
        words.addFirst("stack");
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int code = new Shell(Surroundings.inNode(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                new PrintStream(out, true, StandardCharsets.UTF_8), new PrintStream(err, true, StandardCharsets.UTF_8),
                variables, hosts.cluster().manager().channel())).run(words.toArray(String[]::new));
        String output = (out.toString(StandardCharsets.UTF_8) + err.toString(StandardCharsets.UTF_8)).strip();
        System.err.printf("$ osmia stack %s%n%.4000s%n", line, output);
        assertThat(code).as("%s: %s", line, output).isEqualTo(exitCode);
        return output;
    }

    /** Returns both outputs. */
    String sh(String script) throws IOException, InterruptedException {
        return sh(0, script);
    }

    String sh(int exitCode, String script) throws IOException, InterruptedException {
        Path file = folder.resolveSibling("output");
        Process process = command(script).redirectOutput(file.toFile()).start();
        try {
            int code = process.waitFor(4, TimeUnit.MINUTES) ? process.exitValue() : -1;
            String output = Files.readString(file).strip();
            System.err.println("$ " + script + "\n" + output);
            assertThat(code).as("%s: %s", script, output).isEqualTo(exitCode);
            return output;
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    /** Sends the command SIGKILL or SIGTERM as soon as it has printed the line, and waits for its end. */
    void endAfter(String line, boolean killed, String command) throws IOException, InterruptedException {
        Process process = command("echo $$; exec " + command).start();
        try (BufferedReader output = process.inputReader()) {
            ProcessHandle program = ProcessHandle.of(Long.parseLong(output.readLine())).orElseThrow();
            assertThat(output.lines().peek(System.err::println).anyMatch(line::equals)).as("it prints %s", line)
                    .isTrue();
            assertThat(killed ? program.destroyForcibly() : program.destroy()).isTrue();
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }
    }
}
