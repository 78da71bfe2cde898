package io.osmia.store;

import io.osmia.model.ContainerTasks;
import io.osmia.model.SecretVariables;
import io.osmia.settings.BackupSettings;
import io.osmia.settings.DockerSocket;
import io.osmia.settings.OneOffJobs;
import io.osmia.settings.ProbeLabels;
import io.osmia.settings.RenewalAction;
import io.osmia.settings.RouteLabels;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.node.OptionalBundle;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.ClusterSpec;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The features that some nodes lack: stock workers (rule 8.9.3), nodes without an optional bundle (rule 8.10), and nodes of the
 * previous release (rule 8.9.2). Sets have the order of the constants.
 */
public enum Feature {
    AUTOSCALING("autoscaling", OptionalBundle.AUTOSCALER),
    VOLUME_BACKUPS("a backup of volumes", OptionalBundle.BACKUPS),
    BACKUPS("a setting for backups", OptionalBundle.BACKUPS),
    CONTAINERS("a container without a service", OptionalBundle.CONTAINERS),
    DOCKER_SOCKET("a Docker socket with swarm routes in a task", OptionalBundle.DOCKER_API),
    READINESS("a readiness probe"),
    ROLE("a role of tasks"),
    REVERSE_NAME("a choice of reverse names"),
    ONE_OFF("a command of 'stack run'"),
    PORT_ADDRESS("a port with an address"),
    ROUTE("a route"),
    SECRET_VARIABLE("a secret in a variable"),
    RENEWAL_ACTION("an action for renewed secrets");

    private final String text;
    private final @Nullable OptionalBundle bundle;

    Feature(String text) {
        this(text, null);
    }

    Feature(String text, @Nullable OptionalBundle bundle) {
        this.text = text;
        this.bundle = bundle;
    }

    /** The subject of a message to users. */
    public String text() {
        return text;
    }

    /** The optional bundle that implements it (rule 8.10). */
    public Optional<OptionalBundle> bundle() {
        return Optional.ofNullable(bundle);
    }

    /** Whether the node needs the features of managers: it is one, or its promotion or demotion is under way. */
    public static boolean mayLead(Node node) {
        return node.getRole() == NodeRole.MANAGER || node.getSpec().getDesiredRole() == NodeRole.MANAGER;
    }

    /** The features that the cluster needs before it accepts a service. */
    public static Set<Feature> of(ServiceSpec spec) {
        Set<Feature> used = EnumSet.noneOf(Feature.class);
        if (ServiceSettings.AUTOSCALE.isSet(spec)) {
            used.add(AUTOSCALING);
        }
        if (ServiceSettings.BACKUP.isSet(spec)) {
            used.add(VOLUME_BACKUPS);
        }
        if (DockerSocket.of(spec).isServed()) {
            used.add(DOCKER_SOCKET);
        }
        return used;
    }

    /** The features that the cluster needs before it accepts its settings. */
    public static Set<Feature> of(ClusterSpec spec) {
        Map<String, String> backups = BackupSettings.labels(spec);
        return backups.isEmpty() || backups.equals(Map.of(BackupSettings.SCHEDULE, "off")) ? Set.of() : Set.of(BACKUPS);
    }

    /**
     * The features that the node of a task needs; a stock worker has none of them. Networks are not included: the claims of
     * executors cover them.
     */
    public static Set<Feature> of(Task task) {
        Set<Feature> used = EnumSet.noneOf(Feature.class);
        Annotations service = task.getServiceAnnotations();
        ContainerSpec container = task.getSpec().getContainer();
        if (service.containsLabels(ServiceSettings.PORT_ADDRESSES.key())) {
            used.add(PORT_ADDRESS);
        }
        if (RouteLabels.needIngress(service)) {
            used.add(ROUTE);
        }
        if (!SecretVariables.names(container.getEnvList()).isEmpty()) {
            used.add(SECRET_VARIABLE);
        }
        if (container.containsLabels(ServiceSettings.ON_SECRET_RENEWAL.key())
                && !RenewalAction.of(task.getSpec()).restarts()) {
            used.add(RENEWAL_ACTION);
        }
        if (ProbeLabels.readiness(task.getSpec()).isPresent()) {
            used.add(READINESS);
        }
        if (!ProbeLabels.roles(task.getSpec()).isEmpty()) {
            used.add(ROLE);
        }
        if (service.containsLabels(ServiceSettings.REVERSE_NAME.key())) {
            used.add(REVERSE_NAME);
        }
        if (OneOffJobs.is(task.getSpec())) {
            used.add(ONE_OFF);
        }
        if (ContainerTasks.is(task)) {
            used.add(CONTAINERS);
        }
        if (DockerSocket.of(task).isServed()) {
            used.add(DOCKER_SOCKET);
        }
        return used;
    }
}
