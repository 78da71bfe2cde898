package io.osmia.agent.internal.session;

import com.google.protobuf.ByteString;
import io.osmia.agent.internal.hosting.InstalledRuntime;
import io.osmia.agent.internal.hosting.TaskHost;
import io.osmia.api.executor.EngineSocket;
import io.osmia.api.executor.ExecutorDescription;
import io.osmia.model.ContainerTasks;
import io.osmia.model.ExecutorClaims;
import io.osmia.model.FeatureLevel;
import io.osmia.model.NodeMachine;
import io.osmia.model.NodeRestart;
import io.osmia.model.PredefinedNetworks;
import io.osmia.roles.Credentials;
import io.osmia.roles.NodeInstance;
import io.osmia.settings.HostAccessLabels;
import io.osmia.settings.node.OptionalBundle;
import io.osmia.templates.TaskData;
import io.osmia.wire.DockerFolders;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.swarmkit.EngineDescription;
import io.osmia.wire.swarmkit.NodeDescription;
import io.osmia.wire.swarmkit.NodeTLSInfo;
import io.osmia.wire.swarmkit.Platform;
import io.osmia.wire.swarmkit.PluginDescription;
import io.osmia.wire.swarmkit.Resources;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The description of this node (rule 6.11.10). It is computed anew each time; equal descriptions are equal messages.
 */
public final class NodeDescriber {

    private static final long NANO = 1_000_000_000L;
    private static final String EXECUTOR_LABEL = "osmia.executor.";
    /** A property that the launcher sets, and the label with its value. */
    private static final String COMMIT = "osmia.commit";
    private static final String NETWORK = "Network";

    private final String hostname;
    private final String version;
    private final Resources resources;
    private final Credentials credentials;
    private final TaskHost host;
    private volatile boolean restarts;
    private volatile String instance = "";
    private volatile String missingBundles = "";

    /** @param resources the resources that tasks may use, without the processors */
    public NodeDescriber(
            String hostname, String version, Resources resources, Credentials credentials, TaskHost host) {
        this.hostname = hostname;
        this.version = version;
        this.resources = resources;
        this.credentials = credentials;
        this.host = host;
    }

    /** The node as templates of tasks see it (rule 9.6.2). */
    TaskData.Node forTemplates(String nodeId) {
        Platform platform = platform();
        return new TaskData.Node(nodeId, hostname, platform.getArchitecture(), platform.getOs());
    }

    private static Platform platform() {
        return Platform.newBuilder()
                .setArchitecture(architecture(System.getProperty("os.arch", "")))
                .setOs(system(System.getProperty("os.name", "")))
                .build();
    }

    /** Lets the leader tell this node from its clones (rule 6.4.7). */
    public void identify(NodeInstance own) {
        instance = own.id();
    }

    /** Rule 8.10.1. */
    public void runsWithout(String bundles) {
        missingBundles = bundles;
    }

    void announceRestart() {
        restarts = true;
    }

    NodeDescription describe() {
        return NodeDescription.newBuilder()
                .setHostname(hostname)
                .setPlatform(platform())
                .setResources(resources.toBuilder()
                        .setNanoCpus(Runtime.getRuntime().availableProcessors() * NANO))
                .setEngine(engine())
                .addAllCsiInfo(host.volumes().describe())
                .setTlsInfo(NodeTLSInfo.newBuilder()
                        .setTrustRoot(ByteString.copyFrom(credentials.rootPem()))
                        .setCertIssuerSubject(ByteString.copyFrom(credentials.issuerSubject()))
                        .setCertIssuerPublicKey(ByteString.copyFrom(credentials.issuerPublicKey())))
                .build();
    }

