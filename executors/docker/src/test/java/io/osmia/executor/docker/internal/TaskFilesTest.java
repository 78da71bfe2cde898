package io.osmia.executor.docker.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.Mount;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskFile;
import io.osmia.api.executor.TaskFile.Content;
import io.osmia.executor.shared.MountedFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Secrets and configs, with a scripted engine. */
@Timeout(value = 30, unit = TimeUnit.SECONDS)
class TaskFilesTest {

    private static final String LOOK = "GET /v1.41/containers/web.1.t1/json";
    private static final String CREATED = ScriptedEngine.RUNNING.replace("running", "created");

    @TempDir
    private Path folder;

    private Path memory;
    private Path file;
    private ScriptedEngine engine;
    private DockerExecutor executor;

    @BeforeEach
    void start() throws Exception {
        memory = Files.createTempDirectory(Path.of("/dev/shm"), "osmia");
        file = memory.resolve("t1/0");
        engine = new ScriptedEngine(folder.resolve("s"));
        executor = new DockerExecutor(TestSettings.of(engine.host()), "1", new MountedFiles(memory));
    }

    @AfterEach
    void stop() throws Exception {
        executor.detach();
        engine.close();
        new MountedFiles(memory).remove("t1");
        Files.delete(memory);
    }

    private ExecutorTask task(Content content) throws Exception {
        int uid = (Integer) Files.getAttribute(memory, "unix:uid");
        int gid = (Integer) Files.getAttribute(memory, "unix:gid");
        return EngineFaultsTest.task()
                .withFiles(List.of(new TaskFile("/run/secrets/pw", content, uid, gid, 0400, true)));
    }

    private TaskController controller(Content content) throws Exception {
        ExecutorTask task = task(content);
        return executor.controller(task, executor.handle(task, "d"));
    }

    private static byte[] hunter2() {
        return "hunter2".getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void theRequestHasThePathAndNotTheContent() throws Exception {
        JsonNode body = ContainerRequest.of(new MountedFiles(memory).mounted(task(TaskFilesTest::hunter2)), "d").body();
        JsonNode mount = body.path("HostConfig").path("Mounts").path(0);
        assertThat(mount.path("Source").asText()).isEqualTo(file.toString());
        assertThat(mount.path("Target").asText()).isEqualTo("/run/secrets/pw");
        assertThat(mount.path("ReadOnly").asBoolean()).isTrue();
        assertThat(body.toString()).doesNotContain("hunter2");
    }

    @Test
    void anEngineWithSeLinuxLabelsTheFilesAndNoMountOfTheUser() throws Exception {
        ObjectNode body = withMountOfTheUser();
        String info = "{\"SecurityOptions\": [\"name=seccomp,profile=default\", \"name=selinux\"]}";

        FileAccess.of(Engine.JSON.readTree(info.replace("selinux", "apparmor"))).adapt(body, List.of(file.toString()));
        assertThat(body.path("HostConfig").has("Binds")).isFalse();

        FileAccess.of(Engine.JSON.readTree(info)).adapt(body, List.of(file.toString()));
        assertThat(body.path("HostConfig").path("Binds").toString())
                .isEqualTo("[\"" + file + ":/run/secrets/pw:ro,z\"]");
        assertThat(body.path("HostConfig").path("Mounts").findValuesAsText("Source")).containsExactly("/etc");
    }

    @Test
    void onlyTheMountsOfTheFilesAreNotRecursivelyReadOnly() throws Exception {
        ObjectNode body = withMountOfTheUser();

        FileAccess.PLAIN.adapt(body, List.of(file.toString()));

        assertThat(body.path("HostConfig").path("Mounts"))
                .filteredOn(mount -> mount.path("BindOptions").path("ReadOnlyNonRecursive").asBoolean())
                .map(mount -> mount.path("Target").asText()).containsExactly("/run/secrets/pw");
    }

    private ObjectNode withMountOfTheUser() throws Exception {
        ExecutorTask plain = task(TaskFilesTest::hunter2);
        ExecutorTask task =
                plain.with(plain.workload().toBuilder().mounts(List.of(Mount.bind("/etc", "/host", true))).build());
        return ContainerRequest.of(new MountedFiles(memory).mounted(task), "d").body();
    }

    @Test
    void aFileComesBeforeTheContainerAndGoesWithIt() throws Exception {
        engine.answer("POST /v1.41/images/create", "{}");
        AtomicBoolean there = new AtomicBoolean();
        engine.breakOnce("POST /v1.41/containers/create", () -> {
            there.set(Files.exists(file));
            engine.answer(LOOK, CREATED);
        });
        TaskController controller = controller(TaskFilesTest::hunter2);
        assertThatThrownBy(controller::prepare).isInstanceOf(ExecutorException.class);
        controller.prepare();
        assertThat(there).isTrue();
        assertThat(file).hasContent("hunter2");

        engine.refuse(LOOK, 404, "No such container");
        controller.remove();
        assertThat(memory).isEmptyDirectory();
    }

    /** A restart of the machine deletes the files in memory, but keeps a container that was not started yet. */
    @Test
    void aFileThatIsGoneIsWrittenBeforeTheStart() throws Exception {
        engine.answer(LOOK, CREATED);
        AtomicBoolean there = new AtomicBoolean();
        engine.breakOnce("POST /v1.41/containers/web.1.t1/start", () -> {
            there.set(Files.exists(file));
            engine.answer(LOOK, ScriptedEngine.RUNNING);
        });
        controller(TaskFilesTest::hunter2).start();
        assertThat(there).isTrue();
    }

    @Test
    void aRunningTaskDoesNotNeedTheContent() throws Exception {
        engine.answer(LOOK, ScriptedEngine.RUNNING);
        controller(() -> {
            throw ExecutorException.temporary("no manager has sent it yet");
        }).start();
        assertThat(engine.requests).noneMatch(request -> request.endsWith("/start"));
    }
}
