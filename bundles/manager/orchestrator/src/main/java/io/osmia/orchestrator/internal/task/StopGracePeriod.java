package io.osmia.orchestrator.internal.task;

import io.osmia.model.ServiceDefaults;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.util.Collection;

/** The stop grace period of tasks: the time between the stop signal and SIGKILL. */
public final class StopGracePeriod {

    /** Time after SIGKILL for the node to see the end and for the leader to store its report. */
    private static final Duration REPORT_MARGIN = Duration.ofSeconds(10);

    private StopGracePeriod() {}

    public static Duration of(Task task) {
        return task.getSpec().getContainer().hasStopGracePeriod()
                ? Times.of(task.getSpec().getContainer().getStopGracePeriod())
                : ServiceDefaults.STOP_GRACE_PERIOD;
    }

    /**
     * The longest time from the order to stop until the end of all these tasks is stored; not less than
     * {@code atLeast}.
     */
    public static Duration over(Collection<Task> tasks, Duration atLeast) {
        return tasks.stream()
                .map(task -> of(task).plus(REPORT_MARGIN))
                .reduce(atLeast, (one, other) -> one.compareTo(other) >= 0 ? one : other);
    }

    /** The old task with the grace period of its successor, if that is longer (rule 2.8). */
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
