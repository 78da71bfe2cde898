package io.osmia.orchestrator.internal.service;

import static io.osmia.store.RecordKind.JOB_RUNS;
import io.osmia.orchestrator.periodic.PeriodicJob;
import io.osmia.roles.Clock;
import io.osmia.settings.Schedule;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.DeadlineQueue;
import io.osmia.store.loop.Edit;
import io.osmia.store.loop.Reconciler;
import io.osmia.store.loop.Result;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Wakes each {@link PeriodicJob} at its due times and time limits, and removes the records of former periodic jobs. */
public final class JobTimer implements Reconciler {

    /** The loop waits by the monotonic clock, so it notices a wall clock that was set only when it looks. */
    private static final Duration LOOK = Duration.ofSeconds(5);

    private final Clock wallClock;
    private final DeadlineQueue wallTimes = new DeadlineQueue();
    private final SortedSet<String> changed = new TreeSet<>();
    private @Nullable Instant deadline;
    private Instant lastWall = Instant.MIN;

    public JobTimer(Clock wallClock) {
        this.wallClock = wallClock;
    }

    @Override
    public Set<Table<?>> tables() {
        return Set.of(Table.SERVICES, Table.RESOURCES);
    }

    @Override
    public void start(View view, Instant now) {
        wallTimes.clear();
        changed.addAll(JOB_RUNS.keys(view));
        view.find(Table.SERVICES, By.ALL).forEach(this::touched);
    }

    @Override
    public void commit(Commit commit, Instant now) {
        for (Change<?> change : commit.changes()) {
            if (change.object() instanceof Resource resource) {
                JOB_RUNS.key(resource).ifPresent(changed::add);
            } else if (change.object() instanceof Service service) {
                touched(service);
                if (change.former() instanceof Service former) {
                    touched(former);
                }
            }
        }
    }

    private void touched(Service service) {
        if (Schedule.isPeriodic(service.getSpec())) {
            changed.add(service.getId());
        }
    }

    @Override
    public Result decide(View view, Instant now) {
        Instant wall = wallClock.now();
        if (wall.isBefore(lastWall)) {
            changed.addAll(JOB_RUNS.keys(view));
        }
        lastWall = wall;
        for (String id : changed) {
            wallTimes.remove(id);
            PeriodicJob.nextAction(view, id, wall).ifPresent(time -> wallTimes.set(id, time));
        }
        changed.clear();
        List<String> due = wallTimes.takeAllDue(wall);
        // An edit causes no commit if it is refused or finds the clock set back; it is then tried again.
        due.forEach(id -> wallTimes.set(id, wall.plus(LOOK)));
        Instant first = wallTimes.first();
        deadline = first == null
                ? null
                : now.plus(first.isAfter(wall.plus(LOOK)) ? LOOK : Duration.between(wall, first));
        return Result
                .of(due.stream().map(id -> Edit.of("runs of job", id, tx -> PeriodicJob.advance(tx, id))).toList());
    }

    @Override
    public @Nullable Instant deadline() {
        return changed.isEmpty() ? deadline : Instant.EPOCH;
    }
}
