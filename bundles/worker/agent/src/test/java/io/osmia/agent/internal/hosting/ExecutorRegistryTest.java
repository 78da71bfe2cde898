package io.osmia.agent.internal.hosting;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.agent.internal.task.Tasks;
import io.osmia.api.executor.Executor;
import io.osmia.api.executor.ExecutorDescription;
import io.osmia.api.executor.TaskHandle;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.GenericRuntimeSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.TaskState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Design, section 4: which executor runs a task")
class ExecutorRegistryTest {

    private static final String NONE = "no executor for it is installed on this node, waiting for one";

    private final ExecutorRegistry executors = new ExecutorRegistry();
    private final TaskHost host = new TaskHost(executors);

    private void install(String... kinds) {
        for (String kind : kinds) {
            executors.add(new DescribedExecutor(kind, true));
        }
    }

    private static Task container(String image) {
        return Tasks.task("t", TaskState.RUNNING, ContainerSpec.newBuilder().setImage(image).build());
    }

    private String runs(String image) {
        return kind(container(image));
    }

    private String generic(String kind) {
        return kind(Task.newBuilder()
                .setSpec(TaskSpec.newBuilder().setGeneric(GenericRuntimeSpec.newBuilder().setKind(kind)))
                .build());
    }

    private String kind(Task task) {
        return host.choice().forTask(task).map(offer -> offer.description().kind()).orElse("nobody");
    }

    @Test
    void theHostsImageAndGenericProcessesAreForTheProcessExecutor() {
        install("docker", "process", "wasm");
        for (String image : List.of("osmia/host", "osmia/host:9", "docker.io/osmia/host")) {
            assertThat(runs(image)).isEqualTo("process");
        }
        assertThat(generic("process")).isEqualTo("process");
        assertThat(generic("Process")).isEqualTo("process");
        assertThat(generic("wasm")).isEqualTo("wasm");
        assertThat(generic("other")).isEqualTo("nobody");
    }

    @Test
    void otherImagesAreForTheContainerEngineThatIsHere() {
        install("process");
        assertThat(runs("alpine")).isEqualTo("nobody");
        install("podman");
        assertThat(runs("alpine")).isEqualTo("podman");
    }

    @Test
    void ofTwoEnginesTheSettingsSayWhichElseItIsAlwaysTheSame() {
        install("docker", "podman");
        assertThat(runs("alpine")).isEqualTo("docker");
        host.choice().containersBy("podman");
        assertThat(runs("alpine")).isEqualTo("podman");
        assertThat(runs("osmia/host")).isEqualTo("nobody");
    }

    @Test
    void anEngineThatTheSettingsNameAndThatIsNotHereIsNotReplacedByAnother() {
        install("docker");
        host.choice().containersBy("podman");
        assertThat(runs("alpine")).isEqualTo("nobody");
    }

    @Test
    void theNodeRemembersAnotherEngineOnceThatHasAllData(@TempDir Path dir) throws IOException {
        install("docker", "podman");
        assertThat(engineAfterARunWith("podman", false, dir)).isEqualTo("podman");
        assertThat(engineAfterARunWith("docker", false, dir)).isEqualTo("podman");
        assertThat(engineAfterARunWith("docker", true, dir)).isEqualTo("docker");
    }

    private String engineAfterARunWith(String configured, boolean sole, Path dir) throws IOException {
        EngineMemory.attach(dir.resolve("engine"), configured, host);
        new InstalledRuntime(host)
                .mark(List
                        .of(LocalData.newBuilder().setName("data").setEngine(configured).setSoleEngine(sole).build()));
        EngineMemory.attach(dir.resolve("engine"), "", host);
        return runs("alpine");
    }

    @Test
    void oneThatTakesNoWorkGetsNone() {
        executors.add(new DescribedExecutor("docker", false));
        assertThat(runs("alpine")).isEqualTo("nobody");
        install("podman");
        assertThat(runs("alpine")).isEqualTo("podman");
    }

