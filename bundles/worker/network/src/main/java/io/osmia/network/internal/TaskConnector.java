package io.osmia.network.internal;

import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskNetwork;
import io.osmia.model.AddressWait;
import io.osmia.model.PredefinedNetworks;
import io.osmia.model.Subnet;
import io.osmia.model.TaskNetworking;
import io.osmia.network.internal.NetworkLoop.Step;
import io.osmia.network.internal.facts.KnownNetwork;
import io.osmia.network.internal.facts.NetworkState;
import io.osmia.network.internal.facts.SavedFacts;
import io.osmia.network.internal.firewall.MachineFirewall;
import io.osmia.network.internal.kernel.KernelNames;
import io.osmia.network.internal.kernel.ListeningPort;
import io.osmia.network.internal.kernel.Machine;
import io.osmia.network.internal.kernel.ResolvConf;
import io.osmia.network.internal.overlay.NetworkMtu;
import io.osmia.network.internal.overlay.Tunnel;
import io.osmia.network.internal.ports.HostPortTable;
import io.osmia.network.internal.ports.HostPortTable.PortInUseException;
import io.osmia.network.internal.probes.PathReports;
import io.osmia.network.internal.task.TaskNamespace;
import io.osmia.network.internal.task.TaskNamespace.Link;
import io.osmia.roles.loops.RunningTime;
import io.osmia.settings.PortAddresses;
import io.osmia.wire.osmia.NetworkEndpoint;
import io.osmia.wire.swarmkit.ContainerSpec.DNSConfig;
import io.osmia.wire.swarmkit.NetworkAttachment;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects tasks to their networks. Thread-safe: state and kernel are only used in steps, on the thread of the loop. */
final class TaskConnector implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TaskConnector.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /** A valid search domain or option. A blank or a line end would inject another entry into {@code resolv.conf}. */
    private static final Pattern WORD = Pattern.compile("[A-Za-z0-9_.:-]+");

    private final Path folder;
    private final NetworkState state;
    private final HostPortTable hostPorts;
    private final KernelSync kernel;
    private final NetworkLoop loop;

    /** @param folder the node's folder for networks */
    TaskConnector(String nodeId, Path folder, Machine machine, Tunnel tunnel, MachineFirewall firewall,
            PathReports paths) {
        NetworkFailures problems = new NetworkFailures();
        this.folder = folder;
        this.state = new NetworkState(nodeId);
        this.hostPorts = new HostPortTable(folder, ListeningPort::isFree);
        this.kernel = new KernelSync(machine, state, tunnel, hostPorts, problems, firewall, folder);
        this.loop = new NetworkLoop(state, kernel, problems, new SavedFacts(folder), paths);
    }

    void start() throws IOException {
        hostPorts.load(KernelNames.namespaces(KernelNames.TASK));
        loop.start();
    }

    NetworkLoop loop() {
        return loop;
    }

    TaskNetwork of(String taskId) {
        return new TaskNetwork(KernelNames.path(KernelNames.task(taskId)), resolvConf(taskId).toString());
    }

    private Path resolvConf(String taskId) {
        return folder.resolve(KernelNames.task(taskId) + ".conf");
    }

    void writeResolvConf(Task task) throws ExecutorException {
        DNSConfig dns = TaskNetworking.dns(task);
        for (String word : Stream.concat(dns.getSearchList().stream(), dns.getOptionsList().stream()).toList()) {
            if (!WORD.matcher(word).matches()) {
                throw ExecutorException
                        .permanent("task " + task.getId() + ": dns_config: '" + word + "' is not one word");
            }
        }
        try {
            Files.write(resolvConf(task.getId()), ResolvConf.read(ResolvConf.MACHINE).forTask(dns),
                    StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new ExecutorException("task " + task.getId() + ": " + e.getMessage(), true, e);
        }
    }

    void awaitNetworks(Task task) throws ExecutorException, InterruptedException {
        // The leader sends no facts of a task that waits for its address.
        await(task, () -> AddressWait.is(task) || !links(task).isEmpty());
    }

    void connect(Task task, OptionalLong holder, List<PortConfig> ports)
            throws ExecutorException, InterruptedException {
        await(task, () -> {
            if (AddressWait.is(task)) {
                kernel.namespace(task.getId()).enter(holder); // its start adds the interfaces
                return true;
            }
            List<Link> links = links(task);
            if (links.size() < PredefinedNetworks.overlays(task).size()) {
                return false;
            }
            TaskNamespace namespace = kernel.namespace(task.getId());
            boolean empty = namespace.enter(holder);
            if (empty) {
                kernel.forget(task.getId());
            }
            if (TaskNetworking.canReconnect(task)) {
                namespace.keep(links, TaskNetworking.bridgeMayReturn(task));
            } else if (task.getSpec().hasAttachment()) {
                namespace.join(links.getFirst());
            } else {
                namespace.connect(links, empty);
            }
            if (!ports.isEmpty()) {
                // Without a default route the task can only answer its node, so it does not see the client.
                Optional<Link> out = TaskNamespace.defaultLink(links);
                hostPorts.open(task.getId(), HostPortTable.wanted(ports, PortAddresses.in(task.getServiceAnnotations()))
                        .setAddress(out.orElse(links.getLast()).address())
                        .setPreserveSource(out.isPresent())
                        .build(), kernel.publications());
                kernel.apply();
            }
            for (Link link : links) {
                kernel.requireUsable(link.network().getId());
            }
            kernel.applyTask(task.getId());
            return true;
        });
    }

    private Optional<NetworkEndpoint> endpoint(String network, Task task) {
        return state.get(network).flatMap(known -> known.endpoint(task.getId()));
    }

    /**
     * The interfaces that the task needs; empty until the leader has sent the task's address in each of its networks.
     *
     * @throws IOException when this machine cannot have one of the networks
     */
    private List<Link> links(Task task) throws IOException {
        List<Link> links = new ArrayList<>();
        for (NetworkAttachment attachment : PredefinedNetworks.overlays(task)) {
            String id = attachment.getNetwork().getId();
            Optional<NetworkEndpoint> endpoint = endpoint(id, task);
            // A container that was connected again may have another address than the facts tell yet.
            if (endpoint.isEmpty() || (TaskNetworking.canReconnect(task)
                    && !endpoint.get().getAddress().equals(Subnet.withoutBits(attachment.getAddresses(0))))) {
                return List.of();
            }
            kernel.requireUsable(id);
            KnownNetwork network = state.get(id).orElseThrow();
            links.add(new Link(network.info().orElseThrow(), network.own().orElseThrow(), endpoint.get().getAddress(),
                    NetworkMtu.of(network)));
        }
        return links;
    }

    private void await(Task task, Step step) throws ExecutorException, InterruptedException {
        CompletableFuture<Boolean> done = loop.submit(step);
        try {
            RunningTime.get(done, TIMEOUT);
        } catch (TimeoutException e) {
            throw ExecutorException
                    .temporary("task " + task.getId() + " waits for its networks: the leader has not sent them"
                            + " to this node yet, or one of them has no address left for the node");
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new ExecutorException(
                    "task " + task.getId() + ": " + cause.getMessage(), !(cause instanceof PortInUseException), cause);
        } finally {
            done.cancel(false);
        }
    }

    List<PortConfig> hostPorts(String taskId) {
        return hostPorts.of(taskId);
    }

    void disconnect(String taskId) throws InterruptedException {
        try {
            if (hostPorts.close(taskId)) {
                loop.applyAgain();
            }
            Files.deleteIfExists(resolvConf(taskId));
        } catch (IOException e) {
            LOG.warn("networks: task {}: {}", taskId, e.toString());
        }
        if (KernelNames.exists(KernelNames.task(taskId))) {
            kernel.namespace(taskId).remove();
        }
    }

    void leave() throws InterruptedException {
        try {
            RunningTime.get(loop.leave(), TIMEOUT);
        } catch (TimeoutException | ExecutionException e) {
            LOG.warn("networks: this node leaves its cluster, but some of its network interfaces and firewall rules"
                    + " may remain: {}", e.toString());
        }
    }

    @Override
    public void close() throws InterruptedException {
        loop.close();
    }
}
