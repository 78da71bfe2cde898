package io.osmia.api.scheduling;

import io.osmia.api.ResourceAmounts;
import java.util.Map;

/**
 * Identical tasks that are placed together: the pending tasks of one service with the same spec version.
 *
 * @param serviceId service id; empty for tasks without a service
 * @param serviceName service name; empty for tasks without a service
 * @param serviceLabels labels of the service
 * @param size number of tasks to place, at least 1
 * @param reservation resources that each task reserves
 * @param image the image as written in the spec, possibly with a digest; empty for tasks without one
 */
public record TaskGroup(
        String serviceId,
        String serviceName,
        Map<String, String> serviceLabels,
        int size,
        ResourceAmounts reservation,
        String image) {

    public TaskGroup {
        serviceLabels = Map.copyOf(serviceLabels);
    }

    /** A group without an image. */
    public TaskGroup(String serviceId, String serviceName, Map<String, String> serviceLabels, int size,
            ResourceAmounts reservation) {
        this(serviceId, serviceName, serviceLabels, size, reservation, "");
    }
}
