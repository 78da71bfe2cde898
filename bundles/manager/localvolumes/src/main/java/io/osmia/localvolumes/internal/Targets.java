package io.osmia.localvolumes.internal;

import io.osmia.model.NodeSoftware;
import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.scheduler.Objection;
import io.osmia.scheduler.TaskObjections;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.DataNodes;
import io.osmia.volumerecords.ReportedVolumes;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Task;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Chooses and checks the node that gets the volumes of a slot. */
record Targets(View view, VolumeSlot slot, TaskObjections objections) {

    /** The wanted node; if that is empty, the one among the allowed that has no such volumes and the fewest tasks. */
    String choose(String wanted, Predicate<String> allowed) {
        DataGroup group = DataGroup.around(view, slot, slot.require(view).getNodeId());
        Map<String, String> vetoes = vetoes(group);
        if (!wanted.isEmpty()) {
            String veto = view.get(Table.NODES, wanted) == null ? "it is not in the cluster" : vetoes.get(wanted);
            slot.refuseIf(view, veto != null, "cannot run on " + DataNodes.name(view, wanted) + ": " + veto);
            return wanted;
        }
        List<Node> fitting = view.find(Table.NODES, By.ALL).stream()
                .filter(node -> allowed.test(node.getId()) && !vetoes.containsKey(node.getId())).toList();
        slot.refuseIf(view, fitting.isEmpty(), "fits no other node; name a node to see why");
        return Collections.min(fitting, Comparator.comparing((Node node) -> wouldRefuse(group, node))
                .thenComparingLong(node -> view.find(Table.TASKS, By.node(node.getId())).stream()
                        .filter(Rejections::isOnNode).count()))
                .getId();
    }

    /** Refuses a release to a node that cannot take the slot, unless that is its home. Other slots on the data stay where they are. */
    void requireFit(String nodeId) {
        slot.refuseIf(view, view.get(Table.NODES, nodeId) == null, "cannot run on " + DataNodes.name(view, nodeId));
        if (!slot.require(view).getNodeId().equals(nodeId)) {
            String veto = vetoes(new DataGroup(view, List.of())).get(nodeId);
            slot.refuseIf(view, veto != null, "cannot run on " + DataNodes.name(view, nodeId) + ": " + veto);
        }
    }

    private boolean wouldRefuse(DataGroup group, Node node) {
        return NodeSoftware.isStock(node) || group.names().stream()
                .anyMatch(name -> ReportedVolumes.find(view, node.getId(), name).isPresent()
                        && !OperationRun.isExpendable(view, node.getId(), name));
    }

    /** By node, the first veto against the slot or one that shares its data. */
    private Map<String, String> vetoes(DataGroup group) {
        Map<String, String> vetoes = new HashMap<>();
        Stream.concat(Stream.of(slot.sample(view)), group.samples().stream().filter(task -> !task.getId().isEmpty()))
                .distinct()
                .forEach(task -> objections.byNode(view, task)
                        .forEach((node, found) -> veto(group, task, node, found)
                                .ifPresent(text -> vetoes.putIfAbsent(node, slot.equals(VolumeSlot.of(task)) ? text
                                        : "for " + TaskFacts.name(task, "") + ", which shares its data, " + text))));
        return vetoes;
    }

    private Optional<String> veto(DataGroup group, Task task, String nodeId, List<Objection> found) {
        return Stream.concat(
                found.stream().filter(objection -> !objection.filter().equals(Objection.LOCAL_VOLUMES))
                        .map(Objection::text),
                NamedVolumes.mounts(task, false).stream().filter(Mount::getReadonly).map(Mount::getSource)
                        .filter(name -> !group.names().contains(name)
                                && ReportedVolumes.find(view, nodeId, name).isEmpty())
                        .map(name -> "it lacks the volume " + name
                                + ", which the task only reads; create that there first"))
                .findFirst();
    }
}
