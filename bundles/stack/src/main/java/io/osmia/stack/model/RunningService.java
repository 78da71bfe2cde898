package io.osmia.stack.model;

import java.util.List;
import java.util.Map;

/**
 * A service as it runs under Compose.
 *
 * @param imageId that of its containers; empty to choose the image as for a new service
 * @param volumes by the number of a container, the names of its anonymous volumes by their targets
 * @param environment that of its containers, as {@code NAME=VALUE}
 */
public record RunningService(String nodeId, String imageId, Map<Integer, Map<String, String>> volumes,
        List<String> environment) {

    public RunningService {
        volumes = Map.copyOf(volumes);
        environment = List.copyOf(environment);
    }
}
