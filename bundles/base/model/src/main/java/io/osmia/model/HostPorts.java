package io.osmia.model;

import io.osmia.wire.swarmkit.Endpoint;
import io.osmia.wire.swarmkit.EndpointSpec;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.PortConfig.PublishMode;
import java.util.List;

/** The fixed ports of publish mode host. Two tasks with the same such port cannot run on one node. */
public final class HostPorts {

    private HostPorts() {}

    /** The host ports of a task. The allocator assigns none, so they come from the spec in the endpoint. */
    public static List<PortConfig> of(Endpoint endpoint) {
        return endpoint.getPortsCount() > 0 ? of(endpoint.getPortsList()) : of(endpoint.getSpec());
    }

    /** The host ports that the tasks of a service will have. */
    public static List<PortConfig> of(EndpointSpec spec) {
        return of(spec.getPortsList());
    }

    private static List<PortConfig> of(List<PortConfig> ports) {
        return ports.isEmpty() // Avoids a stream in the usual case, because the scheduler calls this for each task.
                ? List.of()
                : ports.stream()
                        .filter(port -> port.getPublishMode() == PublishMode.HOST && port.getPublishedPort() != 0)
                        .toList();
    }
}
