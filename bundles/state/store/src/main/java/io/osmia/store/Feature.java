package io.osmia.store;

import io.osmia.model.AddressWait;
import io.osmia.model.ContainerTasks;
import io.osmia.model.PredefinedNetworks;
import io.osmia.model.PrivateResources;
import io.osmia.model.RegistryAuth;
import io.osmia.model.SecretVariables;
import io.osmia.settings.BackupSettings;
import io.osmia.settings.ClusterLimit;
import io.osmia.settings.DockerSocket;
import io.osmia.settings.OneOffJobs;
import io.osmia.settings.PortAddresses;
import io.osmia.settings.ProbeLabels;
import io.osmia.settings.RenewalAction;
import io.osmia.settings.RouteLabels;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.Setting;
import io.osmia.settings.StrategyWeight;
import io.osmia.settings.VolumePolicy;
import io.osmia.settings.node.OptionalBundle;
import io.osmia.wire.Ipv6Visitors;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.VolumeKeys;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.ClusterSpec;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.SecretSpec;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.VolumeSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The features that nodes below some {@link io.osmia.model.FeatureLevel} would ignore or reject (rule 8.9), and the
 * objects that use them. Sets are sorted by level, the highest first, so the first decides which nodes are too old.
 * {@link ServiceSettings} declares the features that labels of a service turn on.
 */
public record Feature(int level, String text) {

    public static final Feature PORT_ADDRESS = of(ServiceSettings.PORT_ADDRESSES.gate());
    public static final Feature SLOT_ADDRESS = new Feature(8, "waiting for the address of a slot");
    public static final Feature FORWARD = new Feature(8, "forwarding a port");
    public static final Feature PROBE_URL = new Feature(8, "a probe with HTTPS or a name");
    public static final Feature DEPLOYMENTS = new Feature(7, "a deployment by the leader");
    public static final Feature STOPPED_SLOT = new Feature(7, "stopping or restarting one slot");
    public static final Feature PRIORITY = of(ServiceSettings.PRIORITY.gate());
    public static final Feature IPV6 = new Feature(6, "a published port on IPv6");
    public static final Feature WIREGUARD = new Feature(6, "WireGuard for all networks");
    public static final Feature REHEARSAL = new Feature(5, "a rehearsal");
    public static final Feature COMBINED_STRATEGIES = new Feature(6, "a combination of strategies");
    public static final Feature GIT = new Feature(6, "a stack that follows git");
    public static final Feature LIMITS = new Feature(6, "a changed limit of routes or of a team's share");
    public static final Feature TEAMS = new Feature(4, "a team");
    public static final Feature PLUGIN_SETTINGS = new Feature(4, "a setting of a plugin");
    public static final Feature PRIVATE_RESOURCE = new Feature(4, "a private resource");
    public static final Feature BACKUPS = new Feature(4, "a setting for backups");
    public static final Feature NO_BACKUPS = new Feature(4, "turning backups off");
    public static final Feature SECRET_OPTIONS = new Feature(4, "a secret with options for its provider");
    public static final Feature SECRET_VARIABLE = new Feature(4, "a secret in a variable");
    public static final Feature ISSUERS = new Feature(4, "a trusted issuer");
    public static final Feature CONTAINERS = new Feature(3, "a container without a service");
    public static final Feature LOCAL_VOLUMES = new Feature(4, "keeping or moving a local volume");
    public static final Feature ALERTS = new Feature(4, "an alert");
    public static final Feature REBALANCE = new Feature(3, "a rebalance");
    public static final Feature REGISTRY_LOGIN = new Feature(2, "a stored login to a registry");
    public static final Feature ADOPTED_STORAGE = new Feature(2, "a volume with existing storage");
    public static final Feature PREDEFINED_NETWORK = new Feature(2, "the network host or bridge");
    public static final Feature ADDRESS_POOL = new Feature(2, "a default address pool");
    public static final Feature NAME_SERVER = new Feature(2, "a name server for a task with networks");
    public static final Feature HOST_PORT = new Feature(2, "a port in mode host for a task with networks");

    /** The kind of resources that needs {@link #GIT}. */
    public static final String GIT_KIND = "git.stack";

    private static final Map<Feature, OptionalBundle> BUNDLES = Map.of(
            of(ServiceSettings.AUTOSCALE.gate()), OptionalBundle.AUTOSCALER,
            of(ServiceSettings.BACKUP.gate()), OptionalBundle.BACKUPS,
            of(ServiceSettings.DOCKER_SOCKET.gate()), OptionalBundle.DOCKER_API,
            BACKUPS, OptionalBundle.BACKUPS,
            CONTAINERS, OptionalBundle.CONTAINERS);

