package io.osmia.scheduler.internal;

import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.containment.Attempts;
import io.osmia.containment.CallTracker;
import io.osmia.containment.Containment;
import io.osmia.containment.InstalledPlugin;
import io.osmia.containment.PluginFault;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.scheduler.internal.cluster.Trial;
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

/** The installed plugins as a placer uses them: one that fails too often is set aside. Used by one thread. */
final class PluginCalls {

    private static final Logger LOG = LoggerFactory.getLogger(PluginCalls.class);

    private final Containment containment;
    private final Supplier<ConstraintCompiler> plugins;
    private final Attempts attempts;
    private final String reasons;
    private final ExecutorNeeds needs = new ExecutorNeeds();

    /**
     * @param plugins those installed now
     * @param attempts runs what calls plugins
     * @param reasons for people: where it is said why a plugin was set aside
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

    /** Why tasks with this choice, for which that strategy was found, have to wait; empty when they do not. */
    Optional<String> obstacle(StrategyChoice choice, Optional<InstalledPlugin<SchedulingStrategy>> strategy) {
        if (strategy.isEmpty()) {
            return Optional.of("strategy " + choice.name() + " is not installed");
        }
        return choice.insists() && containment.setAside(strategy.get())
                ? Optional.of("strategy " + strategy.get().label() + " failed too often; " + reasons)
                : Optional.empty();
    }

    /** The strategy, if there was one, and the filters have done their work. */
    void worked(@Nullable InstalledPlugin<SchedulingStrategy> strategy) {
        if (strategy != null) {
            containment.success(strategy);
        }
        plugins.get().plugins().filters().values().forEach(containment::success);
    }

    /**
     * Does the same for one item after the other. They share an attempt, which may mean a change of threads, as long as no
     * plugin fails.
     *
     * @param failed the result for an item at which a plugin failed; the trial is then as it was before that item
     */
    <T, R> List<R> inTurn(List<T> items, Trial trial, BiFunction<T, CallTracker, R> work, Function<T, R> failed) {
        List<R> results = new ArrayList<>(items.size());
        while (results.size() < items.size()) {
            Trial.Mark before = trial.mark();
            try {
                // a thread that a plugin keeps never comes back to what is shared here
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

    /** A plugin that is not there any more was just replaced: that is no fault of its own. */
    private void contain(PluginFault fault) {
        InstalledPlugin<?> plugin = fault.plugin();
        if (!plugins.get().plugins().contains(plugin)) {
            LOG.info("{} went away in mid-call, the group is tried again", plugin.label());
            return;
        }
        plugins.get().blocked().note(fault);
        boolean aside = containment.count(fault);
        LOG.error("{}{}", fault.getMessage(), aside ? ", is set aside until it is replaced" : "", fault.getCause());
    }
}
