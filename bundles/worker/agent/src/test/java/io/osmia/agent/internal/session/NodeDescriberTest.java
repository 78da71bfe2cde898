package io.osmia.agent.internal.session;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.agent.internal.hosting.DescribedExecutor;
import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.agent.internal.hosting.TaskHost;
import io.osmia.agent.internal.task.FakeExecutor;
import io.osmia.agent.internal.task.FakeMachine;
import io.osmia.api.executor.ExecutorDescription;
import io.osmia.api.executor.ExecutorDescription.EnginePlugin;
import io.osmia.model.ExecutorClaims;
import io.osmia.model.ExecutorNeed;
import io.osmia.model.FeatureLevel;
import io.osmia.model.GenericResources;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.EngineDescription;
import io.osmia.wire.swarmkit.GenericRuntimeSpec;
import io.osmia.wire.swarmkit.NodeDescription;
import io.osmia.wire.swarmkit.PluginDescription;
import io.osmia.wire.swarmkit.Resources;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeDescriberTest {

    private final ExecutorRegistry executors = new ExecutorRegistry();
    private final TaskHost host = new TaskHost(executors);
    private final Resources resources = Resources.newBuilder()
            .setMemoryBytes(1 << 30)
            .addAllGeneric(GenericResources.parse("gpu=a,gpu=b"))
            .build();
    private final NodeDescriber describer =
            new NodeDescriber("host", "0.1.0", resources, new FakeNode("me"), host);

    @Test // rule 6.11.10
    void theDescriptionTellsMachineEngineAndCertificate() {
        NodeDescription description = describer.describe();
        assertThat(description.getHostname()).isEqualTo("host");
        assertThat(description.getResources().getNanoCpus())
                .isEqualTo(Runtime.getRuntime().availableProcessors() * 1_000_000_000L);
        assertThat(description.getResources().getMemoryBytes()).isEqualTo(1 << 30);
        assertThat(description.getResources().getGenericList()).isEqualTo(resources.getGenericList());
        assertThat(description.getEngine().getEngineVersion()).isEqualTo("0.1.0");
        assertThat(description.getEngine().getLabelsMap()).containsEntry("osmia.feature-level",
                Integer.toString(FeatureLevel.CURRENT));
        assertThat(description.getTlsInfo().getTrustRoot().toByteArray()).containsExactly(1);
        assertThat(description.getTlsInfo().getCertIssuerPublicKey().toByteArray()).containsExactly(3);
    }

    @Test
    void theDescriptionDiffersWhenAnExecutorComesAndIsTheSameWhenItHasGone() {
        NodeDescription without = describer.describe();
        FakeExecutor executor = new FakeExecutor(new FakeMachine(), "1.2.0");
        executors.add(executor);
        NodeDescription with = describer.describe();
        assertThat(with.getEngine().getPluginsList())
                .containsExactly(PluginDescription.newBuilder()
                        .setType("Executor")
                        .setName("process@1.2.0")
                        .build());
        assertThat(with.getEngine().getLabelsMap()).containsEntry("fake", "1.2.0");
        assertThat(describer.describe()).isEqualTo(with).isNotEqualTo(without);
        executors.remove(executor);
        assertThat(describer.describe()).isEqualTo(without);
    }

    @Test // rule 6.15.12
    void whatEnginesOfferIsTold() {
        for (String kind : List.of("podman", "docker")) {
            executors.add(new DescribedExecutor(new ExecutorDescription(
                    kind, "1.0.0", true, "", Set.of("*"), Set.of(), Set.of(), Set.of(1), Map.of(),
                    "29." + kind.length(),
                    List.of(new EnginePlugin("Volume", "local"), new EnginePlugin("Log", kind)))));
        }
        EngineDescription engine = describer.describe().getEngine();
        assertThat(engine.getPluginsList())
                .extracting(plugin -> plugin.getType() + " " + plugin.getName())
                .containsExactly(
                        "Executor docker@1.0.0", "Executor podman@1.0.0", "Log docker", "Log podman", "Volume local");
        assertThat(engine.getLabelsMap())
                .containsEntry("osmia.engine.docker", "29.6")
                .containsEntry("osmia.engine.podman", "29.6");
        assertThat(engine.getEngineVersion()).isEqualTo("0.1.0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "docker", "podman"})
    void aSchedulerThatReadsItSendsWhatThisNodeTakes(String containersBy) {
        host.choice().containersBy(containersBy);
        executors.add(runs("process", Set.of(ExecutorClaims.HOST_IMAGE), Set.of("process")));
        executors.add(runs("vendor", Set.of("docker.io/acme/vm"), Set.of("vm")));
        agrees();
        executors.add(runs("podman", Set.of("*"), Set.of()));
        agrees();
        executors.add(runs("docker", Set.of("*"), Set.of()));
        agrees();
    }

    /** Checks that {@link ExecutorNeed} chooses from the description the same executor as the node itself. */
    private void agrees() {
        List<ExecutorClaims> told = ExecutorClaims.of(describer.describe().getEngine());
        for (String image : List.of("osmia/host", "alpine", "acme/vm:3", "registry.example/a")) {
            agrees(told, TaskSpec.newBuilder().setContainer(ContainerSpec.newBuilder().setImage(image)).build());
        }
        for (String kind : List.of("process", "VM", "docker", "other")) {
            agrees(told, TaskSpec.newBuilder().setGeneric(GenericRuntimeSpec.newBuilder().setKind(kind)).build());
        }
    }

    private void agrees(List<ExecutorClaims> told, TaskSpec spec) {
        assertThat(ExecutorNeed.of(spec).choose(told).filter(ExecutorClaims::available).map(ExecutorClaims::kind))
                .as("%s", spec)
                .isEqualTo(host.choice().forTask(Task.newBuilder().setSpec(spec).build())
                        .map(offer -> offer.description().kind()));
    }

    private static DescribedExecutor runs(String kind, Set<String> images, Set<String> genericKinds) {
        return new DescribedExecutor(new ExecutorDescription(
                kind, "1.0.0", true, "", images, genericKinds, Set.of(), Set.of(1), Map.of(), "", List.of()));
    }

    @Test
    void platformsAreNamedAsContainerEnginesNameThem() {
        assertThat(NodeDescriber.architecture("amd64")).isEqualTo("x86_64");
        assertThat(NodeDescriber.architecture("aarch64")).isEqualTo("aarch64");
        assertThat(NodeDescriber.system("Linux")).isEqualTo("linux");
        assertThat(NodeDescriber.system("Windows 11")).isEqualTo("windows");
    }

    @Test
    void theMemoryIsReadInKibibytes() {
        assertThat(MachineMemory.bytes(List.of("MemTotal:       24576 kB", "MemFree: 1 kB"), "MemTotal:"))
                .isEqualTo(24576L * 1024);
        assertThat(MachineMemory.bytes(List.of("nothing"), "MemTotal:")).isZero();
    }
}
