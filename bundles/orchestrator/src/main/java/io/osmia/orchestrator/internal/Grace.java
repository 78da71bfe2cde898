package io.osmia.orchestrator.internal;

import io.osmia.wire.ServiceDefaults;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.util.Collection;

/** The time that a task gets to end by itself before it is killed. */
final class Grace {

    /** For what follows a kill: the end is seen, reported and stored. */
    private static final Duration AFTERWARDS = Duration.ofSeconds(10);

    private Grace() {}

    static Duration of(Task task) {
        return task.getSpec().getContainer().hasStopGracePeriod()
                ? Times.of(task.getSpec().getContainer().getStopGracePeriod())
                : ServiceDefaults.STOP_GRACE_PERIOD;
    }

    /** When all of the tasks must have ended, counted from the order to stop; not before the given time. */
    static Duration over(Collection<Task> tasks, Duration atLeast) {
        return tasks.stream()
                .map(task -> of(task).plus(AFTERWARDS))
                .reduce(atLeast, (one, other) -> one.compareTo(other) >= 0 ? one : other);
    }

    /** The task that is to be stopped, with the grace period of the one that takes its place if that is longer. */
    static Task extended(Task old, Task successor) {
        if (!old.getSpec().hasContainer() || of(successor).compareTo(of(old)) <= 0) {
            return old;
        }
        Task.Builder extended = old.toBuilder();
        extended.getSpecBuilder()
                .getContainerBuilder()
                .setStopGracePeriod(successor.getSpec().getContainer().getStopGracePeriod());
        return extended.build();
    }
}
