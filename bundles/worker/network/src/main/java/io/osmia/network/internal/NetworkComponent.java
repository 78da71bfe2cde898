package io.osmia.network.internal;

import io.grpc.Channel;
import io.grpc.Status;
import io.osmia.agent.TaskNetworks;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskNetwork;
import io.osmia.network.Finding;
import io.osmia.network.internal.facts.NetworkLeaderCalls;
import io.osmia.network.internal.firewall.MachineFirewall;
import io.osmia.network.internal.kernel.KernelNames;
import io.osmia.network.internal.kernel.LocalMachine;
import io.osmia.network.internal.kernel.Machine;
import io.osmia.network.internal.kernel.MachineFacts;
import io.osmia.network.internal.kernel.MachineInterfaces;
import io.osmia.network.internal.kernel.Namespaces;
import io.osmia.network.internal.overlay.Tunnel;
import io.osmia.network.internal.probes.PathReports;
import io.osmia.roles.LocalAttachments;
import io.osmia.roles.ManagerLink;
import io.osmia.roles.WorkerRole;
import io.osmia.roles.loops.RunningTime;
import io.osmia.settings.StopDelay;
import io.osmia.settings.node.NodeSettings;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.osmia.ConnectContainerRequest;
import io.osmia.wire.osmia.ContainerNetworksGrpc;
import io.osmia.wire.osmia.DisconnectContainerRequest;
import io.osmia.wire.osmia.SilentPath;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The networks of this node. Stopping it touches no interface, table or connection. */
@Component(service = {TaskNetworks.class, ManagerLink.class,
    LocalAttachments.class}, configurationPid = "io.osmia.network")
@Designate(ocd = NetworkComponent.Config.class)
public final class NetworkComponent implements TaskNetworks, ManagerLink, LocalAttachments {

    private static final Logger LOG = LoggerFactory.getLogger(NetworkComponent.class);

    /** Pause between attempts to ask the leader for a task's withdrawal. */
    private static final Duration PAUSE = Duration.ofMillis(200);

    /** Pause between checks of a machine that lacks something for networks or their encryption. */
    private static final Duration RECHECK = Duration.ofSeconds(30);

    /** Settings, file {@code conf/io.osmia.network.cfg}. */
    @ObjectClassDefinition(name = "Networks", description = "The networks of this node")
    @interface Config {
        @AttributeDefinition(description = "UDP port for encrypted networks", min = "1", max = "65535")
        int wireguard_port() default Tunnel.DEFAULT_PORT;

        @AttributeDefinition(description = "Seconds that a task waits before its stop signal until all nodes have removed it from load balancing", min = "0", max = "3600")
        int drain_timeout() default 10;
    }

    private final Duration drainTimeout;
    private final Machine machine = new LocalMachine();
    private final MachineFirewall firewall = new MachineFirewall(machine, Path.of("/"));
    private final Path stateDir;
    private final int wireguardPort;
    private final Tunnel tunnel;
    private final TaskConnector connector;
    private final Thread recheck = Thread.ofVirtual().name("network-requirements").unstarted(this::recheck);

    // Once the thread recheck runs, only it writes these three.
    private volatile NetworkLock claim = NetworkLock.refused("the node's networks have not started");
    private volatile Map<String, String> encryption = Map.of();
    private boolean machineFits;

    /** Guarded by {@code this}. */
    private @Nullable Channel manager;
    /** Null while there is no connection to a manager. Writes are guarded by {@code this}. */
    private volatile @Nullable NetworkLeaderCalls leader;

    @Activate
    public NetworkComponent(@Reference WorkerRole role, @Reference NodeSettings settings, Config config)
            throws IOException, InterruptedException {
        stateDir = settings.stateDir();
        wireguardPort = config.wireguard_port();
        tunnel = new Tunnel(machine, folder(stateDir), role.nodeId(), wireguardPort);
        drainTimeout = Duration.ofSeconds(config.drain_timeout());
        connector =
                new TaskConnector(role.nodeId(), folder(stateDir), machine, tunnel, firewall,
                        new PathReports(this::reportPaths));
        startIfPossible();
        recheck.start();
    }

    private void startIfPossible() throws IOException, InterruptedException {
        Optional<Finding> lack = MachineRequirements.networks(machine, System.getProperty("user.name", ""));
        machineFits = lack.isEmpty();
        NetworkLock lock = machineFits ? claim(machine, stateDir) : NetworkLock.refused(lack.get().toString());
        if (lock.objection().isEmpty()) {
            try {
                Files.createDirectories(folder(stateDir));
                encryption = encryption(machine, tunnel, wireguardPort);
                connector.start();
            } catch (IOException | InterruptedException e) {
                lock.close();
                throw e;
            }
        }
        synchronized (this) {
            claim = lock;
            if (manager != null) {
                up(manager);
            }
        }
    }

