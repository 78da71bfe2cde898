package io.osmia.network.internal.ports;

import io.osmia.model.Subnet;
import io.osmia.network.internal.facts.PortPublication;
import io.osmia.network.internal.facts.PortPublication.Port;
import io.osmia.network.internal.kernel.KernelNames;
import io.osmia.os.AtomicFiles;
import io.osmia.settings.PortAddresses;
import io.osmia.wire.osmia.TaskHostPorts;
import io.osmia.wire.osmia.TaskHostPorts.Subnets;
import io.osmia.wire.swarmkit.PortConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The ports in mode host of this node's tasks with networks. The leader does not know the numbers that the node chooses, so each
 * task's ports are in a file. Thread-safe, with one thread that opens ports.
 */
public final class HostPortTable {

    /** Range of automatically chosen ports; above those that the kernel and container engines choose. */
    private static final int FIRST = 61_000;
    private static final int LAST = 65_535;

    private final Path folder;
    private final Predicate<Port> free;
    private final Map<String, TaskHostPorts> tasks = new ConcurrentSkipListMap<>();

    /** Thrown when a program of the machine listens on the port. */
    public static final class PortInUseException extends IOException {

        private static final long serialVersionUID = 1;

        PortInUseException(String message) {
            super(message);
        }
    }

    /** @param free as {@code ListeningPort.isFree(Port)} */
    public HostPortTable(Path folder, Predicate<Port> free) {
        this.folder = folder;
        this.free = free;
    }

    private Path file(String task) {
        return folder.resolve(KernelNames.task(task) + ".ports");
    }

    /**
     * Reads the ports of running tasks from their files.
     *
     * @param connected the tasks that have a namespace; after a restart of the machine there are none
     */
    public void load(Set<String> connected) throws IOException {
        for (String task : connected) {
            if (Files.exists(file(task))) {
                tasks.put(task, TaskHostPorts.parseFrom(Files.readAllBytes(file(task))));
            }
        }
    }

    /**
     * Reserves the ports of a task, and chooses the numbers that it leaves open. Does nothing when the task has its ports.
     *
     * @param others the publications of this node
     * @throws IOException when another task still has one of the ports
     */
    public void open(String task, TaskHostPorts wanted, List<PortPublication> others) throws IOException {
        if (tasks.containsKey(task)) {
            return;
        }
        Set<String> used = new HashSet<>();
        others.forEach(other -> other.ports().forEach(port -> used.add(port.key())));
        List<Port> ports = ports(wanted);
        for (Port port : ports) {
            if (port.published() != 0) {
                reserve(port, used);
            }
        }
        TaskHostPorts.Builder given = wanted.toBuilder();
        for (int i = 0; i < ports.size(); i++) {
            if (ports.get(i).published() == 0) {
                given.getPortsBuilder(i).setPublishedPort(choose(ports.get(i), used));
            }
        }
        AtomicFiles.write(file(task), given.build().toByteArray());
        tasks.put(task, given.build());
    }

    private void reserve(Port port, Set<String> used) throws IOException {
        String name = "port " + port.published() + "/" + port.protocol();
        if (!used.add(port.key())) {
            throw new IOException(name + " of this node is still forwarded to another task");
        }
        if (!free.test(port)) {
            throw new PortInUseException(name
                    + " is in use by a program of this machine; stop that program, or publish another port");
        }
    }

    private int choose(Port open, Set<String> used) throws IOException {
        return IntStream.rangeClosed(FIRST, LAST)
                .mapToObj(open::publishedAt)
                .filter(port -> used.add(port.key()) && free.test(port))
                .map(Port::published)
                .findFirst()
                .orElseThrow(() -> new IOException("no port from " + FIRST + " to " + LAST + " is free on this node"));
    }

    private static String protocol(PortConfig port) {
        return port.getProtocol().name().toLowerCase(Locale.ROOT);
    }

    /** Releases the ports of a task, and returns whether it had any. */
    public boolean close(String task) throws IOException {
        boolean had = tasks.remove(task) != null;
        Files.deleteIfExists(file(task));
        return had;
    }

    public List<PortConfig> of(String task) {
        return tasks.getOrDefault(task, TaskHostPorts.getDefaultInstance()).getPortsList();
    }

    public List<Port> ports(String task) {
        return ports(tasks.getOrDefault(task, TaskHostPorts.getDefaultInstance()));
    }

    private static List<Port> ports(TaskHostPorts open) {
        return IntStream.range(0, open.getPortsCount()).mapToObj(i -> {
            PortConfig port = open.getPorts(i);
            return new Port(protocol(port), port.getPublishedPort(), port.getTargetPort(), open.getPreserveSource())
                    .on(open.getAddressesOrDefault(i, Subnets.getDefaultInstance()).getSubnetsList());
        }).toList();
    }

    /** The ports of a task with their addresses, for {@link #open}. */
    public static TaskHostPorts.Builder wanted(List<PortConfig> ports, PortAddresses addresses) {
        TaskHostPorts.Builder wanted = TaskHostPorts.newBuilder().addAllPorts(ports);
        for (int i = 0; i < ports.size(); i++) {
            for (Subnet subnet : addresses.of(ports.get(i))) {
                wanted.putAddressesBuilderIfAbsent(i).addSubnets(subnet.toString());
            }
        }
        return wanted;
    }

    public List<PortPublication> publications() {
        return tasks.entrySet().stream()
                .map(task -> new PortPublication(
                        "t_" + task.getKey(), ports(task.getValue()), List.of(task.getValue().getAddress())))
                .toList();
    }
}
