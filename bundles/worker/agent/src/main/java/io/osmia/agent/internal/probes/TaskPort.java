package io.osmia.agent.internal.probes;

import io.osmia.agent.internal.hosting.NodeNetworks;
import io.osmia.api.executor.ExecutorException;
import io.osmia.model.PredefinedNetworks;
import io.osmia.model.Subnet;
import io.osmia.wire.swarmkit.ContainerStatus;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A TCP port of a running task. The node connects from within the task's network namespace, so a probe passes no firewall of the
 * machine, and reaches nothing that the task could not. For one thread at a time.
 */
public final class TaskPort {

    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final Pattern CONTAINER_ID = Pattern.compile("[0-9a-f]{64}");
    private static final Path OWN_NAMESPACE = Path.of("/proc/self/ns/net");

    private final Task task;
    private final Supplier<ContainerStatus> workload;
    private final NodeNetworks networks;
    private final int number;
    private final OwnListener listener;
    /** Null until the first probe of a task with an overlay network. */
    private @Nullable Place inOverlay;

    private record Place(Path namespace, InetAddress address) {}

    public TaskPort(Task task, Supplier<ContainerStatus> workload, NodeNetworks networks, int number) {
        this.task = task;
        this.workload = workload;
        this.networks = networks;
        this.number = number;
        this.listener = new OwnListener(number);
    }

    int number() {
        return number;
    }

    /**
     * Begins to connect a socket that does not block.
     *
     * @throws ExecutorException while the networks of this node have not started
     */
    SocketChannel connect() throws IOException, ExecutorException {
        if (inOverlay == null && NodeNetworks.needed(task)) {
            // The first network may be the ingress network. The host name stands for the address in the last one.
            String address = Subnet.withoutBits(PredefinedNetworks.overlays(task).getLast().getAddresses(0));
            inOverlay =
                    new Place(Path.of(networks.get(task).of(task.getId()).namespace()), InetAddress.ofLiteral(address));
        }
        if (inOverlay != null) {
            return connect(inOverlay);
        }
        ContainerStatus container = workload.get();
        Path process = Path.of("/proc/" + container.getPid());
        if (!isVisible(process, container.getContainerId())) {
            throw new IOException(
                    "the node cannot see the task's process; if it lacks root or its engine is remote, use an exec: probe");
        }
        Path namespace = process.resolve("ns/net");
        if (!Files.isSameFile(namespace, OWN_NAMESPACE)) {
            return connect(new Place(namespace, LOOPBACK));
        }
        InetAddress bound = listener.address(container.getPid());
        return connect(SocketChannel.open(), bound.isAnyLocalAddress() ? LOOPBACK : bound);
    }

    /** Connects a socket that blocks, also to a program that listens only on the task's loopback. Only for platform threads. */
    public SocketChannel open() throws IOException, ExecutorException {
        try {
            return connected(connect());
        } catch (ConnectException refused) {
            if (inOverlay == null) {
                throw refused;
            }
            return connected(connect(new Place(inOverlay.namespace(), LOOPBACK)));
        }
    }

    /** A failure closes the socket. */
    private static SocketChannel connected(SocketChannel socket) throws IOException {
        socket.configureBlocking(true);
        socket.finishConnect();
        return socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
    }

    /** An engine on another machine reports process ids that mean something else here. */
    private static boolean isVisible(Path process, String containerId) throws IOException {
        return Files.isReadable(process.resolve("ns/net")) && (!CONTAINER_ID.matcher(containerId).matches()
                || mentions(process.resolve("cgroup"), containerId)
                || mentions(process.resolve("mountinfo"), containerId));
    }

    private static boolean mentions(Path file, String text) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1).contains(text);
    }

    private SocketChannel connect(Place place) throws IOException, ExecutorException {
        SocketChannel socket;
        try {
            socket = networks.get(task).socket(place.namespace());
        } catch (IOException e) {
            throw new IOException("the node cannot enter the task's network (" + e.getMessage()
                    + "); if it lacks root, use an exec: probe", e);
        }
        return connect(socket, place.address());
    }

    private SocketChannel connect(SocketChannel socket, InetAddress address) throws IOException {
        try {
            socket.configureBlocking(false);
            socket.connect(new InetSocketAddress(address, number));
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }
}
