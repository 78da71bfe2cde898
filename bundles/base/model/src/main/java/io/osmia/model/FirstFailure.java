package io.osmia.model;

import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.IndexEntry;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The link from the tasks of a crash loop to the failure that began it (rule 3.7.2). Later tasks often fail of its consequences. */
public final class FirstFailure {

    /** The key in {@code annotations.indices}. A label would reach the container. */
    private static final String INDEX = "osmia.first-failure";

    /** A task that has run this long has ended the loop. */
    private static final Duration STABLE = Duration.ofMinutes(10);

    private FirstFailure() {}

    /** The id of that task, which may have left the history. */
    public static Optional<String> idIn(Task task) {
        return task.getAnnotations().getIndicesList().stream().filter(entry -> entry.getKey().equals(INDEX))
                .map(IndexEntry::getVal).findFirst();
    }

    /** That task, if it is among these. */
    public static Optional<Task> of(Task task, List<Task> slot) {
        return idIn(task).flatMap(id -> slot.stream().filter(other -> other.getId().equals(id)).findFirst());
    }

    /**
     * The failure that began the crash loops of all slots, of which this failed task is part. It may be the task itself. A slot that
     * had long been running again by the start of the task's loop does not count.
     */
    public static Task ofService(Task failed, List<Task> tasks) {
        Task own = of(failed, tasks).orElse(failed);
        Instant oldest = TaskFacts.reported(own).minus(STABLE);
        Set<String> firsts = tasks.stream()
                .filter(task -> task.getSpec().equals(failed.getSpec())
                        && Times.of(task.getMeta().getCreatedAt()).isAfter(oldest))
                .flatMap(task -> idIn(task).stream()).collect(Collectors.toSet());
        return Collections.min(
                Stream.concat(Stream.of(own), tasks.stream().filter(task -> firsts.contains(task.getId()))).toList(),
                Comparator.comparing(TaskFacts::reported).thenComparing(Task::getId));
    }

    /**
     * The replacement with the link that follows from the end of the old task. A new spec ends the loop, but a restart does not.
     *
     * @param hasFailed whether the old task has ended against the intention of its service
     */
    public static Task linked(Task replacement, Task old, boolean hasFailed, Instant now) {
        TaskSpec restarted = old.getSpec().toBuilder().setForceUpdate(replacement.getSpec().getForceUpdate()).build();
        if (!replacement.getSpec().equals(restarted)) {
            return replacement;
        }
        boolean hasEnded = old.getStatus().getStateValue() > TaskState.RUNNING_VALUE;
        Instant end = hasEnded ? Times.of(old.getMeta().getUpdatedAt()) : now;
        Duration run = Duration.between(Times.of(old.getMeta().getCreatedAt()), end)
                .minus(Times.of(old.getSpec().getRestart().getDelay()));
        Optional<String> first = idIn(old).filter(_ -> run.compareTo(STABLE) < 0);
        if (first.isEmpty() && !hasFailed) {
            return replacement;
        }
        Task.Builder linked = replacement.toBuilder();
        linked.getAnnotationsBuilder().addIndicesBuilder().setKey(INDEX).setVal(first.orElse(old.getId()));
        return linked.build();
    }
}