    private static final Comparator<Feature> HIGHEST_FIRST =
            Comparator.comparingInt(Feature::level).reversed().thenComparing(Feature::text);

    private static Feature of(Setting.Gate gate) {
        return new Feature(gate.level(), gate.feature());
    }

    /** The optional bundle that implements it (rule 8.10). */
    public Optional<OptionalBundle> bundle() {
        return Optional.ofNullable(BUNDLES.get(this));
    }

    /** Whether the node needs the features of managers: it is one, or its promotion or demotion is under way. */
    public static boolean mayLead(Node node) {
        return node.getRole() == NodeRole.MANAGER || node.getSpec().getDesiredRole() == NodeRole.MANAGER;
    }

    /** The start of a message to users. */
    public String requirement() {
        return text + " needs feature level " + level;
    }

    /** The features that the managers need for a service. */
    public static Set<Feature> of(ServiceSpec spec) {
        Set<Feature> used = new TreeSet<>(HIGHEST_FIRST);
        ServiceSettings.TABLE.gates(spec).forEach(gate -> used.add(of(gate)));
        if (combinesStrategies(spec.getAnnotations())) {
            used.add(COMBINED_STRATEGIES);
        }
        if (!SecretVariables.names(spec.getTask().getContainer().getEnvList()).isEmpty()) {
            used.add(SECRET_VARIABLE);
        }
        if (ProbeLabels.hasTlsOrName(spec.getTask())) {
            used.add(PROBE_URL);
        }
        if (PortAddresses.namesIpv6(spec.getAnnotations())) {
            used.add(IPV6);
        }
        if (NetworkUse.named(spec).stream().anyMatch(network -> PredefinedNetworks.is(network.getTarget()))) {
            used.add(PREDEFINED_NETWORK);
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
        Set<Feature> used = new TreeSet<>(HIGHEST_FIRST);
        if (task.getServiceAnnotations().containsLabels(ServiceSettings.PORT_ADDRESSES.key())) {
            used.add(PORT_ADDRESS);
        }
        if (PortAddresses.namesIpv6(task.getServiceAnnotations())) {
            used.add(IPV6);
        }
        if (RouteLabels.needIngress(task.getServiceAnnotations())) {
            used.add(of(ServiceSettings.ROUTE.gate()));
        }
        if (!SecretVariables.names(task.getSpec().getContainer().getEnvList()).isEmpty()) {
            used.add(SECRET_VARIABLE);
        }
        if (task.getSpec().getContainer().containsLabels(ServiceSettings.ON_SECRET_RENEWAL.key())
                && !RenewalAction.of(task.getSpec()).restarts()) {
            used.add(of(ServiceSettings.ON_SECRET_RENEWAL.gate()));
        }
        if (ProbeLabels.readiness(task.getSpec()).isPresent()) {
            used.add(of(ServiceSettings.READY.gate()));
        }
        if (!ProbeLabels.roles(task.getSpec()).isEmpty()) {
            used.add(of(ServiceSettings.ROLE.gate()));
        }
        if (task.getServiceAnnotations().containsLabels(ServiceSettings.REVERSE_NAME.key())) {
            used.add(of(ServiceSettings.REVERSE_NAME.gate()));
        }
        if (task.getServiceAnnotations().containsLabels(ServiceSettings.EXCLUSIVE_ROLES.key())) {
            used.add(of(ServiceSettings.EXCLUSIVE_ROLES.gate()));
        }
        if (ProbeLabels.hasTlsOrName(task.getSpec())) {
            used.add(PROBE_URL);
        }
        if (AddressWait.is(task)) {
            used.add(SLOT_ADDRESS);
        }
        if (OneOffJobs.is(task.getSpec())) {
            used.add(of(ServiceSettings.ONE_OFF.gate()));
        }
        if (ContainerTasks.is(task)) {
            used.add(CONTAINERS);
        }
        if (DockerSocket.of(task).isServed()) {
            used.add(of(ServiceSettings.DOCKER_SOCKET.gate()));
        }
        if (!PredefinedNetworks.overlays(task).isEmpty()) {
            used.addAll(withNetworks(task.getSpec(), task.getEndpoint().getPortsList()));
        }
        return used;
    }

    private static boolean combinesStrategies(Annotations annotations) {
        return StrategyWeight.isCombination(annotations.getLabelsOrDefault(ServiceSettings.STRATEGY.key(), ""));
    }

    private static Set<Feature> withNetworks(TaskSpec task, List<PortConfig> ports) {
        Set<Feature> used = new TreeSet<>(HIGHEST_FIRST);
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
        Set<Feature> used = new TreeSet<>(HIGHEST_FIRST);
        if (combinesStrategies(spec.getAnnotations())) {
            used.add(COMBINED_STRATEGIES);
        }
        for (Setting<?> setting : ServiceSettings.AUTO_UPDATES) {
            if (spec.getAnnotations().containsLabels(setting.key()) && !setting.gate().feature().isEmpty()) {
                used.add(of(setting.gate()));
            }
        }
        if (ClusterLimit.isAnySet(spec)) {
            used.add(LIMITS);
        }
        if (pool) {
            used.add(ADDRESS_POOL);
        }
        if (spec.getAnnotations().containsLabels(BackupSettings.REHEARSAL)) {
            used.add(REHEARSAL);
        }
        Map<String, String> backups = BackupSettings.labels(spec);
        if (!backups.isEmpty()) {
            used.add(backups.equals(Map.of(BackupSettings.SCHEDULE, "off")) ? NO_BACKUPS : BACKUPS);
        }
        if (Ipv6Visitors.isOn(spec)) {
            used.add(IPV6);
        }
        if (NetworkUse.allEncrypted(spec)) {
            used.add(WIREGUARD);
        }
        if (VolumePolicy.of(spec) == VolumePolicy.STAY) {
            used.add(LOCAL_VOLUMES);
        }
        return used;
    }

    /**
     * The features that the managers need for a volume. An older leader would delete adopted storage together with the
     * volume.
     */
    public static Set<Feature> of(VolumeSpec spec) {
        return spec.getAnnotations().containsLabels(VolumeKeys.ADOPT) ? Set.of(ADOPTED_STORAGE) : Set.of();
    }

    /** The features that the managers need for a secret. */
    public static Set<Feature> of(SecretSpec spec) {
        return spec.getDriver().getOptionsCount() > 0 ? Set.of(SECRET_OPTIONS) : Set.of();
    }

    /** A feature of the highest level that a stored object uses. Reads all services. */
    public static Optional<Feature> highestInUse(View view) {
        Set<Feature> used = new TreeSet<>(HIGHEST_FIRST);
        view.find(Table.SERVICES, By.ALL).forEach(service -> used.addAll(of(service.getSpec())));
        view.find(Table.CLUSTERS, By.ALL).forEach(cluster -> used.addAll(of(cluster.getSpec())));
        view.find(Table.VOLUMES, By.ALL).forEach(volume -> used.addAll(of(volume.getSpec())));
        view.find(Table.SECRETS, By.ALL).forEach(secret -> used.addAll(of(secret.getSpec())));
        if (!view.find(Table.SECRETS, By.namePrefix(RegistryAuth.SECRET_PREFIX)).isEmpty()) {
            used.add(REGISTRY_LOGIN);
        }
        if (!RecordKind.PLUGIN_SETTINGS.keys(view).isEmpty()) {
            used.add(PLUGIN_SETTINGS);
        }
        if (!RecordKind.ISSUERS.keys(view).isEmpty()) {
            used.add(ISSUERS);
        }
        if (view.find(Table.RESOURCES, By.ALL).stream().anyMatch(one -> PrivateResources.is(one.getAnnotations()))) {
            used.add(PRIVATE_RESOURCE);
        }
        if (!view.find(Table.RESOURCES, new By.Kind(GIT_KIND)).isEmpty()) {
            used.add(GIT);
        }
        if (!RecordKind.DATA_SLOTS.withTerm(view, RecordKind.STOPPED).isEmpty()) {
            used.add(STOPPED_SLOT);
        }
        if (!StoredAlerts.all(view).isEmpty()) {
            used.add(ALERTS);
        }
        if (!view.find(Table.TASKS, new By.Runtime(ContainerTasks.KIND)).isEmpty()) {
            used.add(CONTAINERS);
        }
        if (!view.find(Table.RESOURCES, new By.Kind(Teams.KIND)).isEmpty()) {
            used.add(TEAMS);
        }
        return used.stream().findFirst();
    }

    /** Why a node below the level cannot become a manager of a cluster that uses the feature (rule 8.9.4). */
    public String refusalOfManager(String nodeId) {
        return "node " + nodeId + " is too old to become a manager: " + requirement()
                + ", and the cluster uses it; upgrade the node first";
    }
}
