package io.osmia.embed;

import io.osmia.api.executor.Executor;
import io.osmia.api.scaling.MetricSource;
import io.osmia.api.scheduling.ConstraintEvaluator;
import io.osmia.api.scheduling.NodeFilter;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.client.plugin.Command;
import io.osmia.client.plugin.Controller;
import io.osmia.embed.flags.CertificateFolder;
import io.osmia.embed.flags.FlagRules;
import io.osmia.embed.flags.UsageException;
import io.osmia.embed.internal.NodeSetup;
import io.osmia.embed.internal.NodeSetup.PluginObject;
import io.osmia.settings.node.NodeSetting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Describes a node, with the choices that the flags of {@code osmia node} offer. Only the state directory is required. A new node
 * founds a cluster unless it is told to {@link #join} one; a node with state continues in its cluster. Values are checked at the
 * start. Not thread-safe; it can start its node again after that has ended.
 */
public final class NodeBuilder {

    private static final Duration START_BOUND = Duration.ofMinutes(1);

    private final Map<NodeSetting, String> flags = new EnumMap<>(NodeSetting.class);
    private final Map<String, Map<String, String>> settings = new TreeMap<>();
    private final List<PluginObject> objects = new ArrayList<>();
    private final List<Path> jars = new ArrayList<>();
    private final List<Consumer<NodeState>> listeners = new ArrayList<>();
    private @Nullable Path installation;

    NodeBuilder() {
        // Unlike the launcher, a library opens no port to other machines unless it is told to.
        setting("io.osmia.node", "listen.remote", "127.0.0.1:0");
    }

    /** The directory for all state of this node; it is created if it is missing. */
    public NodeBuilder stateDir(Path dir) {
        return set(NodeSetting.STATE_DIR, dir.toString());
    }

    /** The node's name in the cluster; by default the machine's host name. */
    public NodeBuilder hostname(String name) {
        return set(NodeSetting.HOSTNAME, name);
    }

    /**
     * Where a manager accepts nodes and clients, as {@code host:port}; raft uses the next port. By default both are free ports on
     * loopback, and differ at each start.
     */
    public NodeBuilder listen(String address) {
        return set(NodeSetting.LISTEN_REMOTE_API, address);
    }

    /** The address that other nodes use for this manager, if it differs from the one on which it listens. */
    public NodeBuilder advertise(String address) {
        return set(NodeSetting.ADVERTISE_REMOTE_API, address);
    }

    /**
     * Joins a cluster at the first start.
     *
     * @param manager {@code host:port} of any manager
     * @param token decides whether the node becomes a worker or a manager
     */
    public NodeBuilder join(String manager, String token) {
        return set(NodeSetting.JOIN_ADDR, manager).set(NodeSetting.JOIN_TOKEN, token.strip());
    }

    /** Ends the node's tasks when it stops. By default they run on, and the next start takes them over. */
    public NodeBuilder stopTasksOnClose() {
        return set(NodeSetting.STOP_TASKS_ON_EXIT, "true");
    }

    /**
     * Sets any flag of {@code osmia node}, such as {@code flag("--availability", "drain")}.
     *
     * @param value {@code true} or {@code false} for a flag without an argument
     * @throws NodeException if there is no such flag
     */
    public NodeBuilder flag(String name, String value) {
        try {
            return set(FlagRules.named(name), value);
        } catch (UsageException e) {
            throw new NodeException(String.valueOf(e.getMessage()), e);
        }
    }

    private NodeBuilder set(NodeSetting flag, String value) {
        flags.put(flag, value);
        return this;
    }

    /**
     * Sets a key of the configuration file {@code conf/COMPONENT.cfg}. Files in the state directory take precedence, and flags take
     * precedence over both.
     *
     * @param component for example {@code io.osmia.executor.process}
     * @throws NodeException if the name of the component is not valid
     */
    public NodeBuilder setting(String component, String key, String value) {
        if (!component.matches("\\w[\\w.-]*")) {
            throw new NodeException(
                    "'" + component + "' is not the name of a component, such as io.osmia.executor.process");
        }
        settings.computeIfAbsent(component, name -> new TreeMap<>()).put(key, value);
        return this;
    }

    /** Adds an executor. The node detaches it when it stops, so most executors serve one start of one node. */
    public NodeBuilder executor(Executor executor) {
        return add(Executor.class, executor);
    }

    /** Adds a strategy. Give it to every manager, because the leader places the tasks. */
    public NodeBuilder strategy(SchedulingStrategy strategy) {
        return add(SchedulingStrategy.class, strategy);
    }

    /** Adds an evaluator of constraints. Give it to every manager. */
    public NodeBuilder evaluator(ConstraintEvaluator evaluator) {
        return add(ConstraintEvaluator.class, evaluator);
    }

    /** Adds a filter of nodes. Give it to every manager. */
    public NodeBuilder filter(NodeFilter filter) {
        return add(NodeFilter.class, filter);
    }

    /** Adds a source of metrics for autoscaling. Give it to every manager. */
    public NodeBuilder metricSource(MetricSource source) {
        return add(MetricSource.class, source);
    }

    /** Adds a controller, which runs while this node leads. Give it to every manager. */
    public NodeBuilder controller(Controller controller) {
        return add(Controller.class, controller);
    }

    /** Adds a command to the command line of this manager's users. */
    public NodeBuilder command(Command command) {
        return add(Command.class, command);
    }

    private <T> NodeBuilder add(Class<T> type, T plugin) {
        objects.add(new PluginObject(type, plugin));
        return this;
    }

    /** Adds a plugin as a jar. Like a shipped plugin it has its own class loader, and can be replaced while the node runs. */
    public NodeBuilder plugin(Path jar) {
        jars.add(jar.toAbsolutePath());
        return this;
    }

    /** Adds a listener, which gets every state from the first to the last, in order. All listeners of a node share one thread. */
    public NodeBuilder listener(Consumer<NodeState> listener) {
        listeners.add(listener);
        return this;
    }

    /**
     * Runs the node as the launcher does: with the plugins, configuration files and defaults of an installation, instead of those
     * of the class path and of {@link #setting}. The jars of its {@code system/} have to be on the class path. The node then also
     * sets the JVM's factories for URL handlers.
     */
    public NodeBuilder installation(Path home) {
        installation = home.toAbsolutePath();
        return this;
    }

    /**
     * Starts the node, and waits at most a minute until it is {@linkplain NodeState.Phase#READY ready}.
     *
     * @throws NodeException if it does not become ready; it has ended then
     */
    public EmbeddedNode start() {
        EmbeddedNode node = launch();
        try {
            node.await(state -> state.phase() == NodeState.Phase.READY, START_BOUND);
            return node;
        } catch (NodeException e) {
            node.close();
            throw e;
        }
    }

    /**
     * Starts the node without waiting. Use it to start several managers of an existing cluster, since none of them is ready before
     * most of them run.
     *
     * @throws NodeException if a value is invalid, or the state directory cannot be locked; later failures are in the node's state
     */
    public EmbeddedNode launch() {
        String dir = flags.get(NodeSetting.STATE_DIR);
        if (dir == null) {
            throw new NodeException("a node needs a state directory; name one with stateDir");
        }
        for (Path jar : jars) {
            if (!Files.isRegularFile(jar) || !jar.toString().endsWith(".jar")) {
                throw new NodeException("the plugin " + jar + " is not a jar file; name the jar that its build made");
            }
        }
        if (installation == null) {
            if (flags.containsKey(NodeSetting.LOG_LEVEL)) {
                throw new NodeException(
                        "--log-level has no effect here; set the level of io.osmia in the program's logging");
            }
            LibraryCheck.run();
        }
        Path stateDir = Path.of(dir).toAbsolutePath().normalize();
        return new EmbeddedNode(
                new NodeSetup(stateDir, checkedFlags(stateDir), settings, objects, jars, installation), listeners);
    }

    private Map<NodeSetting, String> checkedFlags(Path stateDir) {
        Map<NodeSetting, String> values = new EnumMap<>(flags);
        if (CertificateFolder.of(stateDir).holdsNode()) {
            values.remove(NodeSetting.JOIN_TOKEN); // no longer needed, and may be outdated
        }
        try {
            FlagRules.checkAll(values);
            FlagRules.checkJoining(values, stateDir);
            return values;
        } catch (UsageException e) {
            throw new NodeException(String.valueOf(e.getMessage()), e);
        }
    }
}
