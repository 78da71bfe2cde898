package io.osmia.model;

import io.osmia.wire.swarmkit.Task;

/**
 * The number of restarts of a slot (rule 3.4.5). Each task carries the number so far, so it outlasts the task history and the leader.
 */
public final class Restarts {

    private static final String LABEL = "osmia.restarts";

    private Restarts() {}

    /** How often the slot was restarted up to this task; 0 for its first one. */
    public static int of(Task task) {
        return Integer.parseInt(task.getAnnotations().getLabelsOrDefault(LABEL, "0"));
    }

    public static Task with(Task task, int restarts) {
        return restarts == 0 ? task
                : task.toBuilder()
                        .setAnnotations(task.getAnnotations().toBuilder().putLabels(LABEL, Integer.toString(restarts)))
                        .build();
    }
}
