package io.osmia.scheduler.internal.plugin;

import io.osmia.api.scheduling.PreemptingStrategy;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.api.scheduling.TaskGroup;
import io.osmia.api.scheduling.VictimSet;
import io.osmia.containment.CallTracker;
import io.osmia.containment.InstalledPlugin;
import io.osmia.containment.PluginFault;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A strategy's order of sets of victims. Exceptions and overruns of the strategy become a {@link PluginFault}. */
public final class GuardedVictimOrder {

    private GuardedVictimOrder() {}

    /** Empty if the strategy does not choose victims. */
    public static Optional<Comparator<VictimSet>> of(InstalledPlugin<SchedulingStrategy> strategy, TaskGroup group,
            CallTracker tracker, Supplier<Instant> time) {
        if (!(strategy.plugin() instanceof PreemptingStrategy preempting)) {
            return Optional.empty();
        }
        StrategyBudget budget = new StrategyBudget(strategy, time);
        @Nullable Comparator<VictimSet> order =
                tracker.askLocked(strategy, () -> preempting.victimOrder(group));
        if (order == null) {
            throw new PluginFault(strategy, "gave no order of victims", null);
        }
        return Optional.of((one, other) -> {
            budget.count();
            return tracker.askLocked(strategy, () -> order.compare(one, other));
        });
    }
}
