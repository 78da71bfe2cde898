package io.osmia.model;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.EngineDescription;
import io.osmia.wire.swarmkit.PluginDescription;
import io.osmia.wire.swarmkit.TaskSpec;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ExecutorNeedTest {

    private static ExecutorNeed image(String image) {
        TaskSpec.Builder task = TaskSpec.newBuilder();
        task.getContainerBuilder().setImage(image);
        return ExecutorNeed.of(task.build());
    }

    private static ExecutorNeed generic(String kind) {
        TaskSpec.Builder task = TaskSpec.newBuilder();
        task.getGenericBuilder().setKind(kind);
        return ExecutorNeed.of(task.build());
    }

    private static ExecutorClaims claims(String kind, boolean available, String... images) {
        return new ExecutorClaims(kind, available, Set.of(images), Set.of(kind), false);
    }

    private static String choice(ExecutorNeed need, ExecutorClaims... executors) {
        return need.choose(List.of(executors)).map(ExecutorClaims::kind).orElse("nobody");
    }

    @Test
    void whoNamesAnImageGoesBeforeWhoRunsAny() {
        ExecutorClaims docker = claims("docker", true, "*");
        ExecutorClaims vendor = claims("vendor", true, "docker.io/acme/vm");
        assertThat(choice(image("acme/vm:2"), docker, vendor)).isEqualTo("vendor");
        assertThat(choice(image("acme/other"), docker, vendor)).isEqualTo("docker");
        assertThat(choice(image("acme/other"), vendor)).isEqualTo("nobody");
    }

    @Test
    void programsOfTheMachineAreNeverContainers() {
        ExecutorClaims docker = claims("docker", true, "*");
        assertThat(choice(image("osmia/host"), docker)).isEqualTo("nobody");
        assertThat(choice(generic("Process"), docker, claims("process", true, "docker.io/osmia/host")))
                .isEqualTo("process");
    }

    @Test
    void theContainerEngineIsAlwaysTheSameAlsoWhileItIsAway() {
        assertThat(choice(image("alpine"), claims("podman", true, "*"), claims("docker", false, "*")))
                .isEqualTo("docker");
    }

    @Test
    void whatANodeSaysIsReadAsItWasMeant() {
        ExecutorClaims away = claims("docker", false, "*");
        ExecutorClaims vendor = claims("vendor", true, "docker.io/acme/vm", "registry.example:5000/b");
        ExecutorClaims nothing = new ExecutorClaims("zero", true, Set.of(), Set.of(), true);
        EngineDescription engine = EngineDescription.newBuilder()
                .putAllLabels(away.labels())
                .putAllLabels(vendor.labels())
                .putAllLabels(nothing.labels())
                .addPlugins(executor("vendor@1.0"))
                .addPlugins(executor("zero@1.0"))
                .build();
        assertThat(ExecutorClaims.of(engine)).containsExactly(away, vendor, nothing);
    }

    @Test
    void aNodeWithoutExecutorsRunsImagesAsDockerDoes() {
        assertThat(ExecutorClaims.of(EngineDescription.getDefaultInstance()))
                .as("a stock container engine")
                .containsExactly(claims("docker", true, "*"));
    }

    private static PluginDescription executor(String name) {
        return PluginDescription.newBuilder().setType("Executor").setName(name).build();
    }
}
