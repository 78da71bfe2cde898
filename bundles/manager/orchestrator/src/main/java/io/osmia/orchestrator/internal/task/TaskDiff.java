package io.osmia.orchestrator.internal.task;

import java.util.List;

/**
 * The changes that give a service the tasks of its spec.
 *
 * @param create slots or nodes that get a task
 * @param shutDown ids of tasks to stop and keep as history
 * @param remove ids of tasks to stop and then delete
 * @param reap ids of ended tasks to delete at once
 * @param keep the slots that stay, for the updater
 */
public record TaskDiff(List<SlotKey> create, List<String> shutDown, List<String> remove, List<String> reap,
        List<Slot> keep) {

    /** Most changes of each kind in one step, so that a large service does not hold up the others. */
    public static final int AT_ONCE = 1000;

    public TaskDiff {
        create = List.copyOf(create);
        shutDown = List.copyOf(shutDown);
        remove = List.copyOf(remove);
        reap = List.copyOf(reap);
        keep = List.copyOf(keep);
    }

    /** The number of steps of this diff. */
    public int steps() {
        int most = Math.max(Math.max(create.size(), shutDown.size()), Math.max(remove.size(), reap.size()));
        return Math.ceilDiv(most, AT_ONCE);
    }

    /** The changes of one step, counted from 0. */
    public TaskDiff step(int number) {
        return new TaskDiff(part(create, number), part(shutDown, number), part(remove, number), part(reap, number),
                List.of());
    }

    private static <T> List<T> part(List<T> all, int number) {
        int from = Math.min(all.size(), number * AT_ONCE);
        return all.subList(from, Math.min(all.size(), from + AT_ONCE));
    }
}
