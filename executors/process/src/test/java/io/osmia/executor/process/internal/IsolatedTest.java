package io.osmia.executor.process.internal;

import static io.osmia.executor.process.internal.ProcessExecutorTest.task;
import static io.osmia.executor.process.internal.ProcessExecutorTest.withUser;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.Mount;
import io.osmia.api.executor.Recovery;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskExec.ExecRequest;
import io.osmia.api.executor.TaskExit;
import io.osmia.api.executor.TaskFile;
import io.osmia.api.executor.TaskOutput.OutputRequest;
import io.osmia.api.executor.Workload.Ulimit;
import io.osmia.engines.TaskGate;
import io.osmia.executor.shared.MountedFiles;
import io.osmia.executor.shared.SignalNumbers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Behaviour that is specific to isolated processes, with the machine's runc and conmon. */
@Timeout(60)
class IsolatedTest {

    private static final Settings ISOLATED =
            new Settings(true, Set.of("nobody"), Settings.Mode.ISOLATED, 256 * 1024, "");

    @TempDir
    Path root;

    /** A folder in memory, for secrets. */
    private Path memory;
    private ProcessExecutor executor;
    private final List<TaskController> controllers = new ArrayList<>();

    @BeforeAll
    static void needsRuncAndConmon() {
        Isolating.required();
    }

    @BeforeEach
    void open() throws IOException {
        memory = Files.createTempDirectory(Path.of("/dev/shm"), "osmia");
        executor = open(ISOLATED);
    }

    private ProcessExecutor open(Settings settings) throws IOException {
        return new ProcessExecutor(settings, "1.0.0", root.resolve("process"),
                List.of(root.resolve("secret").toString()), new MountedFiles(memory));
    }

    @AfterEach
    void removeAll() throws Exception {
        for (TaskController controller : controllers) {
            controller.remove();
        }
        executor.detach();
        Files.delete(memory);
    }

    @Test
    void secretsAndConfigsStayWhileTheExecutorIsReplaced() throws Exception {
        ExecutorTask plain = withUser(
                task("sh", "-c", "stat -c '%u %g %a' /run/secrets/pw; grep -c hunter /run/secrets/pw; cat /app.conf;"
                        + TaskGate.AWAIT + "; grep -c hunter /run/secrets/pw"),
                "nobody");
        ExecutorTask task = plain.withFiles(List.of(
                new TaskFile("/run/secrets/pw", () -> "hunter2\n".getBytes(UTF_8), 65534, 12, 0400, true),
                new TaskFile("/app.conf", () -> "a=1\n".getBytes(UTF_8), 0, 0, 0644, false)));
        started(task);
        Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> output(task).size() == 3);
        assertThat(output(task)).containsExactly("65534 12 400", "1", "a=1");
        assertThat(beside(task, "sh", "-c", "echo b=1 >/app.conf")).as("written by root").isNotZero();

        executor.detach();
        executor = open(ISOLATED);
        ExecutorTask takenOver = plain.withFiles(task.files().stream().map(IsolatedTest::unreadable).toList());
        TaskController controller = controller(takenOver);
        controller.start();
        assertThat(beside(task, TaskGate.OPEN.toArray(String[]::new))).isZero();
        assertThat(controller.await().code()).hasValue(0);
        assertThat(output(task)).hasSize(4).last().isEqualTo("1");

