package io.osmia.network.internal;

import io.grpc.Channel;
import io.grpc.Status;
import io.osmia.agent.TaskNetworks;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskNetwork;
import io.osmia.network.Finding;
import io.osmia.network.internal.facts.NetworkLeaderCalls;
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

    /** Settings, file {@code conf/io.osmia.network.cfg}. */
    @ObjectClassDefinition(name = "Networks", description = "The networks of this node")
    @interface Config {
        @AttributeDefinition(description = "UDP port for encrypted networks", min = "1", max = "65535")
        int wireguard_port() default Tunnel.DEFAULT_PORT;

        @AttributeDefinition(description = "Seconds that a task waits before its stop signal until all nodes have withdrawn it", min = "0", max = "3600")
        int drain_timeout() default 10;
    }

    private final Duration drainTimeout;
    private final NetworkLock claim;
    private final TaskConnector connector;
    private final Map<String, String> encryption;
    /** Null while there is no connection to a manager. Writes are guarded by {@code this}. */
    private volatile @Nullable NetworkLeaderCalls leader;

    @Activate
    public NetworkComponent(@Reference WorkerRole role, @Reference NodeSettings settings, Config config)
            throws IOException, InterruptedException {
        Machine machine = new LocalMachine();
        Path folder = folder(settings.stateDir());
        Tunnel tunnel = new Tunnel(machine, folder, role.nodeId(), config.wireguard_port());
        drainTimeout = Duration.ofSeconds(config.drain_timeout());
        claim = claim(machine, settings.stateDir());
        connector = new TaskConnector(role.nodeId(), folder, machine, tunnel, new PathReports(this::reportPaths));
        if (objection().isEmpty()) {
            Files.createDirectories(folder);
            encryption = encryption(machine, tunnel, config.wireguard_port());
            connector.start();
        } else {
            encryption = Map.of();
        }
    }

    public static Path folder(Path stateDir) {
        return stateDir.resolve("worker").resolve("networks");
    }

    private static NetworkLock claim(Machine machine, Path stateDir) throws InterruptedException {
        Optional<Finding> lack = MachineRequirements.networks(machine, System.getProperty("user.name", ""));
        if (lack.isPresent()) {
            return NetworkLock.refused(lack.get().toString());
        }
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
        closeLeaderCalls();
        if (objection().isEmpty()) {
            leader = new NetworkLeaderCalls(manager, connector.loop()::learn);
        }
    }

    @Override
    public synchronized void down(Channel manager) {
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
        return labels;
    }

    @Override
    public TaskNetwork of(String taskId) {
        return connector.of(taskId);
    }

    @Override
    public void prepare(Task task) throws ExecutorException, InterruptedException {
        requireNetworks(task);
        connector.prepare(task);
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
            LOG.warn("networks: task {} is stopped although not all nodes have confirmed its withdrawal within {} s;"
                    + " see drain.timeout in io.osmia.network.cfg", taskId, drainTimeout.toSeconds());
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
    synchronized void stop() throws IOException, InterruptedException {
        closeLeaderCalls();
        try (claim) {
            connector.close();
        }
    }
}
