package io.osmia.executor.podman.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.google.gson.JsonObject;
import io.osmia.api.ResourceAmounts;
import io.osmia.api.executor.Driver;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.Recovery;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskHandle;
import io.osmia.api.executor.TaskOutput.OutputRequest;
import io.osmia.api.executor.TaskResources;
import io.osmia.executor.shared.ContainerLabels;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The different responses of Podman 4 and 5. */
@Timeout(60)
class EngineVersionsTest {

    /** A process id that never exists: Linux uses numbers up to 4194304. */
    private static final long NOBODY = 4_200_000;

    @TempDir
    private Path dir;

    private ScriptedPodman podman;
    private PodmanExecutor executor;
    private final ExecutorTask task = Tasks.of(Tasks.shell("true"));
    private final String container = "/containers/" + task.name();

    @BeforeEach
    void start() throws Exception {
        podman = new ScriptedPodman(dir.resolve("s"));
        podman.answer("GET /images/", "{}");
        podman.answer("POST /images/pull", "{}");
        executor = new PodmanExecutor(dir.resolve("s"), "", "1.0.0");
        Awaitility.await().until(() -> executor.describe().available());
    }

    @AfterEach
    void stop() throws Exception {
        executor.detach();
        podman.close();
    }

    private TaskHandle handle() throws ExecutorException {
        return executor.handle(task, "5f");
    }

    private TaskController controller() throws ExecutorException {
        return executor.controller(task, handle());
    }

    private String running(long pid, long conmon) {
        return "{\"Id\":\"c1\",\"State\":{\"Status\":\"running\",\"Pid\":" + pid + ",\"ConmonPid\":" + conmon
                + ",\"StartedAt\":\"2026-01-01T10:00:00Z\"},\"Config\":{\"Labels\":{\"" + ContainerLabels.TASK_ID
                + "\":\""
                + task.id() + "\"}}}";
    }

    /** The response for a container without processes. */
    private void answerTop(int major) {
        if (major == 4) {
            podman.answer("GET " + container + "/top", "");
        } else {
            podman.refuse("GET " + container + "/top", 500, "open /proc/7/ns/mnt: no such file or directory");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5})
    void whatEndedAfterItsConmonHasEnded(int major) throws Exception {
        podman.answer("GET " + container + "/json", running(NOBODY, NOBODY));
        answerTop(major);
        assertThat(executor.recover(handle())).isInstanceOfSatisfying(Recovery.Exited.class, ended -> {
            assertThat(ended.exit().code()).isEmpty();
            assertThat(ended.exit().message()).isEqualTo("exit status unknown");
        });
        assertThat(controller().await()).isEqualTo(controller().await());
        controller().shutdown();
    }

    @Test
    void whatPodmanAloneCanSeeRuns() throws Exception {
        podman.answer("GET " + container + "/json", running(NOBODY, NOBODY));
        podman.answer("GET " + container + "/top", "{\"Processes\":[[\"0\",\"1\"]]}");
        assertThat(executor.recover(handle())).isEqualTo(new Recovery.Running());
    }

    @ParameterizedTest
    @CsvSource({
        "4, 500, container state improper: stopped",
        "5, 409, sending signal to container c1: container state improper"
    })
    void whatCannotBeSignalledSinceItIsGoneIsStopped(int major, int status, String complaint) throws Exception {
        long alive = ProcessHandle.current().pid();
        podman.answer("GET " + container + "/json", running(alive, NOBODY));
        podman.answer("POST " + container + "/kill", status, () -> {
            podman.answer("GET " + container + "/json", running(NOBODY, NOBODY));
            answerTop(major);
            return "{\"cause\":\"container state improper\",\"message\":\"" + complaint + "\"}";
        });
        controller().shutdown();
    }

    @Test
    void whyAPullFailedIsTold() throws Exception {
        podman.refuse("GET /images/", 404, "no such image");
        podman.answer("POST /images/pull", "{\"errorDetail\":{\"message\":\"denied\"}}");
        try (PodmanApi api = new PodmanApi(dir.resolve("s"))) {
            assertThatThrownBy(() -> new Images(api).get("example.org/x:1", ""))
                    .hasMessageContaining("cannot be pulled: denied");
        }
    }

