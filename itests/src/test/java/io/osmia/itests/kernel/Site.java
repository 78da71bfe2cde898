package io.osmia.itests.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.volumes.PostgresImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;

/** Namespaces with the link to the guest, and the manager {@code beside}. Everything in them ends with this process at the latest. */
final class Site implements AutoCloseable {

    static final Path SCRIPTS = Path.of("src/test/resources/kernel").toAbsolutePath();
    static final Path LOGS = Path.of("target", "kernel").toAbsolutePath();

    final Path dir;
    private final Process keeper;

    Site(Path dir) throws IOException {
        this.dir = dir;
        Files.createDirectories(LOGS);
        keeper = new ProcessBuilder("unshare", "--mount", "--net", "--uts", "--pid", "--kill-child", "--mount-proc",
                "tini-static", "--",
                "sh", "-ec", "sh \"$0/site\" >&2; echo up; cat", SCRIPTS.toString())
                .directory(dir.toFile()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        assertThat(keeper.inputReader().readLine()).isEqualTo("up");
    }

    void startManager() throws IOException, InterruptedException {
        start("manager.log", "exec '" + Distribution.launcher()
                + "' node --state-dir \"$PWD/manager\" --listen-remote-api 10.0.5.254:4242 --allow-host-processes");
        sh("sh '%s/media' '%s'".formatted(SCRIPTS, PostgresImage.files(dir)));
        await("the manager", () -> osmia("cluster join-token --quiet worker >token"));
        osmia("cluster update --wireguard=false"); // a case turns it on, after it has installed the programs
    }

    /** Runs a command at the manager. A shell reads the line. */
    String osmia(String line) throws IOException, InterruptedException {
        return sh("'" + Distribution.launcher() + "' --socket \"$PWD/manager/osmia.sock\" " + line);
    }

    /** Runs a script that has to succeed, and returns its output. */
    String sh(String script, String... arguments) throws IOException, InterruptedException {
        Distribution.Result result = Distribution.run(Map.of(), shell(script, arguments));
        assertThat(result.code()).as("%s %s%n%s%s", script, List.of(arguments), result.out(), result.err()).isZero();
        return result.out().strip();
    }

    /** Runs a script in the background, and appends its output to a file in {@link #LOGS}. */
    Process start(String log, String script) throws IOException {
        return new ProcessBuilder(shell(script)).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(LOGS.resolve(log).toFile())).start();
    }

    private List<String> shell(String script, String... arguments) {
        String init = Long.toString(keeper.children().findFirst().orElseThrow().pid());
        return Stream.concat(
                Stream.of("nsenter", "--mount", "--net", "--uts", "--pid", "--wd", "--target", init, "sh", "-ec",
                        script, "sh"),
                Stream.of(arguments)).toList();
    }

    static void await(String what, ThrowingRunnable assertion) {
        System.out.printf("%tT waiting for %s%n", System.currentTimeMillis(), what);
        Awaitility.await(what).atMost(Duration.ofSeconds(Long.getLong("osmia.kernel.patience", 300)))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(2)).untilAsserted(assertion);
    }

    @Override
    public void close() throws IOException {
        keeper.getOutputStream().close();
        await("the end of all processes", () -> assertThat(keeper.isAlive()).isFalse());
    }
}
