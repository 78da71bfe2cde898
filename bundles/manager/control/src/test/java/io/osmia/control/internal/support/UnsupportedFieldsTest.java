package io.osmia.control.internal.support;

import static io.osmia.control.internal.TestCluster.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;
import com.google.protobuf.Any;
import com.google.protobuf.util.Durations;
import io.osmia.control.Refusal;
import io.osmia.wire.swarmkit.ClusterSpec;
import io.osmia.wire.swarmkit.ConfigReference;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.EndpointSpec.ResolutionMode;
import io.osmia.wire.swarmkit.FileTarget;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.RestartPolicy.RestartCondition;
import io.osmia.wire.swarmkit.SecretReference;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateConfig.FailureAction;
import io.osmia.wire.swarmkit.UpdateConfig.UpdateOrder;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class UnsupportedFieldsTest {

    @ParameterizedTest
    @MethodSource
    void whatNobodyHonoursIsRefusedByName(String path, Consumer<ServiceSpec.Builder> change) {
        assertThat(check(change)).contains(Refusal.unimplemented(path + " is not supported yet"));
    }

    static Stream<Arguments> whatNobodyHonoursIsRefusedByName() {
        return Stream.of(
                arguments("spec.networks", change(s -> s.addNetworksBuilder())),
                arguments(
                        "spec.task.container.configs.runtime",
                        container(c -> c.addConfigsBuilder().getRuntimeBuilder())),
                arguments("spec.task.container.mounts.type UNKNOWN_ENUM_VALUE_Type_9",
                        container(c -> c.addMountsBuilder()
                                .setTarget("/a")
                                .setTypeValue(9))));
    }

    @Test
    void whatSomeComponentHonoursPasses() {
        assertThat(check(spec -> {
            spec.getAnnotationsBuilder().putLabels("a", "b");
            spec.getUpdateBuilder().setDelay(Durations.fromSeconds(1)).setFailureAction(FailureAction.ROLLBACK);
            spec.getRollbackBuilder().setOrder(UpdateOrder.START_FIRST);
            spec.getTaskBuilder().setForceUpdate(3);
            spec.getTaskBuilder().getLogDriverBuilder().setName("syslog").putOptions("tag", "a");
            spec.getTaskBuilder().getRestartBuilder().setCondition(RestartCondition.ON_FAILURE);
            spec.getTaskBuilder().getPlacementBuilder().addConstraints("node.id==x");
            spec.getTaskBuilder().getResourcesBuilder().getLimitsBuilder().setNanoCpus(1);
            spec.getTaskBuilder().addNetworksBuilder().setTarget("n").addAliases("a").addAddresses("10.0.0.9");
            spec.getEndpointBuilder().setMode(ResolutionMode.DNSRR).addPortsBuilder().setTargetPort(80);
        }))
                .isEmpty();
        assertThat(check(spec -> spec.getTaskBuilder().getGenericBuilder().setKind("process")
                .setPayload(Any.getDefaultInstance())))
                .isEmpty();
        assertThat(check(spec -> spec.getGlobalBuilder())).isEmpty();
        assertThat(check(spec -> spec.getGlobalJobBuilder())).isEmpty();
        assertThat(check(spec -> spec.getReplicatedJobBuilder().setMaxConcurrent(2).setTotalCompletions(9)))
                .isEmpty();
    }

    /** The API accepts fields that only some executors support; an executor without support rejects the task. */
    @Test
    void whatOnlyAnExecutorMayBeUnableToDoPasses() {
        assertThat(check(container(container -> container
                .setTty(true)
                .setReadOnly(true)
                .addMounts(Mount.newBuilder().setTarget("/a").setType(Mount.Type.TMPFS))
                .addSecrets(SecretReference.newBuilder().setFile(FileTarget.newBuilder().setName("a")))
                .addConfigs(ConfigReference.newBuilder().setFile(FileTarget.newBuilder().setName("a")))
                .putSysctls("a", "b"))))
                .isEmpty();
    }

    /** SwarmKit's clients send empty sub-messages. */
    @Test
    void anEmptyMessageIsNotSet() {
        assertThat(check(spec -> {
            spec.getEndpointBuilder();
            spec.getRollbackBuilder();
            spec.getTaskBuilder().getLogDriverBuilder();
        }))
                .isEmpty();
    }

    private static final Refusal RAFT = Refusal.unimplemented("spec.raft.election_tick is not supported yet");

    private static ClusterSpec.Builder clusterSpec() {
        ClusterSpec.Builder spec = ClusterSpec.newBuilder();
        spec.getRaftBuilder().setElectionTick(10);
        return spec;
    }

    @Test
    void whatIsStoredAlreadyIsNoNews() {
        ClusterSpec stored = clusterSpec().build();
        ClusterSpec.Builder changed = clusterSpec();
        changed.getOrchestrationBuilder().setTaskHistoryRetentionLimit(2);
        assertThat(UnsupportedFields.in(SupportedFields.CLUSTER, changed.build(), stored)).isEmpty();
        assertThat(UnsupportedFields.in(SupportedFields.CLUSTER, changed.build())).contains(RAFT);
    }

    @Test
    void takingAwayIsAChangeToo() {
        ClusterSpec stored = clusterSpec().build();
        assertThat(UnsupportedFields.in(SupportedFields.CLUSTER, ClusterSpec.getDefaultInstance(), stored))
                .contains(RAFT);
    }

    private static Optional<Refusal> check(Consumer<ServiceSpec.Builder> change) {
        ServiceSpec.Builder spec = spec("web");
        change.accept(spec);
        return UnsupportedFields.in(SupportedFields.SERVICE, spec.build());
    }

    private static Consumer<ServiceSpec.Builder> change(Consumer<ServiceSpec.Builder> change) {
        return change;
    }

    private static Consumer<ServiceSpec.Builder> container(Consumer<ContainerSpec.Builder> change) {
        return spec -> change.accept(spec.getTaskBuilder().getContainerBuilder());
    }
}
