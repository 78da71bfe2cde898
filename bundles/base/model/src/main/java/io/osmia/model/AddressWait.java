package io.osmia.model;

import io.osmia.wire.swarmkit.NetworkAttachment;
import io.osmia.wire.swarmkit.Task;
import java.util.List;

/**
 * Marks a task that has been promised the addresses of its slot while another task still uses them (rule 5.16.2). Its node prepares
 * it, but it is in no network and does not start until the allocator has removed the mark.
 */
public final class AddressWait {

    private static final String LABEL = "osmia.awaits-addresses";

    private AddressWait() {}

    public static boolean is(Task task) {
        return task.getAnnotations().containsLabels(LABEL);
    }

    /** The ids of the networks in which the task does not own its address yet. */
    public static List<String> networks(Task task) {
        return is(task) ? List.of(task.getAnnotations().getLabelsOrThrow(LABEL).split(",")) : List.of();
    }

    /** @param networkIds none removes the mark */
    public static Task.Builder set(Task.Builder task, List<String> networkIds) {
        if (!networkIds.isEmpty()) {
            task.getAnnotationsBuilder().putLabels(LABEL, String.join(",", networkIds));
        } else if (task.hasAnnotations()) {
            task.getAnnotationsBuilder().removeLabels(LABEL);
        }
        return task;
    }

    /** The attachments whose addresses the task owns. */
    public static List<NetworkAttachment> owned(Task task) {
        List<String> awaited = networks(task);
        return awaited.isEmpty() ? task.getNetworksList()
                : task.getNetworksList().stream().filter(one -> !awaited.contains(one.getNetwork().getId())).toList();
    }
}
