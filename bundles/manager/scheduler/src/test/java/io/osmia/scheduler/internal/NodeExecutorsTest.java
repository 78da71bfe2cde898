package io.osmia.scheduler.internal;

import static io.osmia.scheduler.internal.FiltersTest.plugins;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.model.ExecutorClaims;
import io.osmia.scheduler.Objection;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which tasks a node can run, given its executors. */
class NodeExecutorsTest {

    private final Scene scene = new Scene();

    @BeforeEach
    void aService() {
        scene.service("s", 1, Map.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "osmia/host",
        "osmia/host:1.2",
        "docker.io/osmia/host",
        "osmia/host@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"
    })
    void hostProcessesNeedTheProcessExecutor(String image) {
        scene.node("n1", plugins("Executor/docker@1.0.0"));
        scene.node("n2", plugins("Executor/process@1.0.0"));
        scene.start();
        String task = scene.task("s", image(image));
        scene.run();
        assertThat(scene.nodeOf(task)).isEqualTo("n2");
    }

    @Test
    void aProcessWithFilesWaitsForANodeThatIsolatesIt() {
        processNode("plain");
        scene.start();
        Consumer<Task.Builder> secret = image("osmia/host")
                .andThen(task -> task.getSpecBuilder().getContainerBuilder().addSecretsBuilder().setSecretName("key"));
        String file = scene.task("s", secret);
        String variable = scene.task("s",
                secret.andThen(task -> task.getSpecBuilder().getContainerBuilder().addEnv("KEY={{secret \"key\"}}")));
        scene.run();
        assertThat(scene.nodeOf(variable)).isEqualTo("plain");
        assertThat(scene.error(file)).contains("get no secrets or configs as files on 1 node", "mode = isolated");

        processNode("isolated");
        scene.run();
        assertThat(scene.nodeOf(file)).isEqualTo("isolated");
    }

    private void processNode(String mode) {
        scene.node(mode, plugins("Executor/process@1.0.0")
                .andThen(
                        node -> node.getDescriptionBuilder().getEngineBuilder().putLabels("osmia.process.mode", mode)));
    }

    @Test
    void imagesNeedAContainerEngine() {
        scene.node("n1", plugins("Executor/process@1.0.0"));
        scene.node("n2", plugins("Executor/process@1.0.0", "Executor/podman@1.0.0"));
        scene.start();
        String task = scene.task("s", image("alpine"));
        scene.run();
        assertThat(scene.nodeOf(task)).isEqualTo("n2");
    }

    @Test
    void genericTasksNeedTheExecutorOfTheirKind() {
        scene.node("n1", plugins("Executor/docker@1.0.0"));
        scene.node("n2", plugins("Executor/firecracker@1.0.0"));
        scene.node("n3", plugins("Executor/process@1.0.0"));
        scene.start();
        String other = scene.task("s", generic("FireCracker"));
        String process = scene.task("s", generic("process"));
        scene.run();
        assertThat(scene.nodeOf(other)).isEqualTo("n2");
        assertThat(scene.nodeOf(process)).isEqualTo("n3");
    }

    @Test
    void aNodeGetsOnlyWhatItsExecutorsTake() {
        scene.node("n1", claims(new ExecutorClaims("docker", true, Set.of(), Set.of(), false)));
        scene.node("n2", claims(new ExecutorClaims("vendor", true, Set.of("docker.io/acme/vm"), Set.of(), false)));
        scene.start();
        String vendors = scene.task("s", image("acme/vm:2"));
        String other = scene.task("s", image("alpine"));
        scene.run();
        assertThat(scene.nodeOf(vendors)).isEqualTo("n2");
        assertThat(scene.error(other)).isEqualTo("no suitable node (no executor for image alpine on 2 nodes)");
    }

    @Test
    void aSingleNodeSaysWhatItLacks() {
        scene.node("n1", plugins("Executor/docker@1.0.0"));
        Task.Builder task = Task.newBuilder();
        image("osmia/host").accept(task);
        assertThat(reasons(task)).containsExactly("no executor for image osmia/host");
        image("alpine").accept(task);
        assertThat(reasons(task)).isEmpty();
        task.addNetworksBuilder();
        assertThat(reasons(task)).containsExactly("its executor cannot join networks");
    }

    private List<String> reasons(Task.Builder task) {
        InstalledRules rules = new InstalledRules(new PlacementPlugins());
        return rules.byNode(scene.simulation.store().view(), task.build()).get("n1").stream().map(Objection::text)
                .toList();
    }

    private static Consumer<Node.Builder> claims(ExecutorClaims claims) {
        return plugins("Executor/" + claims.kind() + "@1.0.0").andThen(node -> node.getDescriptionBuilder()
                .getEngineBuilder()
                .putAllLabels(claims.labels()));
    }

    @Test
    void aNodeThatKnowsNothingOfExecutorsIsAContainerEngine() {
        scene.node("n1", plugins("Volume/local"));
        scene.start();
        String task = scene.task("s", image("alpine"));
        String host = scene.task("s", image("osmia/host"));
        scene.run();
        assertThat(scene.nodeOf(task)).isEqualTo("n1");
        assertThat(scene.error(host)).isEqualTo("no suitable node (no executor for image osmia/host on 1 node)");
    }

    @Test
    void anImageThatNobodyCanRun() {
        scene.node("n1", plugins("Executor/process@1.0.0"));
        scene.node("n2", plugins("Executor/process@1.0.0"));
        scene.start();
        String task = scene.task("s", image("nginx:1.27"));
        scene.run();
        assertThat(scene.error(task)).isEqualTo("no suitable node (no executor for image nginx:1.27 on 2 nodes)");
        String generic = scene.task("s", generic("wasm"));
        scene.run();
        assertThat(scene.error(generic))
                .isEqualTo("no suitable node (no executor for generic kind wasm on 2 nodes)");
    }

    @Test
    void whyAnExecutorIsOffIsSaid() {
        scene.node("n1", off("process", "mode isolated needs root"));
        scene.node("n2", off("process", "mode isolated needs root").andThen(off("podman", "no socket")));
        scene.node("n3", node -> node.getDescriptionBuilder()
                .getEngineBuilder()
                .putLabels("osmia.executor.process", "off"));
        scene.start();
        String host = scene.task("s", image("osmia/host"));
        String alpine = scene.task("s", image("alpine"));
        scene.run();
        assertThat(scene.error(host)).isEqualTo("no suitable node (no executor for image osmia/host on 3 nodes;"
                + " 2 nodes: mode isolated needs root; 1 node: process is off)");
        assertThat(scene.error(alpine))
                .isEqualTo("no suitable node (no executor for image alpine on 3 nodes; 1 node: no socket)");
    }

    private static Consumer<Node.Builder> off(String kind, String why) {
        return node -> node.getDescriptionBuilder().getEngineBuilder().putAllLabels(ExecutorClaims.off(kind, why));
    }

    private static Consumer<Task.Builder> image(String image) {
        return task -> task.getSpecBuilder().getContainerBuilder().setImage(image);
    }

    private static Consumer<Task.Builder> generic(String kind) {
        return task -> task.getSpecBuilder().getGenericBuilder().setKind(kind);
    }
}
