package io.osmia.importer;

import io.osmia.importer.Finding.Outcome;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.UpdateNodeRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/** Plans the transfer of node labels to the nodes with the same host name. A label that a node has keeps its value. */
final class NodeLabels {

    /** A machine that joined several times has several node objects; the greatest in this order is the current one. */
    private static final Comparator<Node> CURRENT = Comparator
            .comparing((Node node) -> node.getStatus().getState() == NodeStatus.State.READY)
            .thenComparingLong(node -> node.getMeta().getCreatedAt().getSeconds());

    private final List<Finding> findings = new ArrayList<>();
    private final List<ImportStep> changes = new ArrayList<>();

    NodeLabels(List<Node> swarm, List<Node> cluster) {
        Map<String, Node> existing = byHostName(cluster);
        byHostName(swarm).forEach((name, source) -> {
            if (labels(source).isEmpty()) {
                return;
            }
            Node node = existing.get(name);
            if (node == null) {
                report(name, Outcome.SKIPPED,
                        "no node has this host name; for its labels, import again when it has joined");
            } else {
                merge(name, source, node);
            }
        });
    }

    static Map<String, Node> byHostName(List<Node> nodes) {
        Map<String, Node> named = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        nodes.forEach(node -> named.merge(node.getDescription().getHostname(), node, BinaryOperator.maxBy(CURRENT)));
        named.remove("");
        return named;
    }

    private static Map<String, String> labels(Node node) {
        return node.getSpec().getAnnotations().getLabelsMap();
    }

    private void merge(String name, Node source, Node node) {
        Map<String, String> added = new TreeMap<>(labels(source));
        added.keySet().removeAll(labels(node).keySet());
        List<String> differing = labels(source).entrySet().stream()
                .filter(label -> !labels(node).getOrDefault(label.getKey(), label.getValue()).equals(label.getValue()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        if (!added.isEmpty()) {
            UpdateNodeRequest.Builder update = UpdateNodeRequest.newBuilder()
                    .setNodeId(node.getId())
                    .setNodeVersion(node.getMeta().getVersion())
                    .setSpec(node.getSpec());
            update.getSpecBuilder().getAnnotationsBuilder().putAllLabels(added);
            changes.add(new ImportStep(source.getId(), ids -> update.build()));
            report(name, Outcome.UPDATE, "labels " + String.join(", ", added.keySet()));
        }
        if (!differing.isEmpty()) {
            report(name, Outcome.DIFFERS, "the node keeps its values of the labels " + String.join(", ", differing));
        } else if (added.isEmpty()) {
            report(name, Outcome.UNCHANGED, "");
        }
    }

    private void report(String name, Outcome outcome, String detail) {
        findings.add(new Finding("node", name, outcome, detail));
    }

    List<Finding> findings() {
        return findings;
    }

    List<ImportStep> changes() {
        return changes;
    }
}
