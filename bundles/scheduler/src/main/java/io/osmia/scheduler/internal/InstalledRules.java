package io.osmia.scheduler.internal;

import io.osmia.api.NodeFacts;
import io.osmia.api.scheduling.ConstraintEvaluator;
import io.osmia.scheduler.PlacementRules;
import io.osmia.scheduler.internal.cluster.Accounting;
import io.osmia.scheduler.internal.cluster.Facts;
import io.osmia.scheduler.internal.filter.Pipeline;
import io.osmia.scheduler.internal.plugin.ConstraintCompiler;
import io.osmia.scheduler.internal.plugin.InstalledPlugin;
import io.osmia.scheduler.internal.plugin.Lifeline;
import io.osmia.scheduler.internal.plugin.PluginFault;
import io.osmia.scheduler.internal.plugin.WatchedAttempts;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Placement;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The rules by the evaluators that are installed. */
@Component
public final class InstalledRules implements PlacementRules {

    private static final int REMEMBERED = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(InstalledRules.class);

    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final WatchedAttempts attempts = new WatchedAttempts("constraint-plugins", PATIENCE);
    private final PlacementPlugins plugins;
    private final Map<String, Known> known = new ConcurrentHashMap<>();

    /** The facts of one form of a node. */
    private record Known(Node node, NodeFacts facts) {}

    @Activate
    public InstalledRules(@Reference PlacementPlugins plugins) {
        this.plugins = plugins;
    }

    @Override
    public Match check(Placement placement, Node node) {
        if (placement.getConstraintsCount() == 0) {
            return Match.YES;
        }
        return watched(
                lifeline -> plugins.current().compile(placement.getConstraintsList(), lifeline)
                        .check(facts(node), lifeline));
    }

    @Override
    public Optional<String> objection(String constraint) {
        return watched(lifeline -> plugins.current().objection(constraint, lifeline));
    }

    @Override
    public <R> R guarded(ConstraintEvaluator evaluator, Supplier<R> call) {
        ConstraintCompiler current = plugins.current();
        InstalledPlugin<ConstraintEvaluator> installed = current.plugins().evaluators().values().stream()
                .filter(each -> each.plugin() == evaluator)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("it is being replaced"));
        return watched(lifeline -> {
            current.blocked().trouble(installed.serviceId()).ifPresent(trouble -> {
                throw new IllegalStateException(trouble);
            });
            return lifeline.call(installed, call);
        });
    }

    /** Repeats the attempt without each evaluator that blocks. */
    private <R> R watched(Function<Lifeline, R> attempt) {
        while (true) {
            try {
                return attempts.run(attempt);
            } catch (PluginFault fault) {
                plugins.current().blocked().note(fault);
                LOG.error("{}, is set aside until it is replaced", fault.getMessage());
            }
        }
    }

    @Deactivate
    void close() {
        attempts.close();
    }

    @Override
    public Optional<String> lack(Task task, Node node) {
        Accounting alone = new Accounting();
        alone.put(node);
        return alone.trial().nodes().stream().findFirst().flatMap(state -> Pipeline.lack(task, state));
    }

    @Override
    public NodeFacts facts(Node node) {
        @Nullable Known last = known.get(node.getId());
        if (last != null && last.node() == node) {
            return last.facts();
        }
        NodeFacts facts = Facts.of(node);
        if (known.size() >= REMEMBERED) {
            known.clear();
        }
        known.put(node.getId(), new Known(node, facts));
        return facts;
    }

    @Override
    public AutoCloseable onChange(Runnable listener) {
        return plugins.onChange(listener);
    }
}
