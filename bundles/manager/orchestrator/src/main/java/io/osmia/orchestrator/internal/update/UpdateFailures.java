package io.osmia.orchestrator.internal.update;

import io.osmia.orchestrator.TaskStates;
import io.osmia.settings.ConditionRules;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.UpdateConfig;
import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Counts the tasks of one update that ended too soon (rule 3.6.6). A task that the orchestrator itself has stopped is no
 * failure: a node that is drained during an update does not pause it.
 */
final class UpdateFailures {

    private static final Instant NOT_YET = Instant.MAX;

    /** New tasks that may still fail, with the time they were first seen ready. */
    private final SortedMap<String, Instant> watched = new TreeMap<>();

    private int slots;
    private int failures;
    private String last = "";

    /** Counts one more slot for the failure ratio. */
    void expect() {
        slots++;
    }

    void watch(String created) {
        watched.put(created, NOT_YET);
    }

    /**
     * Monitors a new task.
     *
     * @param since when it began to run; null if it does not run yet
     */
    void watch(String created, @Nullable Instant since) {
        watched.put(created, since == null ? NOT_YET : since);
    }

    void observe(Task task, UpdateRules rules, Instant now) {
        Instant since = watched.get(task.getId());
        if (since == null) {
            return;
        }
        if (ConditionRules.reported(task).isUp() && since.equals(NOT_YET)) {
            watched.put(task.getId(), now);
        } else if (TaskStates.dead(task)) {
            watched.remove(task.getId());
            count(task, since, rules, now);
        }
    }

    private void count(Task task, Instant since, UpdateRules rules, Instant now) {
        boolean early = since.equals(NOT_YET) || now.isBefore(since.plus(rules.watch()));
        if (early && TaskStates.runnable(task) && TaskStates.failsUpdate(task)) {
            failures++;
            last = task.getId();
        }
    }

    boolean tooMany(UpdateRules rules) {
        return rules.action() != UpdateConfig.FailureAction.CONTINUE
                && (float) failures / slots > rules.maxFailureRatio();
    }

    /** The task that failed last. */
    String last() {
        return last;
    }
}
