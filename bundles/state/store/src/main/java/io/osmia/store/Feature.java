package io.osmia.store;

import io.osmia.settings.Autoscale;
import io.osmia.settings.DockerSocket;
import io.osmia.settings.HostAccessLabels;
import io.osmia.settings.NodeLossPolicy;
import io.osmia.settings.PortAddresses;
import io.osmia.settings.RolloutLabels;
import io.osmia.settings.ScheduleLabels;
import io.osmia.settings.StagingLabels;
import io.osmia.wire.ContainerTasks;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.PredefinedNetworks;
import io.osmia.wire.RegistryAuth;
import io.osmia.wire.VolumeKeys;
import io.osmia.wire.swarmkit.ClusterSpec;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.VolumeSpec;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The features that nodes below some {@link io.osmia.wire.FeatureLevel} would ignore or reject (rule 8.9), and the
 * objects that use them. The constants are sorted by level, the highest first, so the first of a set decides which
 * nodes are too old.
 */
public enum Feature {
    PORT_ADDRESS(4, "a port with an address"),
    DOCKER_SOCKET(3, "a Docker socket with swarm routes in a task"),
    CONTAINERS(3, "a container without a service"),
    HOST_ACCESS(3, "a device or privilege of the machine"),
    AUTOSCALING(3, "autoscaling"),
    PERIODIC_JOB(3, "a job with a schedule"),
    START_ORDER(3, "a service that depends on another"),
    NODE_LOSS_POLICY(3, "a policy for lost nodes"),
    MIN_RUNNING(3, "a minimum of running tasks"),
    REBALANCE(3, "a rebalance"),
    CANARY(3, "an update with canaries"),
    BLUE_GREEN(3, "a blue-green update"),
    REGISTRY_LOGIN(2, "a stored login to a registry"),
    ADOPTED_STORAGE(2, "a volume with existing storage"),
    PREDEFINED_NETWORK(2, "the network host or bridge"),
    LIST_STARTING(2, "the label " + NetworkLabels.LIST_STARTING),
    ADDRESS_POOL(2, "a default address pool"),
    NAME_SERVER(2, "a name server for a task with networks"),
    HOST_PORT(2, "a port in mode host for a task with networks");

    private final int level;
    private final String text;

    Feature(int level, String text) {
        this.level = level;
        this.text = text;
    }

    /** The lowest level that has the feature. */
    public int level() {
        return level;
    }

    /** The start of a message to users. */
    public String requirement() {
        return text + " needs feature level " + level;
    }

    /** The features that the managers need for a service. */
    public static Set<Feature> of(ServiceSpec spec) {
        Set<Feature> used = EnumSet.noneOf(Feature.class);
        if (spec.getAnnotations().containsLabels(PortAddresses.LABEL)) {
            used.add(PORT_ADDRESS);
        }
        if (DockerSocket.of(spec).isServed()) {
            used.add(DOCKER_SOCKET);
        }
        if (HostAccessLabels.isUsed(spec.getTask())) {
            used.add(HOST_ACCESS);
        }
        if (Autoscale.isWanted(spec)) {
            used.add(AUTOSCALING);
        }
        if (ScheduleLabels.isPeriodic(spec)) {
            used.add(PERIODIC_JOB);
        }
        if (!RolloutLabels.dependencies(spec).isEmpty()) {
            used.add(START_ORDER);
        }
        if (!NodeLossPolicy.of(spec).replacesAtOnce()) {
            used.add(NODE_LOSS_POLICY);
        }
        if (spec.getAnnotations().containsLabels(RolloutLabels.MIN_RUNNING)) {
            used.add(MIN_RUNNING);
        }
        if (spec.getAnnotations().containsLabels(StagingLabels.CANARY)) {
            used.add(CANARY);
        }
        if (spec.getAnnotations().containsLabels(StagingLabels.ORDER)) {
            used.add(BLUE_GREEN);
        }
        if (NetworkUse.named(spec).stream().anyMatch(network -> PredefinedNetworks.is(network.getTarget()))) {
            used.add(PREDEFINED_NETWORK);
        }
        if (Boolean.parseBoolean(spec.getAnnotations().getLabelsOrDefault(NetworkLabels.LIST_STARTING, ""))) {
            used.add(LIST_STARTING);
        }
        if (NetworkUse.publishes(spec) || !NetworkUse.overlays(spec).isEmpty()) {
            used.addAll(withNetworks(spec.getTask(), spec.getEndpoint().getPortsList()));
        }
        return used;
    }

    /**
     * The features that the node of a task needs. Predefined networks are not included: nodes report them as plugins.
     */
    public static Set<Feature> of(Task task) {
        Set<Feature> used = EnumSet.noneOf(Feature.class);
        if (task.getServiceAnnotations().containsLabels(PortAddresses.LABEL)) {
            used.add(PORT_ADDRESS);
        }
        if (ContainerTasks.is(task)) {
            used.add(CONTAINERS);
        }
        if (DockerSocket.of(task).isServed()) {
            used.add(DOCKER_SOCKET);
        }
        if (!PredefinedNetworks.overlays(task).isEmpty()) {
            used.addAll(withNetworks(task.getSpec(), task.getEndpoint().getPortsList()));
        }
        return used;
    }

    private static Set<Feature> withNetworks(TaskSpec task, List<PortConfig> ports) {
        Set<Feature> used = EnumSet.noneOf(Feature.class);
        if (task.getContainer().getDnsConfig().getNameserversCount() > 0) {
            used.add(NAME_SERVER);
        }
        if (ports.stream().anyMatch(port -> port.getPublishMode() == PortConfig.PublishMode.HOST)) {
            used.add(HOST_PORT);
        }
        return used;
    }

    /** The features that the managers need for the settings of a cluster. */
    public static Set<Feature> of(ClusterSpec spec) {
        boolean pool = !spec.getAnnotations().getLabelsOrDefault(NetworkLabels.POOL, "").isBlank()
                || !spec.getAnnotations().getLabelsOrDefault(NetworkLabels.POOL_MASK_LENGTH, "").isBlank();
        return pool ? Set.of(ADDRESS_POOL) : Set.of();
    }

    /**
     * The features that the managers need for a volume. An older leader would delete adopted storage together with the
     * volume.
     */
    public static Set<Feature> of(VolumeSpec spec) {
        return spec.getAnnotations().containsLabels(VolumeKeys.ADOPT) ? Set.of(ADOPTED_STORAGE) : Set.of();
    }

    /** A feature of the highest level that a stored object uses. Reads all services. */
    public static Optional<Feature> highestInUse(View view) {
        Set<Feature> used = EnumSet.noneOf(Feature.class);
        view.find(Table.SERVICES, By.ALL).forEach(service -> used.addAll(of(service.getSpec())));
        view.find(Table.CLUSTERS, By.ALL).forEach(cluster -> used.addAll(of(cluster.getSpec())));
        view.find(Table.VOLUMES, By.ALL).forEach(volume -> used.addAll(of(volume.getSpec())));
        if (!view.find(Table.SECRETS, By.namePrefix(RegistryAuth.SECRET_PREFIX)).isEmpty()) {
            used.add(REGISTRY_LOGIN);
        }
        if (!view.find(Table.TASKS, new By.Runtime(ContainerTasks.KIND)).isEmpty()) {
            used.add(CONTAINERS);
        }
        return used.stream().findFirst();
    }

    /** Why a node below the level cannot become a manager of a cluster that uses the feature (rule 8.9.4). */
    public String refusalOfManager(String nodeId) {
        return "node " + nodeId + " is too old to become a manager: " + requirement()
                + ", and the cluster uses it; upgrade the node first";
    }
}
