package io.osmia.scheduler.internal;

import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.containment.Attempts;
import io.osmia.containment.CallTracker;
import io.osmia.containment.Containment;
import io.osmia.containment.InstalledPlugin;
import io.osmia.containment.PluginFault;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.scheduler.internal.cluster.TentativePlacement;
import io.osmia.scheduler.internal.filter.ExecutorNeeds;
import io.osmia.scheduler.internal.filter.Pipeline;
import io.osmia.scheduler.internal.plugin.ConstraintCompiler;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives a placer the installed plugins, and sets aside those that fail too often. Used by one thread. */
final class PluginCalls {

    private static final Logger LOG = LoggerFactory.getLogger(PluginCalls.class);

    private final Containment containment;
    private final Supplier<ConstraintCompiler> plugins;
    private final Attempts attempts;
    private final String reasons;
    private final ExecutorNeeds needs = new ExecutorNeeds();

    /**
     * @param plugins supplies the installed plugins
     * @param attempts runs the work that calls plugins
     * @param reasons tells users where to find out why a plugin was set aside
     */
    PluginCalls(
            Containment containment, Supplier<ConstraintCompiler> plugins, Attempts attempts, String reasons) {
        this.containment = containment;
        this.plugins = plugins;
        this.attempts = attempts;
        this.reasons = reasons;
    }

    ConstraintCompiler current() {
        return plugins.get();
    }

    /** The filters for a group. */
    Pipeline pipeline(Group group, Function<NodeState, Candidate> candidates, CallTracker tracker) {
        Task task = group.sample();
        return Pipeline.of(
                task, needs.of(task.getSpec()), group.forPlugins(), plugins.get(), containment, candidates, tracker);
    }

    /** The chosen strategy, if it is installed. Another call may find it replaced or gone. */
    Optional<InstalledPlugin<SchedulingStrategy>> strategy(StrategyChoice choice) {
        return plugins.get().plugins().strategy(choice.name());
    }

    Optional<InstalledPlugin<SchedulingStrategy>> usable(Optional<InstalledPlugin<SchedulingStrategy>> strategy) {
        return strategy.filter(each -> !containment.setAside(each));
    }

    /**
     * Why tasks have to wait for their strategy: it is not installed, or is set aside. Empty when they need not wait.
     */
    Optional<String> obstacle(StrategyChoice choice, Optional<InstalledPlugin<SchedulingStrategy>> strategy) {
        if (strategy.isEmpty()) {
            return Optional.of("strategy " + choice.name() + " is not installed");
        }
        return choice.insists() && containment.setAside(strategy.get())
                ? Optional.of("strategy " + strategy.get().label() + " failed too often; " + reasons)
                : Optional.empty();
    }

    /** Resets the fault counts of the strategy and the filters after a successful placement. */
    void worked(@Nullable InstalledPlugin<SchedulingStrategy> strategy) {
        if (strategy != null) {
            containment.success(strategy);
        }
        plugins.get().plugins().filters().values().forEach(containment::success);
    }

    /**
     * Runs the work for each item in order. Items share one attempt until a plugin fails, because each attempt may cost
     * a thread switch.
     *
     * @param failed the result for an item at which a plugin failed; the tentative placement is then as it was before that item
     */
    <T, R> List<R> inTurn(List<T> items, TentativePlacement tentative, BiFunction<T, CallTracker, R> work,
            Function<T, R> failed) {
        List<R> results = new ArrayList<>(items.size());
        while (results.size() < items.size()) {
            TentativePlacement.Mark before = tentative.mark();
            try {
                // An abandoned thread throws when the plugin returns, so it cannot touch these results.
                attempts.run(tracker -> {
                    while (results.size() < items.size()) {
                        before.move();
                        results.add(work.apply(items.get(results.size()), tracker));
                    }
                    return results;
                });
            } catch (PluginFault fault) {
                before.restore();
                contain(fault);
                results.add(failed.apply(items.get(results.size())));
            }
        }
        return results;
    }

    /** Counts the fault, unless the plugin was uninstalled during the call. */
    private void contain(PluginFault fault) {
        InstalledPlugin<?> plugin = fault.plugin();
        if (!plugins.get().plugins().contains(plugin)) {
            LOG.info("{} was uninstalled during a call, its tasks are placed again", plugin.label());
            return;
        }
        plugins.get().blocked().note(fault);
        boolean aside = containment.count(fault);
        LOG.error("{}{}", fault.getMessage(), aside ? ", is set aside until it is replaced" : "", fault.getCause());
    }
}
