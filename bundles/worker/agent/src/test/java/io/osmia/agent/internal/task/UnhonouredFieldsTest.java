package io.osmia.agent.internal.task;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.TextFormat;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Field values that other clients and managers send. */
class UnhonouredFieldsTest {

    private static final Set<String> EVERYTHING = Set.of("ports", "env", "hostname", "mounts", "command");

    private static Optional<String> first(Task.Builder task, Set<String> honours) {
        return UnhonouredFields.first(task.build(), task.getSpec().getContainer(), honours);
    }

    private static Task.Builder task(String container) throws TextFormat.ParseException {
        ContainerSpec.Builder spec = ContainerSpec.newBuilder();
        TextFormat.merge(container, spec);
        return Tasks.task("t", TaskState.RUNNING, spec.build()).toBuilder();
    }

    /** The docker command sends these fields although the user did not set them. */
    @ParameterizedTest
    @ValueSource(strings = {
        "init {}",
        "init { value: false }",
        "dns_config {}",
        "labels { key: 'osmia.on-secret-renewal' value: 'restart' }",
        "pull_options {}",
        "pull_options { registry_auth: 'e30=' }",
        "privileges { seccomp {} apparmor {} selinux_context {} }",
        "healthcheck { interval {} timeout {} start_period {} start_interval {} }",
        "healthcheck { test: 'NONE' interval {} timeout {} }"
    })
    void whatSaysNoMoreThanItsAbsenceAsksForNothing(String container) throws Exception {
        assertThat(first(task(container), Set.of())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "init { value: true }",
        "stop_grace_period {}",
        "pull_options { registry_auth: 'e31=' }",
        "privileges { apparmor { mode: DISABLED } }",
        "healthcheck { test: 'CMD' test: 'true' }",
        "healthcheck { interval { seconds: 1 } }"
    })
    void whatSaysMoreIsNamed(String container) throws Exception {
        assertThat(first(task(container), Set.of())).contains(container.substring(0, container.indexOf(' ')));
    }

    @Test
    void theUsualAmountsAreNoLimits() throws Exception {
        Task.Builder task = task("");
        task.getSpecBuilder().getResourcesBuilder().getSwapBytesBuilder().setValue(-1);
        task.getSpecBuilder().getResourcesBuilder().getMemorySwappinessBuilder().setValue(-1);
        assertThat(first(task, Set.of())).isEmpty();
        task.getSpecBuilder().getResourcesBuilder().getSwapBytesBuilder().setValue(0);
        assertThat(first(task, Set.of())).contains("resources.swap_bytes");
    }

    @Test
    void networksAreRefused() throws Exception {
        Task.Builder asked = task("");
        asked.getSpecBuilder().addNetworksBuilder().setTarget("overlay");
        assertThat(first(asked, EVERYTHING)).contains("networks");
        Task.Builder attached = task("");
        attached.addNetworksBuilder().addAddresses("10.0.0.3/24");
        assertThat(first(attached, EVERYTHING)).contains("networks");
    }

    @Test
    void portsOfTheWholeClusterAreRefused() throws Exception {
        Task.Builder task = task("");
        task.getEndpointBuilder().getSpecBuilder().addPortsBuilder().setTargetPort(80).setPublishedPort(8080);
        task.addNetworksBuilder().addAddresses("10.0.0.3/24"); // the ingress network
        assertThat(first(task, EVERYTHING)).hasValueSatisfying(
                said -> assertThat(said).startsWith("ports of publish mode ingress"));
    }
}
