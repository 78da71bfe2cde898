package io.osmia.api.program;

import static io.osmia.api.program.Program.NO_TIME_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class ProgramTest {

    @TempDir
    Path dir;

    private Program sh(String script) {
        return Program.of("sh", "-c", script).directory(dir);
    }

    /** The lock is free when the shell and its child have ended. */
    private Program lockingWithChild() {
        return sh("exec 9>lock; flock 9; sleep 100 & : >ready; wait");
    }

    private void assertAllEnded() throws Exception {
        assertThat(sh("flock -w 30 lock true").run(NO_TIME_LIMIT).code()).isZero();
    }

    @Test
    void theResultHasTheCodeAndBothStreams() throws Exception {
        Program program =
                sh("cat; echo $A$HOME; echo no >&2; exit 3").clearEnvironment("PATH").environment(Map.of("A", "a"));
        assertThat(program.run(NO_TIME_LIMIT)).isEqualTo(new ProgramResult(3, "a\n", "no\n", false));
        assertThat(program.mergeErrors().input("in ").run(NO_TIME_LIMIT).output()).isEqualTo("in a\nno\n");
    }

    @Test
    void allStreamsMayExceedTheirPipes() throws Exception {
        ProgramResult result = sh("tee copy; cat copy >&2").input("x".repeat(1 << 20)).run(NO_TIME_LIMIT);
        assertThat(List.of(result.output().length(), result.errors().length())).containsOnly(1 << 20);
    }

    @Test
    void theTimeLimitKillsTheChildrenToo() throws Exception {
        AtomicLong nanos = new AtomicLong();
        ProgramResult result = lockingWithChild()
                .clock(() -> Files.exists(dir.resolve("ready")) ? nanos.incrementAndGet() : 0).run(Duration.ofNanos(1));
        assertThat(result).isEqualTo(new ProgramResult(137, "", "", true));
        assertAllEnded();
    }

    @Test
    void anInterruptKillsTheChildrenToo() throws Exception {
        Program program = lockingWithChild().clock(() -> {
            if (Files.exists(dir.resolve("ready"))) {
                Thread.currentThread().interrupt();
            }
            return 0;
        });
        assertThatThrownBy(() -> program.run(NO_TIME_LIMIT)).isInstanceOf(InterruptedException.class);
        assertAllEnded();
    }

    @Test
    void anUninterruptibleRunEndsAndKeepsTheInterrupt() throws Exception {
        Thread.currentThread().interrupt();
        ProgramResult result = sh("head -c 200000 /dev/zero").runUninterruptibly(NO_TIME_LIMIT);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(result.output().length()).isEqualTo(200_000);
    }

    @Test
    void aChildThatKeepsThePipesNeitherDelaysTheEndNorIsKilled() throws Exception {
        long child = Long.parseLong(sh("sleep 100 & echo $!").run(NO_TIME_LIMIT).output().strip());
        assertThat(ProcessHandle.of(child).map(ProcessHandle::destroy)).contains(true);
    }

    @Test
    void tooMuchOutputFailsOrIsTruncated() throws Exception {
        assertThatThrownBy(() -> Program.of("yes").limitOutput(4).run(NO_TIME_LIMIT))
                .hasMessage("yes prints more than 4 bytes");
        assertThat(sh("seq 100000").truncateOutput(4).run(NO_TIME_LIMIT))
                .isEqualTo(new ProgramResult(0, "1\n2\n", "", false));
    }

    @Test
    void secretsAreHiddenAlsoAtTheCut() throws Exception {
        Program program = sh("echo the value is password; echo pass >&2").hiding(List.of("", "pass", "password"));
        assertThat(program.run(NO_TIME_LIMIT)).isEqualTo(new ProgramResult(0, "the value is ***\n", "***\n", false));
        assertThat(program.truncateOutput(16).run(NO_TIME_LIMIT).output()).startsWith("the").doesNotContain("p");
    }

    @Test
    void theCallerMayUseInputAndOutputItself() throws Exception {
        Program program = sh("head -c 1; echo no >&2");
        Process process = program.startInteractive();
        process.getOutputStream().write('x');
        process.getOutputStream().close();
        assertThat(program.awaitErrors(process, NO_TIME_LIMIT).errors()).isEqualTo("no\n");
        assertThat(process.getInputStream()).hasContent("x");
    }

    @Test
    void theSearchIsRememberedAndFollowsInstallations() throws Exception {
        AtomicLong nanos = new AtomicLong();
        SearchPath path = new SearchPath(dir + "/first:" + dir + "/second", nanos::get);
        assertThat(echo(path)).hasContent("system");
        install("second");
        assertThat(echo(path)).hasContent("second");
        install("first");
        assertThat(echo(path)).hasContent("second");
        nanos.set(SearchPath.REMEMBERED.toNanos());
        assertThat(echo(path)).hasContent("first");
        Files.delete(dir.resolve("first/echo"));
        assertThat(echo(path)).hasContent("system");
    }

    private static InputStream echo(SearchPath path) throws IOException {
        return path.start(new ProcessBuilder(), List.of("echo", "system")).getInputStream();
    }

    private void install(String folder) throws IOException {
        Path file = Files.createDirectory(dir.resolve(folder)).resolve("echo");
        Files.writeString(file, "#!/bin/sh\nprintf " + folder);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }
}