    private TaskController limited(long swappiness) throws ExecutorException {
        TaskResources resources = new TaskResources(
                new ResourceAmounts(0, 64 << 20, Map.of(), Map.of()), ResourceAmounts.NONE, ResourceAmounts.NONE,
                OptionalLong.empty(), OptionalLong.of(swappiness));
        return executor.controller(task.with(resources), handle());
    }

    @Test
    void aLimitThatPodmanDiscardsIsNoLimit() throws Exception {
        podman.answer(
                "POST /containers/create",
                "{\"Id\":\"c1\",\"Warnings\":[\"No memory cgroup. Limitation discarded.\"]}");
        assertThatThrownBy(() -> limited(-1).prepare()).hasMessageContaining("Limitation discarded");
        assertThat(podman.requests).anyMatch(request -> request.startsWith("DELETE " + container));
    }

    @Test
    void warningsOfWhatNobodyAskedForAreNone() throws Exception {
        podman.answer(
                "POST /containers/create", "{\"Id\":\"c1\",\"Warnings\":[\"Memory limited without swap.\","
                        + "\"Your kernel does not support pids limit capabilities. PIDs limit discarded.\"]}");
        limited(-1).prepare();
        assertThat(podman.requests).noneMatch(request -> request.startsWith("DELETE"));
    }

    @Test
    void swappinessIsRefusedWhereThereIsNone() throws Exception {
        podman.answer("GET /info", "{\"host\":{\"cgroupVersion\":\"v2\"},\"plugins\":{\"log\":[\"none\"]}}");
        Awaitility.await("the former answer is replaced").until(() -> !executor.describe().plugins().isEmpty());
        podman.answer("POST /containers/create", "{\"Id\":\"c1\"}");
        assertThatThrownBy(() -> limited(10).prepare()).hasMessageContaining("no memory swappiness");
        limited(-1).prepare();
    }

    @Test
    void timesAreTextSinceNumbersAreRounded() throws Exception {
        podman.answer("GET " + container + "/json", running(ProcessHandle.current().pid(), NOBODY));
        podman.answer("GET " + container + "/logs", "");
        executor.read(
                handle(), new OutputRequest(
                        true, true, false, -1, Instant.parse("2026-01-01T10:00:00.123456789Z"),
                        Instant.parse("2026-01-02T10:00:00.5Z"), ""),
                line -> true);
        assertThat(podman.requests).filteredOn(request -> request.contains("/logs")).singleElement().asString()
                .contains("since=2026-01-01T10:00:00.123456788Z", "until=2026-01-02T10:00:00.999999999Z");
    }

    @Test
    void whatPodmanCannotReadEndsTheOutputWithItsReason() throws Exception {
        podman.answer("GET " + container + "/json", running(ProcessHandle.current().pid(), NOBODY));
        podman.answer("GET " + container + "/logs", "\u0003\0\0\0\0\0\0\u0004oops");
        assertThatThrownBy(() -> executor.read(handle(), OutputRequest.ALL.following(), line -> true))
                .hasMessageContaining("oops");
    }

    @Test
    @Tag("slow")
    void aSlowDescriptionIsRequestedOnceAndItsLateAnswerCounts() throws Exception {
        CompletableFuture<String> description = new CompletableFuture<>();
        AtomicInteger requests = new AtomicInteger();
        podman.answer("GET /info", 200, () -> {
            requests.incrementAndGet();
            return description.join();
        });
        Awaitility.await().until(() -> requests.get() == 1);
        assertThatThrownBy(() -> limited(10).prepare()).isInstanceOf(UnavailableException.class);

        description.complete("{\"host\":{\"cgroupVersion\":\"v2\"}}");

        assertThatThrownBy(() -> limited(10).prepare()).hasMessageContaining("no memory swappiness");
        assertThat(requests).hasValue(1);
    }

    @ParameterizedTest
    @CsvSource({"journald, true", "k8s-file, false"})
    void theDefaultLogDriverDecidesAboutATag(String driver, boolean kept) throws Exception {
        podman.answer("GET /info", "{\"host\":{\"logDriver\":\"" + driver + "\"}}");
        JsonObject request = new JsonObject();
        LogSettings.addTo(request, new Driver("", Map.of("tag", "web")));

        try (PodmanApi api = new PodmanApi(dir.resolve("s"))) {
            LogSettings.adaptToDefaultDriver(request, api.info());
        }

        assertThat(request.toString().contains("tag")).isEqualTo(kept);
    }
}
