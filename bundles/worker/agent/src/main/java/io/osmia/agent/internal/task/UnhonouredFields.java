package io.osmia.agent.internal.task;

import com.google.protobuf.BoolValue;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.Int64Value;
import com.google.protobuf.Message;
import io.osmia.agent.internal.hosting.NodeNetworks;
import io.osmia.model.PredefinedNetworks;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Driver;
import io.osmia.wire.swarmkit.HealthConfig;
import io.osmia.wire.swarmkit.PortConfig.PublishMode;
import io.osmia.wire.swarmkit.ResourceRequirements;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds fields of a task that its executor or this agent does not support: such a task is rejected rather than run
 * without them. A value with the same meaning as an absent field is accepted; the docker command sets many of those in
 * every service.
 */
final class UnhonouredFields {

    /** The field that is not checked, because the image has already determined the executor. */
    private static final String IMAGE = "image";

    /** Means no limit for swap space, and the engine's default for swappiness. */
    private static final Int64Value DEFAULT_AMOUNT = Int64Value.of(-1);

    /** An empty JSON object in base64: sent by clients that have no credentials for the registry. */
    private static final String NO_CREDENTIALS = "e30=";

    private static final List<String> NO_CHECK = List.of("NONE");

    private UnhonouredFields() {}

    /** Protocol name of the first field that is set and not supported. */
    static Optional<String> first(Task task, ContainerSpec container, Set<String> honours) {
        // The node resolves the names and publishes the ports of a task with a network.
        boolean connected = NodeNetworks.needed(task);
        String predefined = PredefinedNetworks.only(task);
        ContainerSpec.Builder forExecutor = container.toBuilder();
        // Osmia's own settings are not for the workload, and have checks of their own.
        container.getLabelsMap().keySet().stream().filter(key -> key.startsWith("osmia."))
                .forEach(forExecutor::removeLabels);
        return files(task, container)
                .or(() -> firstOf((connected ? forExecutor.clearDnsConfig() : forExecutor).build(), "", honours))
                .or(() -> resources(task.getSpec().getResources(), honours))
                .or(() -> logDriver(task, honours))
                .or(() -> connected || predefined.equals(PredefinedNetworks.HOST) ? Optional.empty()
                        : ports(task, honours))
                .or(() -> predefined.isEmpty()
                        ? cluster(task).filter(any -> !honours.contains("networks"))
                        : Optional.of("networks." + predefined).filter(field -> !honours.contains(field)));
    }

    /**
     * Refuses secrets and configs in a generic task: managers do not parse its payload, so they would not send them.
     */
    private static Optional<String> files(Task task, ContainerSpec container) {
        return task.getSpec().hasGeneric() && container.getSecretsCount() + container.getConfigsCount() > 0
                ? Optional.of("secrets and configs of generic tasks; use an image instead")
                : Optional.empty();
    }

    private static Optional<String> firstOf(Message message, String prefix, Set<String> honours) {
        for (Map.Entry<FieldDescriptor, Object> field : message.getAllFields().entrySet()) {
            String name = prefix + field.getKey().getName();
            // A grace period of zero differs from an absent one, so it counts as set.
            boolean isSet = field.getValue() instanceof Duration || asksForSomething(field.getValue());
            if (!name.equals(IMAGE) && isSet && !honours.contains(name)) {
                return Optional.of(name);
            }
        }
        return Optional.empty();
    }

    /**
     * Whether a value differs in meaning from an absent field.
     *
     * @param value value of a field that is set; so a scalar is not at its default, and a list is not empty
     */
    private static boolean asksForSomething(Object value) {
        return switch (value) {
            case BoolValue flag -> flag.getValue();
            case Int64Value amount -> !amount.equals(DEFAULT_AMOUNT);
            case HealthConfig check -> !check.getTestList().equals(NO_CHECK) && asksBelow(check);
            case ContainerSpec.PullOptions pull -> !Set.of("", NO_CREDENTIALS).contains(pull.getRegistryAuth());
            case Message message -> asksBelow(message);
            default -> true;
        };
    }

    private static boolean asksBelow(Message message) {
        return message.getAllFields().values().stream().anyMatch(UnhonouredFields::asksForSomething);
    }

    /** The first resource setting that the executor does not support. Reservations concern the scheduler only. */
    private static Optional<String> resources(ResourceRequirements resources, Set<String> honours) {
        return firstOf(resources.getLimits(), "resources.", honours)
                .or(() -> firstOf(
                        resources.toBuilder().clearLimits().clearReservations().build(), "resources.", honours));
    }

    /** Refuses a log driver of the spec that the executor cannot use. The cluster's default driver is not refused. */
    private static Optional<String> logDriver(Task task, Set<String> honours) {
        return task.getSpec().getLogDriver().equals(Driver.getDefaultInstance()) || honours.contains("log_driver")
                ? Optional.empty()
                : Optional.of("log_driver");
    }

    private static Optional<String> ports(Task task, Set<String> honours) {
        return TaskMapping.hostPorts(task).isEmpty() || honours.contains("ports") ? Optional.empty()
                : Optional.of("ports");
    }

    /** The setting of the task that needs an executor that can join networks, if there is one. */
    private static Optional<String> cluster(Task task) {
        // Checked before the networks: such ports add an ingress network, which the user did not ask for and would not
        // recognize.
        if (TaskMapping.allPorts(task).stream().anyMatch(port -> port.getPublishMode() != PublishMode.HOST)) {
            return Optional.of("ports of publish mode ingress; publish them in mode host");
        }
        return task.getNetworksCount() > 0 || task.getSpec().getNetworksCount() > 0
                ? Optional.of("networks")
                : Optional.empty();
    }
}
