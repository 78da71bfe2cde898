package io.osmia.api.scaling;

import io.osmia.api.ResourceAmounts;
import java.util.List;
import java.util.OptionalLong;

/**
 * A service whose load is measured.
 *
 * @param query the label {@code osmia.autoscale.query}, which only the source interprets; empty without it
 * @param reservations processor and memory of one task; 0 for none
 * @param limits likewise
 * @param tasks the tasks that are meant to run and have a node
 */
public record ScaledService(
        String name, String query, ResourceAmounts reservations, ResourceAmounts limits, List<TaskLoad> tasks) {

    /** Copies the list. */
    public ScaledService {
        tasks = List.copyOf(tasks);
    }

    /**
     * The usage of one task. Figures are empty if they are unknown, and for a source that does not {@linkplain
     * MetricSource#readsUsage read usage}.
     *
     * @param name service and slot, such as {@code web.3}
     * @param nanoCpus billionths of a core, as an average since the last measurement
     * @param memoryBytes without caches that the kernel can reclaim
     * @param problem why figures are unknown; may be empty
     */
    public record TaskLoad(String name, OptionalLong nanoCpus, OptionalLong memoryBytes, String problem) {}
}
