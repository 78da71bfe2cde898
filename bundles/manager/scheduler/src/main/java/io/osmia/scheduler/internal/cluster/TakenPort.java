package io.osmia.scheduler.internal.cluster;

import io.osmia.model.HostPorts;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.Task;
import java.util.List;

/** A port that a task occupies on its node itself. */
public record TakenPort(PortConfig.Protocol protocol, int port) {

    /** The ports of a task that are published on the host under a fixed number. */
    public static List<TakenPort> of(Task task) {
        List<PortConfig> ports = HostPorts.of(task.getEndpoint());
        return ports.isEmpty()
                ? List.of()
                : ports.stream()
                        .map(port -> new TakenPort(port.getProtocol(), port.getPublishedPort()))
                        .toList();
    }
}
