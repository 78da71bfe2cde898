package io.osmia.scheduler.internal.plugin;

import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.containment.CallTracker;
import io.osmia.containment.InstalledPlugin;
import io.osmia.containment.PluginFault;
import java.util.function.Supplier;

/** One call of a strategy, whose exception becomes a {@link PluginFault}. */
final class StrategyCall {

    private StrategyCall() {}

    static <R> R run(InstalledPlugin<SchedulingStrategy> strategy, CallTracker tracker, Supplier<R> call) {
        tracker.enter(strategy);
        try {
            synchronized (strategy) {
                return call.get();
            }
        } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError e) {
            throw PluginFault.thrown(strategy, e);
        } finally {
            tracker.leave();
        }
    }
}
