package io.osmia.scheduler.internal;

import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.LoadAware;
import io.osmia.api.scheduling.NodeFilter;
import io.osmia.api.scheduling.NodeLoad;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.api.scheduling.TaskAware;
import io.osmia.pluginhost.Attempts;
import io.osmia.pluginhost.CallTracker;
import io.osmia.pluginhost.Containment;
import io.osmia.pluginhost.InstalledPlugin;
import io.osmia.pluginhost.PluginFault;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.scheduler.internal.cluster.TentativePlacement;
import io.osmia.scheduler.internal.filter.ExecutorNeeds;
import io.osmia.scheduler.internal.filter.Pipeline;
import io.osmia.scheduler.internal.plugin.ConstraintCompiler;
import io.osmia.scheduler.internal.plugin.PluginSet;
import io.osmia.settings.StrategyWeight;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives a placer the installed plugins, and counts their faults (rule 4.4.14). Used by one thread. */
final class PluginCalls {

    private static final Logger LOG = LoggerFactory.getLogger(PluginCalls.class);

    private final Containment containment;
    private final Supplier<ConstraintCompiler> plugins;
    private final Attempts attempts;
    private final String reasons;
    private final NodeLoads loads;
    private final ServiceFaults faults = new ServiceFaults();
    private final Retries retries = new Retries();
    private final ExecutorNeeds needs = new ExecutorNeeds();

    /** Most groups of a turn name the same strategies. Null after a fault or a turn, so that no replaced plugin stays reachable. */
    private @Nullable Resolved last;

    private record Resolved(ConstraintCompiler installed, String name, Strategies.Ready strategies) {}

    /**
     * @param plugins supplies the installed plugins
     * @param attempts runs the work that calls plugins
     * @param reasons tells users where to find out why a plugin was disabled
     */
    PluginCalls(
            Containment containment, Supplier<ConstraintCompiler> plugins, Attempts attempts, String reasons,
            NodeLoads loads) {
        this.loads = loads;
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
                task, needs.of(task.getSpec()), group.underlay(), group.forPlugins(), plugins.get(),
                filter -> isSkipped(filter, group),
                candidates, tracker, _ -> retries.request());
    }

    Retries retries() {
        return retries;
    }

    ServiceFaults faults() {
        return faults;
    }

    private boolean isSkipped(InstalledPlugin<?> plugin, Group group) {
        return containment.setAside(plugin) || faults.suspension(plugin, group).isPresent();
    }

    /** The strategies of the group with their inputs. Another call may find them replaced or gone. */
    Strategies strategies(Group group) {
        ConstraintCompiler installed = plugins.get();
        if (last != null && last.installed() == installed && last.name().equals(group.strategy().name())) {
            return last.strategies();
        }
        Strategies found = resolve(group, installed.plugins());
        if (found instanceof Strategies.Ready ready && !ready.parts().isEmpty() && faults.isEmpty()) {
            last = new Resolved(installed, group.strategy().name(), ready);
        }
        return found;
    }

    private Strategies resolve(Group group, PluginSet installed) {
        List<StrategyWeight> named = StrategyWeight.parse(group.strategy().name());
        List<Strategies.Part> parts = new ArrayList<>(named.size());
        boolean readsTasks = false;
        boolean readsLoad = false;
        for (StrategyWeight part : named) {
            InstalledPlugin<SchedulingStrategy> strategy = installed.strategies().get(part.name());
            if (strategy == null) {
                return new Strategies.Unusable("strategy " + part.name() + " is not installed");
            }
            if (isSkipped(strategy, group)) {
                return group.strategy().insists() ? unusable(strategy, group) : Strategies.BUILT_IN;
            }
            parts.add(new Strategies.Part(strategy, part.weight()));
            readsTasks |= strategy.plugin() instanceof TaskAware;
            readsLoad |= strategy.plugin() instanceof LoadAware;
        }
        Map<String, NodeLoad> measured = readsLoad ? loads.request().orElse(null) : Map.of();
        return measured == null ? new Strategies.Measuring() : new Strategies.Ready(parts, readsTasks, measured);
    }

    private Strategies unusable(InstalledPlugin<SchedulingStrategy> strategy, Group group) {
        return new Strategies.Unusable("strategy " + (containment.setAside(strategy)
                ? strategy.label() + " failed too often; " + reasons
                : faults.suspension(strategy, group).orElseThrow()
                        + "; correct the service's labels, or update the plugin"));
    }

    /** Resets the fault counts of the strategies and the filters after a successful placement. */
    void worked(Group group, Strategies.Ready strategies) {
        for (Strategies.Part part : strategies.parts()) {
            succeeded(part.strategy(), group);
        }
        for (InstalledPlugin<NodeFilter> filter : plugins.get().plugins().filters().values()) {
            if (!isSkipped(filter, group)) {
                succeeded(filter, group);
            }
        }
    }

    private void succeeded(InstalledPlugin<?> plugin, Group group) {
        containment.success(plugin);
        faults.success(plugin, group);
    }

    /**
     * Runs the work for each item in order. Items share one attempt until a plugin fails, because each attempt may cost
     * a thread switch.
     *
     * @param groupOf the group against which a fault at an item counts
     * @param failed the result for an item at which a plugin failed; the tentative placement is then as it was before that item
     */
    <T, R> List<R> inTurn(List<T> items, TentativePlacement tentative, BiFunction<T, CallTracker, R> work,
            Function<T, Group> groupOf, Function<Group, R> failed) {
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
                Group group = groupOf.apply(items.get(results.size()));
                contain(fault, group);
                results.add(failed.apply(group));
            } finally {
                last = null;
            }
        }
        return results;
    }

    /** Counts the fault, unless the plugin was uninstalled during the call. */
    private void contain(PluginFault fault, Group group) {
        InstalledPlugin<?> plugin = fault.plugin();
        if (!plugins.get().plugins().contains(plugin)) {
            LOG.info("{} was uninstalled during a call, its tasks are placed again", plugin.label());
            return;
        }
        plugins.get().blocked().note(fault);
        boolean reported = containment.trouble(plugin.serviceId()).isPresent();
        if (containment.count(fault, group.subject())) {
            LOG.error("{}, is disabled until it is replaced", fault.getMessage(), fault.getCause());
        } else if (faults.count(fault, group) && !reported) {
            LOG.error("{}: {}", group.describe(), fault.getMessage(), fault.getCause());
        }
    }
}