    @Test
    void whileTheEngineIsExchangedWorkDoesNotGoToTheOther() {
        Executor docker = new DescribedExecutor("docker", true);
        executors.add(docker, 1);
        install("podman");
        executors.reserve(Set.of(1L));
        executors.remove(docker);
        assertThat(runs("alpine")).isEqualTo("nobody");
        executors.release();
        assertThat(runs("alpine")).isEqualTo("podman");
    }

    @Test
    void workWaitsForAnEngineThatIsAwayAndNotForOneThatNeverWas() {
        DescribedExecutor docker = new DescribedExecutor("docker", false);
        executors.add(docker);
        install("podman");
        assertThat(runs("alpine")).isEqualTo("podman");
        docker.describes(DescribedExecutor.description("docker", true));
        executors.remove(docker);
        executors.add(docker);
        assertThat(runs("alpine")).isEqualTo("docker");
        docker.describes(DescribedExecutor.description("docker", false));
        executors.remove(docker);
        executors.add(docker);
        assertThat(runs("alpine")).isEqualTo("nobody");
        assertThat(host.choice().lack(container("alpine")))
                .isEqualTo("executor docker is unavailable, waiting for it: it is away");
    }

    private static TaskHandle handle(String kind) {
        return new TaskHandle("t", "", kind, 1, new byte[0]);
    }

    /** A call of the executor hangs from now on. */
    private static void hang(InstalledExecutor executor) {
        executor.giveUp(executor.call("start", () -> true, () -> {}));
    }

    @Test
    void workThatWaitsForAnExecutorThatHangsSaysSo() {
        executors.add(new DescribedExecutor("docker", true), 2);
        executors.of(Set.of(2L)).forEach(ExecutorRegistryTest::hang);
        String hangs =
                "executor docker 1.0.0 does not return from start; it gets no tasks until it does or is replaced";
        assertThat(runs("alpine")).isEqualTo("nobody");
        assertThat(host.choice().lack(container("alpine"))).isEqualTo(hangs);
        assertThat(host.choice().lack(handle("docker"))).isEqualTo(hangs);
        assertThat(host.choice().lack(handle("wasm"))).isEqualTo(NONE);
        assertThat(host.choice().lack(container("osmia/host:1"))).isEqualTo(NONE);
    }

    @Test
    void anExecutorThatHangsBeforeItHasDescribedItselfMayBeTheOneThatIsMissing() {
        DescribedExecutor silent = new DescribedExecutor("docker", true);
        silent.describes(null);
        executors.add(silent, 1);
        executors.of(Set.of(1L)).forEach(ExecutorRegistryTest::hang);
        assertThat(host.choice().lack(container("alpine"))).contains("does not return from start");
        assertThat(host.choice().lack(handle("docker"))).contains("does not return from start");
    }

    private static ExecutorDescription dockerBehindALink() {
        return new ExecutorDescription("docker", "1.0.0", true, "", Set.of("*"), Set.of(), Set.of(), Set.of(1),
                Map.of(EngineChoice.YIELDS_TO, "podman"), "", List.of());
    }

    @Test
    void anExecutorThatYieldsGetsTasksIfItIsSelected() {
        install("podman");
        executors.add(new DescribedExecutor(dockerBehindALink()));
        assertThat(runs("alpine")).isEqualTo("podman");
        host.choice().containersBy("docker");
        assertThat(runs("alpine")).isEqualTo("docker");
    }

    @Test
    void anExecutorDoesNotYieldToOneThatNeverWorks() {
        AtomicLong now = new AtomicLong();
        EngineChoice choice = new EngineChoice(now::get);
        assertThat(choice.allows(dockerBehindALink(), Set.of())).isFalse();
        now.set(EngineChoice.WAIT.toNanos());
        assertThat(choice.allows(dockerBehindALink(), Set.of())).isTrue();
        assertThat(choice.allows(dockerBehindALink(), Set.of("podman"))).isFalse();
    }
}
