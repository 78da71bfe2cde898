package io.osmia.monitoring.internal;

import io.osmia.api.notification.Problem;
import io.osmia.model.ContainerTasks;
import io.osmia.model.TaskFacts;
import io.osmia.settings.node.OptionalBundle;
import io.osmia.store.By;
import io.osmia.store.Feature;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the stored objects that need a bundle which a node lacks (rule 8.10.5).
 *
 * @param reduced the nodes that lack any bundle
 */
record BundleProblems(View view, List<Node> reduced) {

    /** Problem: an object needs a bundle that a manager, or the node of its task, runs without. */
    private static final String BUNDLE_MISSING = "bundle-missing";

    static List<Problem> find(View view) {
        List<Node> reduced = view.find(Table.NODES, By.ALL).stream()
                .filter(node -> node.getDescription().getEngine().containsLabels(OptionalBundle.LABEL)).toList();
        return reduced.isEmpty() ? List.of() : new BundleProblems(view, reduced).all();
    }

    private List<Problem> all() {
        List<Problem> found = new ArrayList<>();
        for (Service service : view.find(Table.SERVICES, By.ALL)) {
            of("service", service.getId(), service.getSpec().getAnnotations().getName(), Feature.of(service.getSpec()))
                    .ifPresent(found::add);
        }
        for (Cluster cluster : view.find(Table.CLUSTERS, By.ALL)) {
            of("cluster", "", "settings", Feature.of(cluster.getSpec())).ifPresent(found::add);
        }
        if (!view.find(Table.TASKS, new By.Runtime(ContainerTasks.KIND)).isEmpty()) {
            of("cluster", "", "containers", Set.of(Feature.CONTAINERS)).ifPresent(found::add);
        }
        return found;
    }

    private Optional<Problem> of(String kind, String id, String name, Set<Feature> used) {
        List<String> causes = new ArrayList<>();
        for (Feature feature : used) {
            feature.bundle().flatMap(bundle -> cause(feature, bundle, id)).ifPresent(causes::add);
        }
        return causes.isEmpty() ? Optional.empty()
                : Optional.of(Problem.warning(BUNDLE_MISSING, kind, id, name, String.join("; ", causes))
                        .next("Restart those nodes with the bundle (remove it from --without), or stop using the feature.",
                                "osmia node ls"));
    }

    private Optional<String> cause(Feature feature, OptionalBundle bundle, String id) {
        Predicate<Node> needsIt = bundle.servesTasks() ? node -> hasTask(node, id) : Feature::mayLead;
        String nodes = reduced.stream().filter(bundle::isMissingOn).filter(needsIt).map(Texts::name).sorted()
                .collect(Collectors.joining(", "));
        return nodes.isEmpty() ? Optional.empty() : Optional.of(bundle.requirement(feature.text(), nodes));
    }

    private boolean hasTask(Node node, String serviceId) {
        return view.find(Table.TASKS, By.node(node.getId())).stream()
                .anyMatch(task -> task.getServiceId().equals(serviceId) && TaskFacts.isWanted(task));
    }
}
