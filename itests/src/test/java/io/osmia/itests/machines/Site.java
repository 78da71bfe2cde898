package io.osmia.itests.machines;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Distribution;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;

/** Namespaces with the machines' network, their disks and their clients. Everything in them ends with this process at the latest. */
final class Site implements AutoCloseable {

    interface Action {
        void run() throws Exception;
    }

    private static final Duration POLL = Duration.ofSeconds(3);

    static final Path SCRIPTS = Path.of("src/test/resources/machines").toAbsolutePath();

    /** Processes that wait for a frozen disk cannot be killed, so the disks are thawed at the end. */
    private static final String KEEPER = """
            sh "$0/site" "$@" >&2
            echo up
            cat
            for name in n?; do sh "$0/disk" thaw $name 2>/dev/null || true; done
            """;

    final Path dir;

    /** The parent of the machines' control groups. */
    final Path cgroup;
    final MemoryGroups memory;

    private final Process keeper;

    Site(Path dir) throws IOException, InterruptedException {
        this.dir = dir;
        String cgroups = run(List.of(), "findmnt -fn -t cgroup2 -o TARGET");
        cgroup = Files.createDirectory(Path.of(cgroups, "osmia-machines-" + ProcessHandle.current().pid()));
        memory = MemoryGroups.create(cgroup);
        keeper = new ProcessBuilder("unshare", "--mount", "--net", "--pid", "--kill-child", "--mount-proc",
                "tini-static", "--",
                "sh", "-ec", KEEPER, SCRIPTS.toString(), cgroups, memory.parent().toString())
                .directory(dir.toFile()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        assertThat(keeper.inputReader().readLine()).isEqualTo("up");
    }

    private List<String> enter() {
        return List.of("nsenter", "--mount", "--net", "--pid", "--wd", "--target",
                Long.toString(keeper.children().findFirst().orElseThrow().pid()));
    }

    String sh(String script) throws IOException, InterruptedException {
        return run(enter(), script);
    }

    /** Runs a script in the background, and appends its output to a file. */
    Process start(String log, String script) throws IOException {
        return new ProcessBuilder(shell(enter(), script)).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(dir.resolve(log).toFile())).start();
    }

    /** Copies the journals of the machines and all other logs into a folder. */
    void saveLogs(Path folder) throws IOException, InterruptedException {
        sh("for n in n?; do journalctl -D $n/root/var/log/journal -o short-precise >$n-journal.log || true; done; cp *.log "
                + folder);
    }

    /** The complete lines of a file. */
    List<String> lines(String log) throws IOException {
        String text = Files.readString(dir.resolve(log), StandardCharsets.ISO_8859_1);
        return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
    }

    /** Runs a script that has to succeed, and returns its output. */
    static String run(List<String> prefix, String script) throws IOException, InterruptedException {
        Distribution.Result result = Distribution.run(Map.of(), shell(prefix, script));
        assertThat(result.code()).as("%s%n%s%s", script, result.out(), result.err()).isZero();
        return result.out().strip();
    }

    private static List<String> shell(List<String> prefix, String script) {
        return Stream.concat(prefix.stream(), Stream.of("sh", "-ec", script)).toList();
    }

    static void await(String what, ThrowingRunnable assertion) {
        await(what, Duration.ofMinutes(5), assertion);
    }

    static void await(String what, Duration limit, ThrowingRunnable assertion) {
        Awaitility.await(what).atMost(limit).pollDelay(Duration.ZERO).pollInterval(POLL).untilAsserted(assertion);
    }

    /** Repeats an assertion for that long; it has to pass each time. */
    static void throughout(Duration time, Action assertion) {
        long end = System.nanoTime() + time.toNanos();
        Awaitility.await().atMost(time.plusMinutes(5)).pollDelay(Duration.ZERO).pollInterval(POLL).until(() -> {
            assertion.run();
            return System.nanoTime() - end > 0;
        });
    }

    /** Also writes to a file, since Failsafe holds the output back. */
    static void progress(String text) {
        String line = "%tT %s%n".formatted(System.currentTimeMillis(), text);
        System.out.print(line);
        try {
            Files.writeString(Path.of("target/machines/progress.log"), line, StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        keeper.getOutputStream().close();
        await("the end of all processes", () -> run(List.of(), "find " + cgroup + " -depth -type d -delete"));
        if (memory.legacy()) {
            await("the end of the memory groups",
                    () -> run(List.of(), "find " + memory.parent() + " -depth -type d -delete"));
        }
    }
}