    /** A program may be installed while the node runs, and a check may have failed only because the machine was busy with its boot. */
    private void recheck() {
        try {
            while (!machineFits) {
                Thread.sleep(RECHECK);
                startIfPossible();
            }
            while (encryption.containsKey(NetworkLabels.KEY_OFF)) {
                Thread.sleep(RECHECK);
                if (MachineRequirements.encryption(machine).isEmpty()) {
                    encryption = encryption(machine, tunnel, wireguardPort);
                }
            }
        } catch (IOException e) {
            claim = NetworkLock
                    .refused("the node's networks cannot start: " + e + "; correct that and restart the node");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    public static Path folder(Path stateDir) {
        return stateDir.resolve("worker").resolve("networks");
    }

    private static NetworkLock claim(Machine machine, Path stateDir) throws InterruptedException {
        try {
            boolean inUse = !KernelNames.namespaces(KernelNames.NETWORK).isEmpty()
                    && machine.run("ip", "-oneline", "link", "show").lines()
                            .anyMatch(line -> line.matches("\\d+: " + KernelNames.INTERFACE + "\\d.*"));
            return NetworkLock.of(NetworkLock.file(), stateDir, inUse);
        } catch (IOException e) {
            return NetworkLock.refused("the lock for the networks of this machine cannot be taken: " + e);
        }
    }

    /** The labels that tell other nodes how to encrypt for this one, or why they cannot. */
    private static Map<String, String> encryption(Machine machine, Tunnel tunnel, int port)
            throws InterruptedException {
        Optional<Finding> lack = MachineRequirements.encryption(machine);
        try {
            tunnel.requirePort();
            return lack.isPresent()
                    ? Map.of(NetworkLabels.KEY_OFF, lack.get().toString())
                    : Map.of(NetworkLabels.KEY, tunnel.publicKey(), NetworkLabels.TUNNEL_PORT, Integer.toString(port));
        } catch (IOException e) {
            return Map.of(NetworkLabels.KEY_OFF, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public synchronized void up(Channel manager) {
        this.manager = manager;
        closeLeaderCalls();
        if (objection().isEmpty()) {
            leader = new NetworkLeaderCalls(manager, connector.loop()::learn);
        }
    }

    @Override
    public synchronized void down(Channel manager) {
        this.manager = null;
        closeLeaderCalls();
    }

    private void reportPaths(List<SilentPath> paths) {
        if (leader instanceof NetworkLeaderCalls calls) {
            calls.reportPaths(paths);
        }
    }

    private void closeLeaderCalls() {
        NetworkLeaderCalls former = leader;
        leader = null;
        if (former != null) {
            former.close();
        }
    }

    @Override
    public String objection() {
        return claim.objection();
    }

    @Override
    public Map<String, String> labels() {
        Map<String, String> labels = new HashMap<>(encryption);
        labels.put(NetworkLabels.INTERFACES, MachineInterfaces.label());
        labels.put(NetworkLabels.ROUTES, MachineFacts.routes());
        try {
            firewall.rules().ifPresent(rules -> labels.put(NetworkLabels.FIREWALL, rules.label()));
        } catch (IOException e) {
            LOG.debug("networks: the firewall cannot be read", e); // a node with published ports reports that
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return labels;
    }

    @Override
    public TaskNetwork of(String taskId) {
        return connector.of(taskId);
    }

    @Override
    public void writeResolvConf(Task task) throws ExecutorException {
        requireNetworks(task);
        connector.writeResolvConf(task);
    }

    @Override
    public void awaitNetworks(Task task) throws ExecutorException, InterruptedException {
        requireNetworks(task);
        connector.awaitNetworks(task);
    }

    @Override
    public void connect(Task task, OptionalLong holder, List<PortConfig> hostPorts)
            throws ExecutorException, InterruptedException {
        requireNetworks(task);
        connector.connect(task, holder, hostPorts);
    }

    private void requireNetworks(Task task) throws ExecutorException {
        if (!objection().isEmpty()) {
            throw ExecutorException.temporary("task " + task.getId() + ": this node has no networks: " + objection());
        }
    }

    @Override
    public SocketChannel socket(Path namespace) throws IOException {
        return Namespaces.socket(namespace);
    }

    @Override
    public List<PortConfig> hostPorts(String taskId) {
        return connector.hostPorts(taskId);
    }

    @Override
    public Duration awaitWithdrawal(String taskId) throws InterruptedException {
        long end = RunningTime.nanos() + drainTimeout.toNanos();
        for (long left = drainTimeout.toNanos(); left > 0; left = end - RunningTime.nanos()) {
            NetworkLeaderCalls calls = leader;
            Optional<Duration> delay =
                    calls == null ? Optional.empty() : calls.awaitWithdrawal(taskId, Duration.ofNanos(left));
            if (delay.isPresent()) {
                return delay.get();
            }
            Thread.sleep(PAUSE);
        }
        if (drainTimeout.isPositive()) {
            LOG.warn("networks: task {} is stopped although not all nodes have removed it from load balancing"
                    + " within {} s; see drain.timeout in io.osmia.network.cfg", taskId, drainTimeout.toSeconds());
        }
        return StopDelay.USUAL;
    }

    @Override
    public void disconnect(String taskId) throws InterruptedException {
        if (objection().isEmpty()) {
            connector.disconnect(taskId);
        }
    }

    @Override
    public String connect(String network, String container, String address) {
        return attachments().connect(ConnectContainerRequest.newBuilder()
                .setNetwork(network).setContainer(container).setAddress(address).build()).getAddress();
    }

    @Override
    public boolean disconnect(String network, String container) {
        return attachments().disconnect(DisconnectContainerRequest.newBuilder()
                .setNetwork(network).setContainer(container).build()).getWasConnected();
    }

    private ContainerNetworksGrpc.ContainerNetworksBlockingStub attachments() {
        NetworkLeaderCalls calls = leader;
        if (calls == null) {
            throw Status.UNAVAILABLE.withDescription(objection().isEmpty()
                    ? "this node has no connection to a manager; try again"
                    : "this node has no networks: " + objection()).asRuntimeException();
        }
        return calls.attachments();
    }

    @Override
    public void leave() throws InterruptedException {
        if (objection().isEmpty()) {
            connector.leave();
        }
    }

    @Deactivate
    void stop() throws IOException, InterruptedException {
        recheck.interrupt();
        recheck.join(RECHECK);
        synchronized (this) {
            closeLeaderCalls();
        }
        try (NetworkLock _ = claim) {
            connector.close();
        }
    }
}
