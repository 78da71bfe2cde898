package io.osmia.migrations;

import io.osmia.model.ExecutorClaims;
import io.osmia.model.NodeSoftware;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.wire.swarmkit.Node;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Adds the claims of executors to descriptions from the first build. Such a description counts until its node reports again. */
final class ExecutorLabels {

    private ExecutorLabels() {}

    static List<Edit> edits(View view) {
        return Rewrites.of(view, Table.NODES, ExecutorLabels::withClaims).toList();
    }

    private static Node withClaims(Node node) {
        if (!NodeSoftware.isOsmia(node)) {
            return node;
        }
        Map<String, String> stored = node.getDescription().getEngine().getLabelsMap();
        Node.Builder changed = node.toBuilder();
        for (ExecutorClaims executor : ExecutorClaims.of(node.getDescription().getEngine())) {
            Map<String, String> labels = byKind(executor.kind()).labels();
            if (labels.keySet().stream().noneMatch(stored::containsKey)) {
                changed.getDescriptionBuilder().getEngineBuilder().putAllLabels(labels);
            }
        }
        return changed.build();
    }

    private static ExecutorClaims byKind(String kind) {
        Set<String> images = switch (kind) {
            case "process" -> Set.of(ExecutorClaims.HOST_IMAGE);
            case "docker", "podman" -> Set.of(ExecutorClaims.ANY_IMAGE);
            default -> Set.of();
        };
        return new ExecutorClaims(kind, true, images, Set.of(kind), false);
    }
}
