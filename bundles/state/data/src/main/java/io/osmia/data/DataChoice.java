package io.osmia.data;

import io.osmia.data.DataPlacement.Anywhere;
import io.osmia.data.DataPlacement.OnNode;
import io.osmia.data.DataPlacement.Wait;
import io.osmia.model.Rejections;
import io.osmia.model.Succession;
import io.osmia.model.TaskFacts;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.VolumeOperation.Step;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides whether one task goes to a node with its data, waits, or starts without them (rule 4.9.3). */
final class DataChoice {

    private final View view;
    private final DataUse use;
    private final List<DataRecord> records;
    private final DataScheduling.Nodes nodes;
    private final DataPartners partners;
    private final DataWaits waits;

    /** The copies on which the task should start. */
    private final List<LocalData> homes = new ArrayList<>();

    /** The other copies with writes of its data. */
    private final List<LocalData> missed = new ArrayList<>();

    /** @param records drafts in which the task's slot has joined the copies that were found for it */
    DataChoice(View view, DataUse use, List<DataRecord> records, DataScheduling.Nodes nodes, DataPartners partners) {
        this.view = view;
        this.use = use;
        this.records = records;
        this.nodes = nodes;
        this.partners = partners;
        for (DataRecord record : records) {
            List<LocalData> copies = new ArrayList<>(record.missedBy(use.user()));
            record.usedBy(use.user()).filter(own -> !record.isVoid(own)).ifPresent(copies::addFirst);
            if (!copies.isEmpty()) {
                homes.add(copies.removeFirst());
                missed.addAll(copies);
            }
        }
        // A copy that the slot only misses, or has never written, must not take it away from those that it uses.
        homes.sort(Comparator.comparing((LocalData home) -> !home.getUsersList().contains(use.user()))
                .thenComparing(home -> !use.hasUsed(view, home.getName()))
                .thenComparing(home -> !home.getWritten()));
        this.waits = new DataWaits(view, use, homes);
    }

    DataPlacement decide() {
        if (waits.forOperation(nodeIds(homes)).or(waits::forRestore).or(waits::forEngine)
                .orElse(null) instanceof Wait wait) {
            return wait;
        }
        DataPlacement placement = homes.isEmpty() ? withoutData() : withData();
        if (placement instanceof OnNode(String node)
                && waits.forOperation(List.of(node)).or(() -> waits.forUnknownWriter(node))
                        .orElse(null) instanceof Wait wait) {
            return wait;
        }
        return placement;
    }

    private DataPlacement withoutData() {
        return use.firstNode(view)
                .filter(node -> nodes.meetsConstraints(use.task(), node) && !staleNodes().contains(node))
                .flatMap(node -> tryNode(node, use.stays())).orElseGet(this::withPartners);
    }

    private DataPlacement withData() {
        boolean stays = use.stays() || (!use.spreads() && DataAssignment.anyUserStays(view, homes));
        if (stays && !missed.isEmpty()) {
            return waits.forChoice(missed);
        }
        if (stays && nodeIds(homes).size() > 1) {
            return waits.forScatteredData();
        }
        for (String node : nodeIds(Stream.concat(homes.stream(), missed.stream()).toList())) {
            if (tryNode(node, stays).orElse(null) instanceof DataPlacement placement) {
                return placement;
            }
        }
        return withPartners();
    }

    /** For a task that gets no copy: the node of the services that it shares its data with, or of their further data. */
    private DataPlacement withPartners() {
        Set<String> stale = staleNodes();
        Set<String> barred = barredNodes();
        for (String node : partners.nodes(use)) {
            if (!stale.contains(node) && !barred.contains(node) && nodes.meetsConstraints(use.task(), node)
                    && tryNode(node, false).orElse(null) instanceof DataPlacement placement
                    && (placement instanceof OnNode || !isReleased())) {
                return placement;
            }
        }
        stale.addAll(barred);
        Set<String> unsuited = new TreeSet<>(stale);
        if (!partners.of(use).isEmpty()) {
            unsuited.addAll(nodesWhere(node -> !partners.allFit(use, nodes, node)));
        }
        // A stale copy is the last resort, and only after a release or with the problem of a task without its data.
        boolean mayUseStale = use.isUser() && (!homes.isEmpty() || isReleased());
        return new Anywhere(Stream.of(unsuited, stale, mayUseStale ? barred : stale).distinct().toList());
    }

    /** The task that replaces a released one has its former constraints, which may be the reason for the release. */
    private Set<String> barredNodes() {
        Set<String> barred = new TreeSet<>();
        if (isReleased()) {
            Task updated = use.task().toBuilder().setSpec(use.service().getTask()).build();
            barred.addAll(nodesWhere(node -> !nodes.meetsConstraints(updated, node)));
        }
        if (!DataSlots.busy(view).isEmpty()) {
            barred.addAll(nodesWhere(node -> waits.forOperation(List.of(node)).isPresent()));
        }
        return barred;
    }

    /** Empty if the node cannot take the task, and the task does not wait for it. */
    private Optional<DataPlacement> tryNode(String nodeId, boolean stays) {
        if (!(view.get(Table.NODES, nodeId) instanceof Node node)) {
            return stays
                    ? Optional.of(waits.forNode(nodeId, use.isMember() ? "the other replicas may have its data"
                            : "restore a backup, or name a node with its files in a release"))
                    : Optional.empty();
        }
        if (!(nodes.obstacle(use.task(), nodeId).orElse(null) instanceof DataScheduling.Obstacle obstacle)) {
            return Optional.of(new OnNode(nodeId));
        }
        boolean arriving = DataSlots.operations(view, List.of(nodeId), use.names()).stream()
                .anyMatch(slot -> slot.getOperation().getStep() == Step.STARTING);
        boolean worthWaiting = nodes.meetsConstraints(use.task(), nodeId)
                && (partners.remainOn(use, nodeId) || isTemporary(node, obstacle));
        return stays || arriving || worthWaiting ? Optional.of(waits.forNode(nodeId, obstacle.text()))
                : Optional.empty();
    }

    /** Whether the node is about to connect or to start its engine, or a task there is about to make room. */
    private boolean isTemporary(Node node, DataScheduling.Obstacle obstacle) {
        return !DataNodes.isAway(view, node.getId()) && (node.getStatus().getState() != NodeStatus.State.READY
                || obstacle.temporary()
                || view.find(Table.TASKS, By.node(node.getId())).stream().anyMatch(this::makesRoom));
    }

    private boolean makesRoom(Task other) {
        Task task = use.task();
        String awaited = Succession.awaitedId(task);
        if (!other.getServiceId().equals(task.getServiceId()) || !Rejections.isOnNode(other)
                || other.getId().equals(awaited)) {
            return false;
        }
        return !TaskFacts.isAlive(other)
                || (other.getSlot() == task.getSlot() && awaited.isEmpty()
                        && task.getDesiredState() == TaskState.READY);
    }

    private boolean isReleased() {
        return use.slot(view).getReleased();
    }

    private Set<String> staleNodes() {
        Set<String> stale = new TreeSet<>();
        records.forEach(record -> stale.addAll(record.staleNodes()));
        return stale;
    }

    private List<String> nodesWhere(Predicate<String> wanted) {
        return view.find(Table.NODES, By.ALL).stream().map(Node::getId).filter(wanted).toList();
    }

    static List<String> nodeIds(List<LocalData> copies) {
        return copies.stream().map(LocalData::getNodeId).distinct().toList();
    }
}
