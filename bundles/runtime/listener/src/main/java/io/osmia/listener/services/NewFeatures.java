package io.osmia.listener.services;

import io.grpc.Status;
import io.osmia.model.FeatureLevel;
import io.osmia.model.NodeSoftware;
import io.osmia.store.By;
import io.osmia.store.Feature;
import io.osmia.store.Table;
import io.osmia.store.View;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The features that a node of the previous release would ignore or reject. They are refused until all nodes are upgraded (rule 8.9.2). */
record NewFeatures(Set<Feature> features) {

    /** Emptied after each release. {@link FeatureGate} has to find each of them in its requests. */
    static final NewFeatures OF_THIS_RELEASE = new NewFeatures(Set.of());

    Optional<Status> refusal(Feature feature, View view) {
        if (!features.contains(feature)) {
            return Optional.empty();
        }
        List<String> older = view.find(Table.NODES, By.ALL).stream()
                .filter(node -> NodeSoftware.isOsmia(node) && FeatureLevel.of(node) < FeatureLevel.CURRENT)
                .map(node -> node.getDescription().getHostname() + " (" + NodeSoftware.version(node) + ")")
                .sorted()
                .toList();
        return older.isEmpty()
                ? Optional.empty()
                : Optional.of(Status.FAILED_PRECONDITION.withDescription(feature.text() + " needs Osmia "
                        + FeatureLevel.RELEASE + " on all nodes; first upgrade or remove " + String.join(", ", older)));
    }
}
