package io.osmia.itests.bench;

import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Reconciler;
import io.osmia.store.loop.Result;
import java.time.Instant;
import java.util.Set;

/**
 * Adds up the time that passes in the calls of a scheduler, garbage collection included. The time of its writes to the
 * store is not counted.
 */
final class SchedulerTimer implements Reconciler {
    private final Reconciler scheduler;
    private double millis;

    SchedulerTimer(Reconciler scheduler) {
        this.scheduler = scheduler;
    }

    double millis() {
        return millis;
    }

    @Override
    public Set<Table<?>> tables() {
        return scheduler.tables();
    }

    @Override
    public void start(View view, Instant now) {
        scheduler.start(view, now);
    }

    @Override
    public void commit(Commit commit, Instant now) {
        long begin = System.nanoTime();
        scheduler.commit(commit, now);
        millis += Figures.millisSince(begin);
    }

    @Override
    public Result decide(View view, Instant now) {
        long begin = System.nanoTime();
        Result result = scheduler.decide(view, now);
        millis += Figures.millisSince(begin);
        return result;
    }

    @Override
    public void written(View view, Instant now) {
        long begin = System.nanoTime();
        scheduler.written(view, now);
        millis += Figures.millisSince(begin);
    }

    @Override
    public Instant deadline() {
        return scheduler.deadline();
    }
}
