package io.osmia.executor.docker.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.api.ResourceAmounts;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskExit;
import io.osmia.api.executor.TaskHandle;
import io.osmia.api.executor.TaskOutput.OutputRequest;
import io.osmia.api.executor.TaskResources;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Responses of engines since Docker 24; the latest ones only support API 1.44 and newer. */
@Timeout(value = 30, unit = TimeUnit.SECONDS)
class EngineVersionsTest {

    private static final String API = "/v1.47";
    private static final String CREATE = "POST " + API + "/containers/create";
    private static final String LOOK = "GET " + API + "/containers/web.1.t1/json";

    @TempDir
    private Path folder;

    private ScriptedEngine engine;
    private DockerExecutor executor;

    @BeforeEach
    void start() throws Exception {
        engine = new ScriptedEngine(folder.resolve("s"));
        engine.answer("GET /version", "{\"ApiVersion\":\"1.52\",\"MinAPIVersion\":\"1.44\"}");
        engine.answer("GET " + API + "/info", "{\"ServerVersion\":\"29.0.0\"}");
        engine.answer("POST " + API + "/images/create", "{}");
        executor = new DockerExecutor(TestSettings.of(engine.host()), "1");
        Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> executor.describe().available());
    }

    @AfterEach
    void stop() throws Exception {
        executor.detach();
        engine.close();
    }

    private TaskHandle handle() throws ExecutorException {
        return executor.handle(EngineFaultsTest.task(), "d");
    }

    private TaskController controller(ExecutorTask task) throws ExecutorException {
        return executor.controller(task, handle());
    }

    @Test
    void whyAPullFailedIsTold() {
        engine.answer("POST " + API + "/images/create", "{\"errorDetail\":{\"message\":\"denied\"}}");
        engine.refuse(CREATE, 404, "No such image: a/b:1");
        assertThatThrownBy(() -> controller(EngineFaultsTest.task()).prepare())
                .hasMessageContaining("could not be pulled: denied");
    }

    private static ExecutorTask limited(boolean swap) {
        return limited(swap ? OptionalLong.of(0) : OptionalLong.empty(), OptionalLong.empty());
    }

    private static ExecutorTask limited(OptionalLong swap, OptionalLong swappiness) {
        return EngineFaultsTest.task().with(new TaskResources(
                new ResourceAmounts(0, 64 << 20, Map.of(), Map.of()), ResourceAmounts.NONE, ResourceAmounts.NONE, swap,
                swappiness));
    }

    @Test
    void theEnginesOwnSwappinessIsNotAskedFor() throws Exception {
        engine.answer(CREATE, "{\"Id\":\"c1\"}");
        ExecutorTask task = limited(OptionalLong.of(-1), OptionalLong.of(-1));
        assertThat(ContainerRequest.of(task, "d").body().path("HostConfig").has("MemorySwappiness")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "false, Your kernel does not support memory limit capabilities or the cgroup is not mounted. Limitation discarded.",
        "true, Your kernel does not support swap limit capabilities or the cgroup is not mounted. Memory limited without swap."
    })
    void aLimitThatTheEngineDiscardsIsNoLimit(boolean swap, String warning) throws Exception {
        engine.answer(CREATE, "{\"Id\":\"c1\",\"Warnings\":[\"" + warning + "\"]}");
        assertThatThrownBy(() -> controller(limited(swap)).prepare())
                .isInstanceOfSatisfying(ExecutorException.class, e -> assertThat(e.temporary()).isFalse())
                .hasMessageContaining(warning);
        assertThat(engine.requests).anyMatch(request -> request.startsWith("DELETE " + API + "/containers/web.1.t1"));
    }

    @ParameterizedTest
    @CsvSource({
        "IPv4 forwarding is disabled. Networking will not work.",
        "Your kernel does not support swap limit capabilities or the cgroup is not mounted. Memory limited without swap."
    })
    void otherWarningsKeepNobodyFromRunning(String warning) throws Exception {
        engine.answer(CREATE, "{\"Id\":\"c1\",\"Warnings\":[\"" + warning + "\"]}");
        controller(limited(false)).prepare();
        assertThat(engine.requests).noneMatch(request -> request.startsWith("DELETE"));
    }

    @Test
    void anEndThatNobodySawHasNoCode() throws Exception {
        engine.answer(LOOK, EngineFaultsTest.in("exited").replace("\"Pid\":5", "\"ExitCode\":255"));
        engine.answer("GET " + API + "/info", "{\"SystemTime\":\"2001-01-01T00:00:00.5Z\"}"); // very different from the local clock
        String events = "GET " + API + "/events?since=1&until=978307200.500000000&";
        engine.answer(events, "");
        TaskExit unseen = controller(EngineFaultsTest.task()).await();
        assertThat(unseen.code()).isEmpty();
        assertThat(unseen.message()).isEqualTo("exit status unknown");
        engine.answer(events, "{\"Action\":\"die\"}\n{\"Action\":\"die\"}\n");
        assertThat(controller(EngineFaultsTest.task()).await().code()).hasValue(255);
    }

    private static byte[] frames(String last, int... sources) {
        ByteArrayOutputStream frames = new ByteArrayOutputStream();
        for (int i = 0; i < sources.length; i++) {
            int source = sources[i];
            String text = i == sources.length - 1 ? last : "2026-01-01T00:00:00.5Z line\n";
            byte[] data = text.getBytes(StandardCharsets.UTF_8);
            frames.writeBytes(ByteBuffer.allocate(8).put((byte) source).putInt(4, data.length).array());
            frames.writeBytes(data);
        }
        return frames.toByteArray();
    }

    @ParameterizedTest
    @CsvSource({"3, Error grabbing logs: invalid character", "1, the engine sent a line without its time"})
    void whatTheEngineCannotReadEndsTheOutputWithItsReason(int source, String reason) throws Exception {
        engine.answer(LOOK, ScriptedEngine.RUNNING);
        engine.begin("GET " + API + "/containers/web.1.t1/logs", frames(reason, 1, 2, source));
        List<Boolean> lines = new ArrayList<>();
        assertThatThrownBy(() -> executor.read(
                handle(), OutputRequest.ALL.following(), line -> lines.add(line.stderr())))
                .isInstanceOfSatisfying(ExecutorException.class, e -> assertThat(e.temporary()).isFalse())
                .hasMessageContaining(reason);
        assertThat(lines).containsExactly(false, true);
    }
}
