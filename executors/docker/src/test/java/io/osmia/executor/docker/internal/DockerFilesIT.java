package io.osmia.executor.docker.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskExec.ExecRequest;
import io.osmia.api.executor.TaskFile;
import io.osmia.api.executor.TaskHandle;
import io.osmia.api.executor.TaskOutput.OutputRequest;
import io.osmia.engines.PrivateDocker;
import io.osmia.engines.TaskGate;
import io.osmia.executor.shared.MountedFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Secrets and configs in the containers of a real engine. */
@Timeout(120)
@Tag("engine")
class DockerFilesIT {

    @Test
    void theyStayWhileExecutorAndEngineAreReplacedAndGoWithTheTask() throws Exception {
        Path memory = Files.createTempDirectory(Path.of("/dev/shm"), "osmia");
        try (PrivateDocker engine = PrivateDocker.start()) {
            DockerExecutor first = attached(engine, memory);
            ExecutorTask task = Tasks.shell("""
                    stat -c '%u %g %a' /run/secrets/pw; cat /run/secrets/pw /app.conf
                    (: >/app.conf) 2>/dev/null || echo read-only
                    """ + TaskGate.AWAIT + "; cat /run/secrets/pw")
                    .withFiles(List.of(
                            new TaskFile("/run/secrets/pw", () -> "hunter2\n".getBytes(UTF_8), 7, 8, 0440, true),
                            new TaskFile("/app.conf", () -> "a=1\n".getBytes(UTF_8), 0, 0, 0644, false)));
            TaskHandle handle = first.handle(task, "digest");
            TaskController controller = first.controller(task, handle);
            controller.prepare();
            controller.start();
            Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> output(first, handle).size() == 4);
            assertThat(output(first, handle)).containsExactly("7 8 440", "hunter2", "a=1", "read-only");
            first.detach();
            engine.kill();
            engine.run();

            DockerExecutor second = attached(engine, memory);
            ExecRequest go = new ExecRequest(TaskGate.OPEN, List.of(), "", "", false, false, 0, 0);
            try (var session = second.exec(handle, go)) {
                assertThat(session.await()).isZero();
            }
            TaskController takenOver = second.controller(task, handle);
            assertThat(takenOver.await().code()).hasValue(0);
            Awaitility.await("the engine has written the last line").atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThat(output(second, handle)).hasSize(5).last().isEqualTo("hunter2"));
            takenOver.remove();
            assertThat(memory).isEmptyDirectory();
            second.detach();
        } finally {
            memory.toFile().delete(); // unchecked, so as not to hide a failure that left files there
        }
    }

    @Test
    void theirOwnerCanReadThemWhenTheEngineRemapsUsers() throws Exception {
        Path memory = Files.createTempDirectory(Path.of("/dev/shm"), "osmia");
        try (PrivateDocker engine = PrivateDocker.startRemapped()) {
            DockerExecutor executor = attached(engine, memory);
            ExecutorTask task = Tasks.shell("cat /run/secrets/pw && stat -c '%u %g' /run/secrets/pw /app.conf")
                    .withFiles(List.of(
                            new TaskFile("/run/secrets/pw", () -> "hunter2\n".getBytes(UTF_8), 0, 0, 0400, true),
                            new TaskFile("/app.conf", () -> "a=1\n".getBytes(UTF_8), 7, 8, 0440, false)));
            TaskHandle handle = executor.handle(task, "digest");
            TaskController controller = executor.controller(task, handle);
            controller.prepare();
            controller.start();
            assertThat(controller.await().code()).hasValue(0);
            Awaitility.await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThat(output(executor, handle)).containsExactly("hunter2", "0 0", "7 8"));
            controller.remove();
            executor.detach();
        } finally {
            memory.toFile().delete();
        }
    }

    private static DockerExecutor attached(PrivateDocker engine, Path memory) {
        DockerExecutor executor = new DockerExecutor(TestSettings.of(engine.host()), "1.0.0", new MountedFiles(memory));
        Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> executor.describe().available());
        return executor;
    }

    private static List<String> output(DockerExecutor executor, TaskHandle handle) throws Exception {
        List<String> lines = new ArrayList<>();
        executor.read(handle, OutputRequest.ALL, line -> lines.add(new String(line.data(), UTF_8)));
        return lines;
    }
}
