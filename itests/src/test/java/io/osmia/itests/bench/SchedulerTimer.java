package io.osmia.itests.bench;

import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Reconciler;
import io.osmia.store.loop.Result;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Instant;
import java.util.Set;

/**
 * Adds up the time that passes in the calls of a scheduler, garbage collection included. The time of its writes to the
 * store is not counted.
 */
final class SchedulerTimer implements Reconciler {
    /** Whether to count the CPU time of the thread, which other work on the machine disturbs less. It lacks garbage collection. */
    private static final boolean CPU_TIME = Boolean.getBoolean("osmia.bench.cpu");
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final Reconciler scheduler;
    private double millis;

    SchedulerTimer(Reconciler scheduler) {
        this.scheduler = scheduler;
    }

    /** In milliseconds. */
    static double now() {
        return (CPU_TIME ? THREADS.getCurrentThreadCpuTime() : System.nanoTime()) / 1e6;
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
        double begin = now();
        scheduler.commit(commit, now);
        millis += now() - begin;
    }

    @Override
    public Result decide(View view, Instant now) {
        double begin = now();
        Result result = scheduler.decide(view, now);
        millis += now() - begin;
        return result;
    }

    @Override
    public void written(View view, Instant now) {
        double begin = now();
        scheduler.written(view, now);
        millis += now() - begin;
    }

    @Override
    public Instant deadline() {
        return scheduler.deadline();
    }
}
