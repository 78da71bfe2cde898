package io.osmia.scheduler.internal.plugin;

import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.containment.InstalledPlugin;
import io.osmia.containment.PluginFault;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;

/** The time that a strategy may take for a group. Many calls may take longer than a few. */
final class StrategyBudget {

    /** What a group may take, for each 100,000 calls begun. */
    private static final Duration LIMIT = Duration.ofSeconds(2);

    private static final int CALLS = 100_000;
    private static final int LOOK_AT_CLOCK = 16;

    private final InstalledPlugin<SchedulingStrategy> strategy;
    private final Supplier<Instant> time;
    private final Instant began;
    private long calls;

    StrategyBudget(InstalledPlugin<SchedulingStrategy> strategy, Supplier<Instant> time) {
        this.strategy = strategy;
        this.time = time;
        this.began = time.get();
    }

    /**
     * Counts a call, and looks at the time now and then.
     *
     * @throws PluginFault when the strategy took too long
     */
    long count() {
        calls++;
        if (calls % LOOK_AT_CLOCK == 0) {
            check();
        }
        return calls;
    }

    /**
     * Looks at the time, which is to be done after the last call.
     *
     * @throws PluginFault when the strategy took too long
     */
    void check() {
        Duration taken = Duration.between(began, time.get());
        if (taken.compareTo(LIMIT.multipliedBy(1 + calls / CALLS)) > 0) {
            throw new PluginFault(strategy, "took " + taken.toMillis() + " ms, which is too long", null);
        }
    }
}
