package io.osmia.scheduler.internal;

import io.osmia.api.scheduling.NodeFilter.Veto;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.model.ExecutorNeed;
import io.osmia.model.PluginImpacts;
import io.osmia.model.TaskFacts;
import io.osmia.pluginhost.CallTracker;
import io.osmia.pluginhost.Containment;
import io.osmia.pluginhost.InstalledPlugin;
import io.osmia.pluginhost.PluginCode;
import io.osmia.scheduler.Objection;
import io.osmia.scheduler.PlacementRules.Match;
import io.osmia.scheduler.internal.cluster.Facts;
import io.osmia.scheduler.internal.cluster.FailureMemory;
import io.osmia.scheduler.internal.filter.Pipeline;
import io.osmia.scheduler.internal.plugin.ConstraintCompiler;
import io.osmia.scheduler.internal.plugin.Constraints;
import io.osmia.settings.StrategyWeight;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.DataNodes;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.osmia.PluginImpact;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Finds the placed tasks that could not stay on their nodes with one set of plugins, or would not be placed again. */
record PlacementSurvey(View view, ConstraintCompiler plugins, Containment blocked, CallTracker tracker) {
    /** The impacts by task id. */
    SortedMap<String, PluginImpact> impacts() {
        SortedMap<String, PluginImpact> impacts = new TreeMap<>();
        for (Service service : view.find(Table.SERVICES, By.ALL)) {
            // A successor gets the present spec of the service.
            List<Task> tasks = view.find(Table.TASKS, By.service(service.getId())).stream()
                    .filter(task -> TaskFacts.isAlive(task) && Explainer.isAccounted(task))
                    .map(task -> task.toBuilder().setSpec(service.getSpec().getTask()).build()).toList();
            if (!tasks.isEmpty()) {
                survey(service.getSpec(), Group.of(view, tasks), impacts);
            }
        }
        return impacts;
    }

    private void survey(ServiceSpec spec, Group group, Map<String, PluginImpact> impacts) {
        boolean global = spec.hasGlobal() || spec.hasGlobalJob();
        Constraints constraints = plugins.compile(spec.getTask().getPlacement().getConstraintsList(), tracker);
        Optional<String> unplaceable =
                constraints.obstacle().or(() -> global ? Optional.empty() : strategyProblem(group));
        boolean filtered = !constraints.tests().isEmpty() || !plugins.plugins().filters().isEmpty();
        if (!filtered && unplaceable.isEmpty()) {
            return;
        }
        FailureMemory failures = new FailureMemory();
        Set<String> temporary = new HashSet<>();
        Pipeline pipeline = Pipeline.of(group.sample(), ExecutorNeed.of(spec.getTask()), group.underlay(),
                group.forPlugins(), plugins, blocked::setAside,
                node -> group.candidate(node, failures, Instant.EPOCH), tracker, temporary::add);
        Map<String, Optional<Veto>> vetoes = new HashMap<>();
        Function<Node, Optional<Veto>> vetoAt =
                node -> vetoes.computeIfAbsent(node.getId(), _ -> veto(pipeline, temporary, group, node));

        for (Task task : group.tasks()) {
            Node own = view.get(Table.NODES, task.getNodeId());
            if (own == null) {
                continue;
            }
            if (constraints.check(Facts.of(own), tracker) == Match.NO) {
                String why = String.join(", ", constraints.reasons(Explainer.state(own, others(group, own)), tracker));
                impacts.put(task.getId(), PluginImpacts.of(task, PluginImpact.Effect.STOP, on(own, why)));
                continue;
            }
            Optional<Veto> why = unplaceable.map(reason -> new Veto(reason, true)).or(() -> vetoAt.apply(own));
            if (why.isEmpty()) {
                continue;
            }
            boolean movable = unplaceable.isEmpty() && !global && !DataScheduling.returns(view, task);
            List<Node> alternatives = movable ? view.find(Table.NODES, By.ALL) : List.of();
            if (alternatives.stream().map(vetoAt).allMatch(Optional::isPresent)) {
                boolean lasting = why.get().lasting()
                        && alternatives.stream().map(vetoAt).allMatch(veto -> veto.orElseThrow().lasting());
                impacts.put(task.getId(), PluginImpacts.of(task, PluginImpact.Effect.NO_NODE, why.get().reason())
                        .toBuilder().setTemporary(!lasting).build());
            }
        }
    }

    /** @param temporary the pipeline adds the filters that refuse a node only for now */
    private Optional<Veto> veto(Pipeline pipeline, Set<String> temporary, Group group, Node node) {
        List<Task> others = others(group, node);
        temporary.clear();
        List<Objection> objections = pipeline.objections(Explainer.state(node, others), others);
        boolean lasting = objections.stream().anyMatch(objection -> !temporary.contains(objection.filter()));
        return objections.stream().findFirst().map(first -> new Veto(on(node, first.text()), lasting));
    }

    private List<Task> others(Group group, Node node) {
        return view.find(Table.TASKS, By.node(node.getId())).stream()
                .filter(task -> Explainer.isAccounted(task) && !task.getServiceId().equals(group.serviceId())).toList();
    }

    private String on(Node node, String why) {
        return "on " + DataNodes.name(view, node.getId()) + ", " + why;
    }

    private Optional<String> strategyProblem(Group group) {
        for (StrategyWeight part : StrategyWeight.parse(group.strategy().name())) {
            InstalledPlugin<SchedulingStrategy> strategy = plugins.plugins().strategies().get(part.name());
            if (strategy == null) {
                return Optional.of("strategy " + part.name() + " is not installed");
            }
            // Otherwise the built-in order replaces a strategy that fails.
            if (group.strategy().insists()) {
                Optional<String> failure = blocked.setAside(strategy) ? blocked.trouble(strategy.serviceId())
                        : tracker.call(strategy, () -> failure(strategy, group));
                if (failure.isPresent()) {
                    return failure;
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<String> failure(InstalledPlugin<SchedulingStrategy> strategy, Group group) {
        return PluginCode.call(() -> {
            synchronized (strategy) {
                strategy.plugin().order(group.forPlugins());
            }
            return Optional.empty();
        }, e -> Optional.of("strategy " + strategy.label() + " throws " + e));
    }
}
