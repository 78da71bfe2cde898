package io.osmia.metrics;

import com.google.protobuf.Timestamp;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Reactor;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;

/**
 * How long tasks took from their creation until they ran. It counts the tasks that began to run while this manager led, since
 * its start. Thread-safe.
 */
@Component(service = SchedulingDelay.class)
public final class SchedulingDelay implements Reactor {

    private final DurationHistogram delays = new DurationHistogram(
            "swarm_dispatcher_scheduling_delay_seconds", "Time from the creation of a task until it runs");

    @Override
    public Set<Table<?>> tables() {
        return Set.of(Table.TASKS);
    }

    /** Called after missed commits; tasks that began to run in those are not counted. */
    @Override
    public void start(View view, Instant now) {}

    @Override
    public void commit(Commit commit, Instant now) {
        for (Change<?> change : commit.changes()) {
            if (change.object() instanceof Task task && change.former() instanceof Task former
                    && state(task) == TaskState.RUNNING && state(former) != TaskState.RUNNING) {
                add(task.getMeta().getCreatedAt(), task.getMeta().getUpdatedAt());
            }
        }
    }

    private static TaskState state(Task task) {
        return task.getStatus().getState();
    }

    private void add(Timestamp created, Timestamp running) {
        double seconds = running.getSeconds() - created.getSeconds() + (running.getNanos() - created.getNanos()) / 1e9;
        if (seconds >= 0) { // else the wall clock was set back meanwhile
            delays.add(seconds);
        }
    }

    @Override
    public void tick(Instant now) {}

    @Override
    public @Nullable Instant deadline() {
        return null;
    }

    MetricSnapshot snapshot() {
        return delays.snapshot();
    }
}
