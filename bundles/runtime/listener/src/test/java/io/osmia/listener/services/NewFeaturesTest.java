package io.osmia.listener.services;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.Status;
import io.osmia.model.FeatureLevel;
import io.osmia.store.Feature;
import io.osmia.store.Table;
import io.osmia.store.machine.LocalStore;
import io.osmia.wire.swarmkit.Node;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Rule 8.9.2. */
class NewFeaturesTest {

    private final NewFeatures added = new NewFeatures(Set.of(Feature.AUTOSCALING));

    @Test
    void aNewFeatureWaitsForAllNodesOfOsmiaButNotForStockWorkers() {
        try (LocalStore store = new LocalStore(() -> Instant.EPOCH)) {
            add(store, "upgraded", "2.0.0", level(FeatureLevel.CURRENT));
            add(store, "stock", "28.5.1", Map.of());
            assertThat(added.refusal(Feature.AUTOSCALING, store.view())).isEmpty();

            add(store, "worker", "1.3.0", level(FeatureLevel.CURRENT - 1));
            assertThat(added.refusal(Feature.AUTOSCALING, store.view())).map(Status::getDescription)
                    .contains("autoscaling needs Osmia " + FeatureLevel.RELEASE
                            + " on all nodes; first upgrade or remove worker (1.3.0)");
            assertThat(added.refusal(Feature.BACKUPS, store.view())).isEmpty();
        }
    }

    private static Map<String, String> level(int level) {
        return Map.of(FeatureLevel.LABEL, Integer.toString(level));
    }

    private static void add(LocalStore store, String name, String version, Map<String, String> labels) {
        Node.Builder node = Node.newBuilder().setId(name);
        node.getDescriptionBuilder().setHostname(name).getEngineBuilder().setEngineVersion(version)
                .putAllLabels(labels);
        store.update(1, tx -> tx.create(Table.NODES, node.build()));
    }
}