    /**
     * An available executor appears as a plugin of type Executor, named kind@version, together with the plugins of its
     * engine (rule 6.15.12) and a label with the engine's version; the engine version of the description itself is the
     * version of this node. An unavailable executor appears as labels, so that pending tasks can give the reason.
     * {@link ExecutorClaims} adds labels for what each executor runs. A node without any executor gets a label of its
     * own, since it would otherwise look like a stock container engine.
     */
    private EngineDescription engine() {
        EngineDescription.Builder engine = EngineDescription.newBuilder().setEngineVersion(version);
        TreeSet<PluginDescription> plugins = new TreeSet<>(
                Comparator.comparing(PluginDescription::getType).thenComparing(PluginDescription::getName));
        TreeMap<String, String> labels = new TreeMap<>();
        host.executors().described().stream()
                .sorted(Comparator.comparing(ExecutorDescription::kind).thenComparing(ExecutorDescription::version))
                .forEach(executor -> {
                    if (executor.available()) {
                        plugins.add(plugin("Executor", executor.kind() + "@" + executor.version()));
                        executor.plugins().stream()
                                .filter(offered -> !offered.type().equals(NETWORK)) // the engine's own network drivers are not used
                                .forEach(offered -> plugins.add(plugin(offered.type(), offered.name())));
                        Stream.of(PredefinedNetworks.HOST, PredefinedNetworks.BRIDGE)
                                .filter(network -> executor.honours().contains("networks." + network))
                                .forEach(network -> plugins.add(plugin(NETWORK, network)));
                        labels.putAll(executor.labels());
                        if (executor.kind().equals(DockerFolders.EXECUTOR)) {
                            labels.putAll(absentFolders());
                        }
                        List<String> permissions = HostAccessLabels.permissions(executor.honours());
                        if (!permissions.isEmpty()) {
                            labels.put(HostAccessLabels.nodeLabel(executor.kind()), String.join(",", permissions));
                        }
                        if (!executor.engineVersion().isEmpty()) {
                            labels.put(ExecutorClaims.ENGINE_VERSION + executor.kind(), executor.engineVersion());
                        }
                    } else {
                        labels.putAll(ExecutorClaims.off(executor.kind(), executor.message()));
                    }
                });
        String lack = host.networks().objection();
        if (lack.isEmpty()) {
            plugins.add(plugin(NETWORK, "overlay"));
            labels.putAll(host.networks().labels());
        } else {
            labels.put(NetworkLabels.OFF, lack);
        }
        host.choice().claims().forEach(claims -> labels.putAll(claims.labels()));
        new InstalledRuntime(host).executor()
                .filter(offer -> offer.executor() instanceof EngineSocket socket && socket.engineSocket().isPresent())
                .ifPresent(offer -> labels.put(ContainerTasks.ENGINE_LABEL, offer.description().kind()));
        if (plugins.isEmpty() && labels.isEmpty()) {
            labels.put(EXECUTOR_LABEL + "none", "true");
        }
        if (restarts) {
            labels.put(NodeRestart.LABEL, "true");
        }
        if (!instance.isEmpty()) {
            labels.put(NodeMachine.INSTANCE, instance);
        }
        if (!missingBundles.isEmpty()) {
            labels.put(OptionalBundle.LABEL, missingBundles);
        }
        labels.computeIfAbsent(COMMIT, System::getProperty);
        labels.put(FeatureLevel.LABEL, Integer.toString(FeatureLevel.CURRENT));
        return engine.addAllPlugins(plugins).putAllLabels(labels).build();
    }

    private static Map<String, String> absentFolders() {
        List<String> absent = DockerFolders.ALL.stream().filter(folder -> Files.notExists(Path.of(folder))).toList();
        return absent.isEmpty() ? Map.of() : Map.of(DockerFolders.ABSENT, String.join(",", absent));
    }

    private static PluginDescription plugin(String type, String name) {
        return PluginDescription.newBuilder().setType(type).setName(name).build();
    }

    /** Translates Java's name of an architecture to the one that container engines use. */
    static String architecture(String java) {
        return java.equals("amd64") ? "x86_64" : java;
    }

    static String system(String java) {
        String name = java.toLowerCase(Locale.ROOT);
        if (name.startsWith("windows")) {
            return "windows";
        }
        return name.startsWith("mac") ? "darwin" : name;
    }
}
