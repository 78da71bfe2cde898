package io.osmia.model;

import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * The stored marks of a preemption (rule 4.7.4). One transaction gives a task its node and marks its victims there. The orchestrator then
 * replaces the victims, and the dispatcher lets the task start when they have stopped.
 */
public final class Displacement {

    private static final String GIVES_WAY = "osmia.gives-way-to";
    private static final String AWAITED_IDS = "osmia.starts-after";
    private static final String AWAITED_NAMES = "osmia.takes-room-of";

    private Displacement() {}

    public static Task givingWay(Task victim, Task other) {
        return victim.toBuilder().setAnnotations(victim.getAnnotations().toBuilder().putLabels(GIVES_WAY, name(other)))
                .build();
    }

    public static boolean isVictim(Task task) {
        return task.getAnnotations().containsLabels(GIVES_WAY);
    }

    /** The name of the task to which a victim gives way. */
    public static Optional<String> displacer(Task victim) {
        return Optional.ofNullable(victim.getAnnotations().getLabelsMap().get(GIVES_WAY));
    }

    /** Notes the tasks whose room the task gets: its victims, and those that were stopping already. */
    public static void await(Task.Builder task, List<Task> awaited) {
        StringJoiner ids = new StringJoiner(",");
        StringJoiner names = new StringJoiner(", ");
        for (Task other : awaited) {
            ids.add(other.getId());
            names.add(name(other));
        }
        task.setAnnotations(task.getAnnotations().toBuilder().putLabels(AWAITED_IDS, ids.toString())
                .putLabels(AWAITED_NAMES, names.toString()));
    }

    /** The ids of the tasks that have to end before this one starts. The list stays after their end. */
    public static List<String> awaitedIds(Task task) {
        String ids = task.getAnnotations().getLabelsOrDefault(AWAITED_IDS, "");
        return ids.isEmpty() ? List.of() : List.of(ids.split(","));
    }

    /** Such as "gives way to db.1" or "takes the room of batch.1, batch.2"; empty for a task without a part in a preemption. */
    public static Optional<String> describe(Task task) {
        Map<String, String> labels = task.getAnnotations().getLabelsMap();
        return isVictim(task) ? Optional.of("is preempted by " + labels.get(GIVES_WAY))
                : Optional.ofNullable(labels.get(AWAITED_NAMES)).map(names -> "preempts " + names);
    }

    /** A task without a slot has the name of its service, since all tasks of a preemption are on one node. */
    public static String name(Task task) {
        String service = task.getServiceAnnotations().getName();
        return task.getSlot() == 0 ? service : service + "." + task.getSlot();
    }
}
