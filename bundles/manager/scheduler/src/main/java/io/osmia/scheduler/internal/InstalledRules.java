package io.osmia.scheduler.internal;

import io.osmia.api.NodeFacts;
import io.osmia.api.scheduling.ConstraintExpression;
import io.osmia.api.scheduling.SpecValidator;
import io.osmia.api.scheduling.TaskGroup;
import io.osmia.model.ExecutorClaims;
import io.osmia.model.ExecutorNeed;
import io.osmia.pluginhost.CallTracker;
import io.osmia.pluginhost.Containment;
import io.osmia.pluginhost.InstalledPlugin;
import io.osmia.pluginhost.PluginCode;
import io.osmia.pluginhost.PluginFault;
import io.osmia.pluginhost.WatchedAttempts;
import io.osmia.roles.ExecutorValidation;
import io.osmia.scheduler.Objection;
import io.osmia.scheduler.PlacementRules;
import io.osmia.scheduler.PlacementRules.Match;
import io.osmia.scheduler.TaskObjections;
import io.osmia.scheduler.internal.cluster.Facts;
import io.osmia.scheduler.internal.plugin.ConstraintCompiler;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.StrategyWeight;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.EngineDescription;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Placement;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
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

/** Answers other bundles' questions about placement with the installed plugins, with a time limit for each call of one. */
@Component
public final class InstalledRules implements PlacementRules, TaskObjections {

    private static final int REMEMBERED = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(InstalledRules.class);

    private static final Duration CALL_LIMIT = Duration.ofSeconds(2);

    private final WatchedAttempts attempts = new WatchedAttempts("constraint-plugins", CALL_LIMIT);
    private final Containment blocked = new Containment();
    private final Supplier<ConstraintCompiler> plugins;
    private final Function<Runnable, AutoCloseable> listeners;
    private final ExecutorValidation executors;
    private final Map<String, Known> known = new ConcurrentHashMap<>();

    /** Cached facts of one version of a node. */
    private record Known(Node node, NodeFacts facts) {}

    @Activate
    public InstalledRules(@Reference PlacementPlugins plugins) {
        this(plugins::current, plugins::onChange, plugins::executorRefusal);
    }

    /** @param listeners registers a listener for changes of the plugins */
    InstalledRules(Supplier<ConstraintCompiler> plugins, Function<Runnable, AutoCloseable> listeners,
            ExecutorValidation executors) {
        this.executors = executors;
        this.plugins = plugins;
        this.listeners = listeners;
    }

    @Override
    public Match check(Placement placement, Node node) {
        if (placement.getConstraintsCount() == 0) {
            return Match.YES;
        }
        return watched(
                tracker -> plugins.get().compile(placement.getConstraintsList(), tracker)
                        .check(facts(node), tracker));
    }

    @Override
    public Optional<String> objection(String constraint) {
        return watched(tracker -> plugins.get().objection(constraint, tracker));
    }

    @Override
    public SortedMap<String, List<Objection>> byNode(View view, Task task) {
        return watched(tracker -> Explainer.byNode(view, task, plugins.get(), blocked, tracker));
    }

    @Override
    public List<String> strategyObjections(View view, ServiceSpec spec) {
        if (spec.hasGlobal() || spec.hasGlobalJob()) {
            // No strategy places their tasks. Only a gang promises more than the choice of a node.
            boolean asksForGang = ServiceSettings.STRATEGY.isSet(spec)
                    && placesTogether(view, Service.newBuilder().setSpec(spec).build());
            return asksForGang
                    ? List.of("the tasks of a global service cannot be placed together, as its strategy demands;"
                            + " remove the strategy, or use replicas with --replicas-max-per-node 1")
                    : List.of();
        }
        TaskGroup group = Group.forPlugins("", spec.getAnnotations(), spec.getTask(), 1);
        List<String> objections = new ArrayList<>();
        for (StrategyWeight part : StrategyWeight.parse(StrategyChoice.of(view, group).name())) {
            var strategy = plugins.get().plugins().strategy(part.name()).orElse(null);
            if (strategy != null && strategy.plugin() instanceof SpecValidator validator) {
                watched(tracker -> blocked.setAside(strategy) ? Optional.<String>empty()
                        : tracker.call(strategy, () -> validate(strategy, validator, group)))
                        .ifPresent(objections::add);
            }
        }
        return objections;
    }

    private static Optional<String> validate(InstalledPlugin<?> strategy, SpecValidator validator, TaskGroup group) {
        return PluginCode.call(() -> {
            synchronized (strategy) {
                validator.validate(group);
            }
            return Optional.empty();
        }, e -> {
            if (e instanceof IllegalArgumentException) {
                return Optional.of("strategy " + strategy.name() + " refuses the service: "
                        + ServiceFaults.shortened(e.getMessage()));
            }
            LOG.warn("strategy {} failed to check service {}, which is accepted", strategy.label(), group.serviceName(),
                    e);
            return Optional.empty();
        });
    }

    @Override
    public boolean placesTogether(View view, Service service) {
        return StrategyChoice.isGang(view, service, plugins.get().plugins());
    }

    @Override
    public Optional<String> executorObjection(View view, ServiceSpec spec) {
        return executors.refusal(spec)
                .filter(refused -> view.find(Table.NODES, By.ALL).stream()
                        .noneMatch(node -> hasOtherExecutor(node, spec, refused)))
                .map(refused -> "executor " + refused.kind() + " refuses the service: "
                        + ServiceFaults.shortened(refused.reason()));
    }

    /** Another kind or version of executor may be able to run the spec. */
    private static boolean hasOtherExecutor(Node node, ServiceSpec spec, ExecutorValidation.Refused refused) {
        EngineDescription engine = node.getDescription().getEngine();
        return ExecutorNeed.of(spec.getTask()).choose(ExecutorClaims.of(engine))
                .filter(chosen -> !chosen.kind().equals(refused.kind())
                        || (chosen.available() && engine.getPluginsList().stream().noneMatch(
                                plugin -> plugin.getName().equals(refused.kind() + "@" + refused.version()))))
                .isPresent();
    }

    @Override
    public Optional<Evaluator> evaluator(String constraint) {
        try {
            return plugins.get().plugins().owner(ConstraintExpression.parse(constraint).key())
                    .map(owner -> new Evaluator(owner.name(), owner.version().toString()));
        } catch (IllegalArgumentException unparsed) {
            return Optional.empty();
        }
    }

    @Override
    public Set<String> strategies() {
        return plugins.get().plugins().strategies().keySet();
    }

    /** Repeats the attempt without each plugin that blocks. */
    private <R> R watched(Function<CallTracker, R> attempt) {
        while (true) {
            try {
                return attempts.run(attempt);
            } catch (PluginFault fault) {
                plugins.get().blocked().note(fault);
                blocked.count(fault);
                LOG.error("{}, is disabled until it is replaced", fault.getMessage());
            }
        }
    }

    @Deactivate
    void close() {
        attempts.close();
    }

    NodeFacts facts(Node node) {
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
        return listeners.apply(listener);
    }
}
