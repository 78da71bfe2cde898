package io.osmia.executor.podman.internal;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.Mount;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskFile;
import io.osmia.api.executor.TaskFile.Content;
import io.osmia.executor.shared.ContainerLabels;
import io.osmia.executor.shared.MountedFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Secrets and configs, with a scripted Podman. */
@Timeout(60)
class TaskFilesTest {

    @TempDir
    private Path dir;

    private final ExecutorTask plain = Tasks.of(Tasks.shell("true"));
    private final String look = "GET /containers/" + plain.name() + "/json";
    private Path memory;
    private Path file;
    private ScriptedPodman podman;
    private PodmanExecutor executor;

    @BeforeEach
    void start() throws Exception {
        memory = Files.createTempDirectory(Path.of("/dev/shm"), "osmia");
        file = memory.resolve(plain.id()).resolve("0");
        podman = new ScriptedPodman(dir.resolve("s"));
        executor = new PodmanExecutor(true, dir.resolve("s"), "", "1.0.0", new MountedFiles(memory));
        Awaitility.await().until(() -> executor.describe().available());
    }

    @AfterEach
    void stop() throws Exception {
        executor.detach();
        podman.close();
        new MountedFiles(memory).remove(plain.id());
        Files.delete(memory);
    }

    private TaskController controller(Content content) throws Exception {
        int uid = (Integer) Files.getAttribute(memory, "unix:uid");
        int gid = (Integer) Files.getAttribute(memory, "unix:gid");
        ExecutorTask task = plain.withFiles(List.of(new TaskFile("/run/secrets/pw", content, uid, gid, 0400, true)));
        return executor.controller(task, executor.handle(task, "5f"));
    }

    private static byte[] hunter2() {
        return "hunter2".getBytes(StandardCharsets.UTF_8);
    }

    private String in(String state) {
        return "{\"Id\":\"c1\",\"State\":{\"Status\":\"" + state + "\"},\"Config\":{\"Labels\":{\""
                + ContainerLabels.TASK_ID + "\":\"" + plain.id() + "\"}}}";
    }

    @Test
    void filesAreMountedAfterTheOthersAndForContainersToRead() {
        JsonObject request = new JsonObject();
        Mounts.addFiles(request, List.of());
        assertThat(request.has("mounts")).isFalse();
        request.add("mounts", JsonParser.parseString("[{type:'tmpfs'}]"));
        Mounts.addFiles(request, List.of(Mount.bind("/run/osmia/files/t/0", "/run/secrets/pw", true)));
        assertThat(request.get("mounts")).isEqualTo(JsonParser.parseString("""
                [{type:'tmpfs'},{type:'bind',source:'/run/osmia/files/t/0',destination:'/run/secrets/pw',
                  options:['bind','rprivate','ro','z','exec']}]"""));
    }

    @Test
    void aFileComesBeforeTheContainerAndGoesWithIt() throws Exception {
        podman.answer("GET /images/", "{}");
        podman.answer("POST /images/pull", "{}");
        AtomicBoolean there = new AtomicBoolean();
        podman.answer("POST /containers/create", 201, () -> {
            there.set(Files.exists(file));
            return "{\"Id\":\"c1\"}";
        });
        TaskController controller = controller(TaskFilesTest::hunter2);
        controller.prepare();
        assertThat(there).isTrue();
        assertThat(file).hasContent("hunter2");

        podman.refuse(look, 404, "no such container");
        podman.refuse("DELETE /containers/", 404, "no such container");
        controller.remove();
        assertThat(memory).isEmptyDirectory();
    }

    /** A restart of the machine deletes the files in memory, but keeps a container that was not started yet. */
    @Test
    void aFileThatIsGoneIsWrittenBeforeTheStart() throws Exception {
        podman.answer(look, in("created"));
        AtomicBoolean there = new AtomicBoolean();
        podman.answer("POST /containers/" + plain.name() + "/start", 204, () -> {
            there.set(Files.exists(file));
            podman.answer(look, in("running"));
            return "";
        });
        controller(TaskFilesTest::hunter2).start();
        assertThat(there).isTrue();
    }

    @Test
    void aRunningTaskDoesNotNeedTheContent() throws Exception {
        podman.answer(look, in("running"));
        controller(() -> {
            throw ExecutorException.temporary("no manager has sent it yet");
        }).start();
        assertThat(podman.requests).noneMatch(request -> request.contains("/start"));
    }
}
