package io.osmia.localdata.internal;

import io.osmia.model.FeatureLevel;
import io.osmia.model.Rejections;
import io.osmia.scheduler.Objection;
import io.osmia.scheduler.TaskObjections;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.By;
import io.osmia.store.Feature;
import io.osmia.store.HeldVolumes;
import io.osmia.store.SlotHomes;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Task;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Chooses and checks the node that gets the volumes of a slot. */
record Targets(View view, VolumeSlot slot, TaskObjections objections) {

    /** The wanted node; if that is empty, the one among the allowed that has no such volumes and the fewest tasks. */
    String choose(String wanted, Predicate<String> allowed) {
        Task task = slot.sample(view);
        SortedMap<String, List<Objection>> found = new TreeMap<>(objections.byNode(view, task));
        if (!wanted.isEmpty()) {
            Optional<String> obstacle = found.get(wanted) instanceof List<Objection> own ? obstacle(task, wanted, own)
                    : Optional.of("it is not in the cluster");
            slot.refuseIf(view, obstacle.isPresent(),
                    "cannot run on " + SlotHomes.nodeName(view, wanted) + ": " + obstacle.orElse(""));
            return wanted;
        }
        found.entrySet().removeIf(
                node -> !allowed.test(node.getKey()) || obstacle(task, node.getKey(), node.getValue()).isPresent());
        slot.refuseIf(view, found.isEmpty(), "fits no other node; name a node to learn why");
        return Collections.min(found.keySet(), Comparator.comparing((String node) -> wouldRefuse(task, node))
                .thenComparingLong(
                        node -> view.find(Table.TASKS, By.node(node)).stream().filter(Rejections::isOnNode).count()));
    }

    private boolean wouldRefuse(Task task, String nodeId) {
        return (view.get(Table.NODES, nodeId) instanceof Node node
                && FeatureLevel.isBelow(node, Feature.LOCAL_VOLUMES.level()))
                || NamedVolumes.written(task).stream().anyMatch(name -> HeldVolumes.of(view, nodeId).containsKey(name)
                        && !HeldVolumes.isOutdated(view, nodeId, name));
    }

    private Optional<String> obstacle(Task task, String nodeId, List<Objection> found) {
        return Stream.concat(
                found.stream().filter(objection -> !objection.filter().equals(Objection.LOCAL_VOLUMES))
                        .map(Objection::text),
                NamedVolumes.mounts(task).stream().map(Mount::getSource)
                        .filter(name -> !NamedVolumes.written(task).contains(name)
                                && !HeldVolumes.of(view, nodeId).containsKey(name))
                        .map(name -> "it lacks the volume " + name
                                + ", which the task only reads; create that there first"))
                .findFirst();
    }
}
