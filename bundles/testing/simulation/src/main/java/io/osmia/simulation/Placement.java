package io.osmia.simulation;

import io.osmia.api.scheduling.ConstraintEvaluator;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.constraint.node.NodeConstraints;
import io.osmia.pluginhost.CallTracker;
import io.osmia.pluginhost.InstalledPlugin;
import io.osmia.scheduler.PlacementRules;
import io.osmia.scheduler.internal.StrategyChoice;
import io.osmia.scheduler.internal.cluster.Facts;
import io.osmia.scheduler.internal.plugin.ConstraintCompiler;
import io.osmia.scheduler.internal.plugin.PluginSet;
import io.osmia.store.View;
import io.osmia.strategy.gang.AllOrNothing;
import io.osmia.strategy.leastloaded.LeastLoadedStrategy;
import io.osmia.strategy.spread.SpreadStrategy;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import java.util.Optional;
import org.osgi.framework.Version;

/** The placement plugins of the distribution, for the simulated scheduler. */
final class Placement implements PlacementRules {

    private final ConstraintCompiler plugins;

    Placement() {
        Version version = new Version("1.0.0");
        PluginSet.Builder builder = new PluginSet.Builder();
        SchedulingStrategy spread = new SpreadStrategy();
        builder.strategy(new InstalledPlugin<>(spread, spread.name(), version, 1));
        builder.strategy(new InstalledPlugin<>(new LeastLoadedStrategy(), "least-loaded", version, 3));
        builder.strategy(new InstalledPlugin<>(new AllOrNothing(), "gang", version, 4));
        ConstraintEvaluator node = new NodeConstraints();
        InstalledPlugin<ConstraintEvaluator> installed = new InstalledPlugin<>(node, "node", version, 2);
        node.keys().forEach(key -> builder.evaluator(key, installed));
        plugins = new ConstraintCompiler(builder.build());
    }

    ConstraintCompiler plugins() {
        return plugins;
    }

    @Override
    public boolean placesTogether(View view, Service service) {
        return StrategyChoice.isGang(view, service, plugins.plugins());
    }

    /** The simulation uses valid constraints only. */
    @Override
    public Optional<String> objection(String constraint) {
        return Optional.empty();
    }

    @Override
    public AutoCloseable onChange(Runnable listener) {
        return () -> {};
    }

    @Override
    public Match check(io.osmia.wire.swarmkit.Placement placement, Node node) {
        return placement.getConstraintsCount() == 0
                ? Match.YES
                : plugins.compile(placement.getConstraintsList(), new CallTracker()).check(Facts.of(node),
                        new CallTracker());
    }
}