        assertThat(filesWith("hunter2", root)).isEmpty();
        assertThat(filesWith("hunter2", memory)).hasSize(1);
        controller.remove();
        assertThat(memory).isEmptyDirectory();
    }

    /** The file without its content, as after a restart of the node before it has reached a manager. */
    private static TaskFile unreadable(TaskFile file) {
        return new TaskFile(file.target(), () -> {
            throw ExecutorException.temporary("not here yet");
        }, file.uid(), file.gid(), file.mode(), file.secret());
    }

    private static List<Path> filesWith(String text, Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                    .filter(file -> contains(file, text))
                    .toList();
        }
    }

    private static boolean contains(Path file, String text) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1).contains(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs another program in the task's container, and returns its exit code. */
    private int beside(ExecutorTask task, String... command) throws Exception {
        ExecRequest request = new ExecRequest(List.of(command), List.of(), "", "", false, false, 0, 0);
        try (var session = executor.exec(executor.handle(task, ""), request)) {
            return session.await();
        }
    }

    @Test
    void itSeesItsOwnProcessesAndFilesAlone() throws Exception {
        Files.createDirectories(root.resolve("secret"));
        Files.writeString(root.resolve("secret/key"), "secret\n");
        Path written = root.resolve("written");
        ExecutorTask task = task("sh", "-c", "echo pid $$; hostname; echo x >" + written + " && cat " + written
                + "; ls " + root.resolve("secret") + " | wc -l; cat /proc/sys/kernel/hostname >/dev/null;"
                + " mount -t tmpfs none /mnt 2>/dev/null || echo no mount; ls /dev | grep -c sda");
        ExecutorTask named = task.with(task.workload().toBuilder().hostname("inside").build());

        started(named).await();

        assertThat(output(named)).containsExactly("pid 1", "inside", "x", "0", "no mount", "0");
        assertThat(written).doesNotExist();
    }

    @Test
    void userGroupsLimitsAndMountsAreThoseOfTheTask() throws Exception {
        Path folder = Files.createDirectories(root.resolve("it's data"));
        Files.writeString(folder.resolve("file"), "from the host\n");
        ExecutorTask plain = withUser(
                task("sh", "-c", "id -un; id -G; ulimit -n; cat '/some data/file'; touch '/some data/x' 2>/dev/null"
                        + " || echo read only; df -k /scratch | tail -n 1 | awk '{print $2}'; touch /x || echo closed;"
                        + " grep NoNewPrivs /proc/self/status | tr -d '\\t'"),
                "nobody");
        ExecutorTask task = plain.with(plain.workload().toBuilder()
                .groups(List.of("1234"))
                .readOnly(true)
                .ulimits(List.of(new Ulimit("nofile", 100, 200)))
                .mounts(List.of(
                        Mount.bind(folder.toString(), "/some data", true),
                        Mount.tmpfs("/scratch", new Mount.Tmpfs(1 << 20, 0777, ""))))
                .build());

        started(task).await();

        List<String> lines = output(task);
        assertThat(lines.getFirst()).isEqualTo("nobody");
        assertThat(lines.get(1)).contains("1234");
        assertThat(lines.subList(2, 7)).containsExactly("100", "from the host", "read only", "1024", "closed");
    }

    @Test
    void noSignalIsIgnoredBecauseOfWhoStartedIt() throws Exception {
        ExecutorTask task = task("grep", "SigIgn", "/proc/self/status");
        started(task).await();
        String ignored = output(task).getFirst().substring("SigIgn:\t".length());
        assertThat(Long.parseUnsignedLong(ignored, 16) & 0x7fff_ffffL).isZero();
    }

    @Test
    void aKilledConmonLeavesNoCodeAndItsTreeIsEnded() throws Exception {
        ExecutorTask task = task("sh", "-c", "sleep 60 & wait");
        TaskController controller = started(task);
        TaskFiles.Run run = new TaskFiles(root.resolve("process")).run(task.id()).orElseThrow();

        Signals.send(run.supervisor(), SignalNumbers.KILL);

        TaskExit exit = controller.await();
        assertThat(exit.code()).isEmpty();
        assertThat(run.process().alive()).isFalse();
    }

    @Test
    void tasksKeepTheirKindWhenTheSettingChanges() throws Exception {
        ExecutorTask isolated = task("sleep", "60");
        started(isolated);
        executor.detach();
        executor = open(new Settings(true, ISOLATED.users(), Settings.Mode.PLAIN, ISOLATED.logMaxBytes(), ""));
        ExecutorTask plain = task("sh", "-c", "echo pid $$; sleep 60");
        started(plain);
        Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> !output(plain).isEmpty());
        executor.detach();
        executor = open(ISOLATED);

        for (ExecutorTask task : List.of(isolated, plain)) {
            assertThat(executor.recover(executor.handle(task, ""))).isEqualTo(new Recovery.Running());
            TaskController controller = executor.controller(task, executor.handle(task, ""));
            controller.terminate();
            assertThat(controller.await().code()).hasValue(137);
        }
        assertThat(output(plain)).isNotEmpty().doesNotContain("pid 1");
    }

    @Test
    void oneThatWasMadeAndNotBegunIsBegunByTheNextStart() throws Exception {
        ExecutorTask task = task("sh", "-c", "echo once");
        TaskController controller = controller(task);
        controller.prepare();
        // A runc that fails to start the command, as if the start had been killed at that point.
        Path dying = root.resolve("dying-runc");
        Files.writeString(dying, "#!/bin/sh\n[ \"$3\" = start ] && exit 1\nexec runc \"$@\"\n");
        assertThat(dying.toFile().setExecutable(true)).isTrue();
        Process script = new ProcessBuilder("unshare", "--mount", "--propagation", "private", "sh",
                root.resolve("process/isolate.sh").toString(), task.id(), root.resolve("process").toString(),
                "/usr/bin/conmon", dying.toString()).inheritIO().start();
        assertThat(script.waitFor(20, TimeUnit.SECONDS)).isTrue();
        assertThat(executor.recover(executor.handle(task, ""))).isEqualTo(new Recovery.Starting());

        controller.start();

        assertThat(controller.await().code()).hasValue(0);
        assertThat(output(task)).containsExactly("once");
    }

    @Test
    void whatRuncRefusesIsTold() throws Exception {
        ExecutorTask task = task("true");
        ExecutorTask wrong = task.with(task.workload().toBuilder().capabilityAdd(List.of("CAP_NO_SUCH_THING"))
                .sysctls(java.util.Map.of("kernel.no_such_thing", "1")).build());
        assertThatThrownBy(() -> started(wrong))
                .isInstanceOfSatisfying(ExecutorException.class, e -> assertThat(e.temporary()).isFalse())
                .hasMessageContaining("no_such_thing");
    }

    @Test
    void whatCannotBeHadIsRefusedAtOnce() {
        ExecutorTask task = task("true");
        assertThatThrownBy(() -> executor.handle(
                task.with(task.workload().toBuilder().mounts(List.of(Mount.volume("v", "/v", false))).build()), ""))
                .hasMessageContaining("needs a container engine");
        assertThatThrownBy(() -> executor.handle(
                task.with(task.workload().toBuilder().hostname("a b").build()), ""))
                .hasMessageContaining("host name 'a b' is invalid");
    }

    @Test
    void anInitProcessIsThereWhenAskedFor() throws Exception {
        ExecutorTask plain = task("sh", "-c", "echo $$");
        ExecutorTask task = plain.with(plain.workload().toBuilder().init(Optional.of(true)).build());
        try {
            started(task).await();
        } catch (ExecutorException e) {
            assertThat(e).hasMessageContaining("tini");
            return;
        }
        assertThat(output(task)).isNotEmpty().doesNotContain("1");
    }

    @Test
    void itsOutputIsKeptWithinItsLimit() throws Exception {
        int lines = 12_000;
        ExecutorTask task = task("sh", "-c", "i=0; while [ $i -lt " + lines + " ]; do i=$((i+1)); echo line $i; done;"
                + " echo open >&2; sleep 3");
        started(task).await();
        Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> !output(task).getFirst().equals("line 1"));
        List<String> kept = output(task);
        assertThat(kept.getLast()).isEqualTo("line " + lines);
        assertThat(kept.getFirst()).isEqualTo("line " + (lines - kept.size() + 1));
    }

    @Test
    void theTailCountsBothStreamsTogether() throws Exception {
        ExecutorTask task = task("sh", "-c", "echo out; echo err >&2");
        started(task).await();
        List<Object> lines = new ArrayList<>();
        executor.read(executor.handle(task, "digest"), OutputRequest.ALL.last(1), lines::add);
        assertThat(lines).hasSize(1);
    }

    private TaskController controller(ExecutorTask task) throws Exception {
        TaskController controller = executor.controller(task, executor.handle(task, "digest"));
        controllers.add(controller);
        return controller;
    }

    private TaskController started(ExecutorTask task) throws Exception {
        TaskController controller = controller(task);
        controller.prepare();
        controller.start();
        return controller;
    }

    private List<String> output(ExecutorTask task) throws Exception {
        return Output.of(executor, task);
    }
}
