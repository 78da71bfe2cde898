package io.osmia.executor.process.internal;

import static io.osmia.executor.process.internal.ProcessExecutorTest.task;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskOutput.OutputRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The output of plain and isolated processes, where the kit's tests end. */
@Timeout(60)
class TaskLogTest {

    @TempDir
    Path root;

    private ProcessExecutor executor;
    private ExecutorTask task;
    private TaskController controller;

    private void open(Settings.Mode mode) throws IOException {
        if (mode == Settings.Mode.ISOLATED) {
            Isolating.required();
        }
        executor = new ProcessExecutor(new Settings(true, Set.of(), mode, 16 << 20, ""), "1.0.0",
                root.resolve("process"), List.of());
    }

    private void start(Settings.Mode mode, String script) throws Exception {
        open(mode);
        task = task("sh", "-c", script);
        controller = executor.controller(task, executor.handle(task, ""));
        controller.prepare();
        controller.start();
    }

    @AfterEach
    void remove() throws Exception {
        if (controller != null) {
            executor.controller(task, executor.handle(task, "")).remove();
            executor.detach();
        }
    }

    private List<String> read(OutputRequest request) throws Exception {
        List<String> lines = new ArrayList<>();
        executor.read(executor.handle(task, ""), request,
                line -> lines.add(new String(line.data(), StandardCharsets.UTF_8)));
        return lines;
    }

    @ParameterizedTest
    @EnumSource(names = {"PLAIN", "ISOLATED"})
    void theTailOfATaskThatWritesWithoutPauseEnds(Settings.Mode mode) throws Exception {
        start(mode, "exec yes " + "x".repeat(100));
        TaskFiles files = new TaskFiles(root.resolve("process"));
        Awaitility.await().atMost(Duration.ofSeconds(30))
                .until(() -> files.outputs(task.id()).stream().anyMatch(file -> file.toFile().length() > 32 << 20));

        List<String> tail = read(OutputRequest.ALL.last(10));
        assertThat(tail).hasSize(10);
        assertThat(tail.subList(0, 9)).containsOnly("x".repeat(100));
        assertThat(tail.getLast()).as("the line that is being written").matches("x{1,100}");
        controller.terminate();
    }

    @ParameterizedTest
    @EnumSource(names = {"PLAIN", "ISOLATED"})
    void theTailBeginsWithAWholeLine(Settings.Mode mode) throws Exception {
        start(mode, "seq 50000; head -c 300000 /dev/zero | tr '\\0' x; echo; echo end");
        controller.await();

        assertThat(String.join("", read(OutputRequest.ALL.last(3)))).isEqualTo("50000" + "x".repeat(300_000) + "end");
        assertThat(read(OutputRequest.ALL.last(0))).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"PLAIN", "ISOLATED"})
    void anUnfinishedLineOfARunningTaskIsShownWithoutAPosition(Settings.Mode mode) throws Exception {
        start(mode, "echo whole; printf 'Password: '; exec sleep 1000");
        Awaitility.await().until(() -> read(OutputRequest.ALL).equals(List.of("whole", "Password: ")));

        List<Boolean> hasPosition = new ArrayList<>();
        executor.read(executor.handle(task, ""), OutputRequest.ALL,
                line -> hasPosition.add(!line.position().isEmpty()));
        assertThat(hasPosition).containsExactly(true, false);
        controller.terminate();
    }

    @Test
    void bothStreamsOfAPlainProcessHaveOneOrderAlthoughNobodyReads() throws Exception {
        start(Settings.Mode.PLAIN, "for i in 1 2 3; do echo out$i; sleep 0.3; echo err$i >&2; sleep 0.3; done");
        controller.await();

        assertThat(read(OutputRequest.ALL)).containsExactly("out1", "err1", "out2", "err2", "out3", "err3");
        assertThat(read(OutputRequest.ALL.last(3))).containsExactly("err2", "out3", "err3");
    }

    @Test
    void outputWithoutRecordedTimesHasThoseOfItsFiles() throws Exception {
        start(Settings.Mode.PLAIN, "echo first >&2; sleep 0.1; echo second");
        controller.await();
        executor.detach();
        Files.delete(new TaskFiles(root.resolve("process")).times(task.id()));
        open(Settings.Mode.PLAIN);

        assertThat(read(OutputRequest.ALL.between(Instant.now().minusSeconds(60), Instant.now())))
                .containsExactly("first", "second");
    }

    @ParameterizedTest
    @EnumSource(names = {"PLAIN", "ISOLATED"})
    void openingTheStreamsByTheirPathsKeepsTheLog(Settings.Mode mode) throws Exception {
        start(mode, "echo out; echo err >&2; echo reopened >/dev/stdout; echo both | tee /dev/stderr");
        controller.await();

        assertThat(read(OutputRequest.ALL)).containsExactlyInAnyOrder("out", "err", "reopened", "both", "both");
    }

    @Test
    void theLastLineIsThereAtTheExitAlthoughAChildKeepsTheStreamsOpen() throws Exception {
        start(Settings.Mode.PLAIN, "setsid sleep 1000 & seq 200000; exit 3");

        assertThat(controller.await().code()).hasValue(3);
        assertThat(read(OutputRequest.ALL.last(1))).containsExactly("200000");
    }

    /** The task opens the file itself, as one of 1.3.0 does through /dev/stdout. */
    @Test
    void aLogThatItsTaskHasOverwrittenSaysSo() throws Exception {
        start(Settings.Mode.PLAIN, "echo a long line; until [ -e go ]; do sleep 0.1; done; echo new >../stdout");
        Awaitility.await().until(() -> !read(OutputRequest.ALL).isEmpty());
        Files.createFile(new TaskFiles(root.resolve("process")).work(task.id()).resolve("go"));
        controller.await();

        assertThat(read(OutputRequest.ALL)).satisfiesExactly(
                notice -> assertThat(notice).startsWith("osmia: earlier lines are missing"),
                line -> assertThat(line).isEqualTo("new"));
    }
}
