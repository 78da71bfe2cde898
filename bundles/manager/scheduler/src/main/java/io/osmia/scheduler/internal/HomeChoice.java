package io.osmia.scheduler.internal;

import io.osmia.containment.CallTracker;
import io.osmia.model.Rejections;
import io.osmia.model.Succession;
import io.osmia.model.TaskFacts;
import io.osmia.scheduler.Objection;
import io.osmia.scheduler.PlacementRules.Match;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.scheduler.internal.filter.DataFilter;
import io.osmia.scheduler.internal.filter.DiskFilter;
import io.osmia.scheduler.internal.plugin.ConstraintCompiler;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.By;
import io.osmia.store.DataHolder;
import io.osmia.store.DataHolder.Weight;
import io.osmia.store.DataRecords;
import io.osmia.store.DataUse;
import io.osmia.store.HeldVolumes;
import io.osmia.store.SlotHomes;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeOperation.Step;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides for the tasks of one group whether they go to a node with their local data, or wait for it (rule 4.9). */
final class HomeChoice {

    /** The filters that a machine fails while it boots, or until it has made room. */
    private static final Set<String> TEMPORARY = Set.of("executor", "network", DiskFilter.NAME);

    /**
     * @param nodeId empty if the strategy chooses, or if no node may take the task
     * @param obstacle why the task waits; empty if it does not
     * @param missedNodeId the node with the data that it leaves behind
     */
    record Home(String nodeId, String obstacle, String missedNodeId) {

        boolean isFree() {
            return nodeId.isEmpty() && obstacle.isEmpty();
        }
    }

    private final View view;
    private final DataPartners partners;
    private final BiFunction<Task, String, List<Objection>> objections;
    private final BiPredicate<Task, String> constraints;
    private final Map<String, List<DataHolder>> holdersByName = new HashMap<>();

    /**
     * @param objections why the node with this id cannot take a task of the group
     * @param constraints whether the node meets the constraints of any task
     */
    HomeChoice(View view, DataPartners partners, BiFunction<Task, String, List<Objection>> objections,
            BiPredicate<Task, String> constraints) {
        this.view = view;
        this.partners = partners;
        this.objections = objections;
        this.constraints = constraints;
    }

    static boolean allows(ConstraintCompiler plugins, CallTracker tracker, Task task, @Nullable NodeState node) {
        return node != null && plugins.compile(task.getSpec().getPlacement().getConstraintsList(), tracker).check(node,
                tracker) == Match.YES;
    }

    Home of(DataUse use) {
        Home home = choose(use, slot(use));
        return stop(view, use, home.nodeId()).map(text -> new Home("", text, "")).orElse(home);
    }

    private SlotVolumes slot(DataUse use) {
        return use.hasHome() ? SlotHomes.current(view, use.task().getServiceId(), use.task().getSlot())
                : SlotVolumes.getDefaultInstance();
    }

    /** Why an operation keeps the task from the node, or from some node if the id is empty (rule 4.9.5). */
    static Optional<String> stop(View view, DataUse use, String nodeId) {
        SlotVolumes own = SlotHomes.stored(view, use.task().getServiceId(), use.task().getSlot());
        boolean second = own.getOperation().getStep() == Step.STARTING
                && !List.of("", use.task().getId()).contains(own.getOperation().getTaskId());
        // The machine of a removed node may have joined again as this one.
        Stream<SlotVolumes> others = Stream.concat(SlotHomes.operations(view, nodeId, use.names()),
                SlotHomes.operations(view, "", use.names())
                        .filter(slot -> view.get(Table.NODES, slot.getNodeId()) == null));
        return Stream.concat(Stream.of(own), others)
                .filter(slot -> second || slot.getOperation().getStep() == Step.STOPPED).findFirst()
                .map(slot -> "it is stopped for a " + slot.getOperation().getKind().name().toLowerCase(Locale.ROOT)
                        + " of its volumes; 'osmia volume return " + SlotHomes.name(view, slot) + "' cancels that");
    }

    private Home choose(DataUse use, SlotVolumes slot) {
        List<LocalData> own = use.written().stream()
                .flatMap(name -> DataRecords.current(view, slot.getNodeId(), name).stream()).toList();
        boolean housed = !slot.getNodeId().isEmpty() && !Collections.disjoint(use.written(), slot.getVolumesList())
                && (own.isEmpty() || !own.stream().allMatch(data -> DataRecords.isVoid(view, data)));
        if (!housed) {
            return partners.nodeOfSlot(use).map(node -> at(use, node, use.stays()).orElse(new Home("", "", node)))
                    .orElseGet(() -> slot.getReleased() ? withPartners(use, "", false) : withData(use));
        }
        return at(use, rejoined(slot.getNodeId(), own), use.stays()).or(() -> Optional.of(slot.getLeftOnNodeId())
                .filter(left -> !left.isEmpty()).flatMap(left -> at(use, left, false)))
                .orElseGet(() -> withPartners(use, slot.getNodeId(), true));
    }

    /** The new id of a removed machine that has joined again, or else the given one. */
    private String rejoined(String nodeId, List<LocalData> copies) {
        return view.get(Table.NODES, nodeId) != null ? nodeId
                : copies.stream().flatMap(data -> HeldVolumes.copies(view, data.getName()).keySet().stream()
                        .filter(other -> DataRecords.isFoundOn(view, data, other))).findFirst().orElse(nodeId);
    }

    /** For a task without a home: the best copy that its constraints allow. */
    private Home withData(DataUse use) {
        String missed = "";
        for (DataHolder holder : holders(use)) {
            Node node = view.get(Table.NODES, holder.nodeId());
            if (node != null && !constraints.test(use.task(), node.getId())
                    && !(use.stays() && couldFollow(use, node.getId()))) {
                continue; // the user has chosen among the copies, or asks for several nodes
            }
            boolean counts = holder.weight() != Weight.FOUND || !use.written().isEmpty();
            if (at(use, holder.nodeId(), use.stays() && counts).orElse(null) instanceof Home home) {
                return new Home(home.nodeId(), home.obstacle(), missed);
            }
            if (missed.isEmpty() && counts && (holder.weight() != Weight.FOUND || SlotHomes.isAway(node))) {
                missed = holder.nodeId();
            }
        }
        return withPartners(use, missed, true);
    }

    private List<DataHolder> holders(DataUse use) {
        String service = use.spreads() ? use.task().getServiceId() : "";
        Stream<DataHolder> named = ServiceSettings.FIRST_NODE.find(use.service()).stream()
                .filter(node -> view.get(Table.NODES, node) != null
                        && use.names().stream().allMatch(name -> DataRecords.named(view, name).isEmpty()))
                .map(node -> new DataHolder(node, Weight.WRITTEN, 1, Instant.EPOCH));
        return DataHolder.ranked(Stream.concat(named, use.names().stream().flatMap(name -> Stream.concat(
                holdersByName.computeIfAbsent(name, _ -> DataHolder.of(view, service, name)).stream(),
                partners.writers(name).stream().map(node -> new DataHolder(node, Weight.IN_USE, 0, Instant.EPOCH)))
                .filter(holder -> !use.spreads() || !isTaken(use.task(), holder.nodeId(), name)))));
    }

    /** Whether another replica has the copy. */
    private boolean isTaken(Task task, String nodeId, String name) {
        return partners.isReserved(task.getServiceId(), nodeId, name) || siblings(task, nodeId).anyMatch(
                other -> other.getSlot() != task.getSlot() && TaskFacts.isAlive(other)
                        && DataUse.of(view, other).names().contains(name));
    }

    /** Whether other services write the task's data on the node, and the constraints of all have a node in common. */
    private boolean couldFollow(DataUse use, String nodeId) {
        return partners.of(use).stream().anyMatch(other -> !other.spreads() && use.names().stream()
                .anyMatch(name -> SlotHomes.isClaimed(view, other.task().getServiceId(), nodeId, name)))
                && nodeIds().anyMatch(id -> constraints.test(use.task(), id) && suitsAll(partners.of(use), id));
    }

    /** For a task that gets no copy: the node of the services that it shares its data with, or of their further data. */
    private Home withPartners(DataUse use, String missed, boolean waits) {
        List<DataUse> others = partners.of(use);
        Set<String> outdated = others.isEmpty() ? Set.of() : outdated(use);
        Stream<String> withData = DataHolder.ranked(others.stream().flatMap(other -> other.names().stream()).distinct()
                .filter(name -> !use.names().contains(name)).flatMap(name -> DataHolder.of(view, "", name).stream()))
                .stream().map(DataHolder::nodeId);
        return Stream.concat(others.stream().flatMap(partners::nodes), withData).distinct()
                .filter(node -> !node.equals(missed) && !outdated.contains(node) && constraints.test(use.task(), node))
                .flatMap(node -> at(use, node, false).stream()).filter(home -> waits || home.obstacle().isEmpty())
                .findFirst().map(home -> new Home(home.nodeId(), home.obstacle(), missed))
                .orElse(new Home("", "", missed));
    }

    /** Empty if the node cannot take the task, and the task does not wait for it. */
    private Optional<Home> at(DataUse use, String nodeId, boolean stays) {
        Task task = use.task();
        Node node = view.get(Table.NODES, nodeId);
        List<Objection> found =
                node == null
                        ? List.of(new Objection("", "restore a backup, or name a node with its files in a release"))
                        : objections.apply(task, nodeId);
        if (found.isEmpty()) {
            return Optional.of(new Home(nodeId, use.stays() ? scattered(use, nodeId) : "", ""));
        }
        boolean excluded = found.stream().anyMatch(objection -> objection.filter().equals("constraints"));
        boolean waits = stays
                || SlotHomes.operations(view, nodeId, use.names())
                        .anyMatch(slot -> slot.getOperation().getStep() == Step.STARTING)
                || (!excluded && (isShared(use, nodeId) || (node != null && isTemporary(task, node, found))));
        return waits ? Optional.of(new Home(nodeId, "it waits for its " + NamedVolumes.text(use.names()) + " on "
                + SlotHomes.nodeName(view, nodeId) + ": " + found.getFirst().text() + advice(use, node), ""))
                : Optional.empty();
    }

    /** Why the task would split a volume that it has not used so far; empty if it would not. */
    private String scattered(DataUse use, String nodeId) {
        SlotVolumes own = slot(use);
        return use.names().stream().filter(name -> !own.getReleased() && !own.getVolumesList().contains(name)
                && DataRecords.current(view, nodeId, name).isEmpty() && !HeldVolumes.of(view, nodeId).containsKey(name)
                && !use.spreads())
                .flatMap(name -> SlotHomes.withVolume(view, name).stream()
                        .filter(slot -> !slot.getNodeId().equals(nodeId) && couldFollow(use, slot.getNodeId())
                                && DataRecords.current(view, slot.getNodeId(), name)
                                        .filter(data -> !DataRecords.isVoid(view, data)).isPresent())
                        .map(slot -> "its " + NamedVolumes.text(List.of(name)) + " is on "
                                + SlotHomes.nodeName(view, slot.getNodeId())
                                + ", and its other data are on " + SlotHomes.nodeName(view, nodeId)
                                + "; 'osmia volume move "
                                + SlotHomes.name(view, slot) + " NODE' brings them together"))
                .findFirst().orElse("");
    }

    private boolean isShared(DataUse use, String nodeId) {
        return !use.spreads() && (SlotHomes.anyStays(view, nodeId, use.names())
                || partners.of(use).stream().filter(other -> !other.spreads()).flatMap(partners::nodes)
                        .anyMatch(nodeId::equals));
    }

    private String advice(DataUse use, @Nullable Node node) {
        return (SlotHomes.isAway(node) ? "" : "; 'osmia volume move' takes the data elsewhere")
                + (use.hasHome() ? "; 'osmia volume release " + TaskFacts.name(use.task(), "") + "'"
                        : "; the label osmia.volumes=disposable")
                + " lets it start elsewhere without its data";
    }

    /** Whether the node is about to connect or to start its engine, or a task there is about to make room. */
    private boolean isTemporary(Task task, Node node, List<Objection> found) {
        return !SlotHomes.isAway(node) && (node.getStatus().getState() != NodeStatus.State.READY
                || found.stream().anyMatch(objection -> TEMPORARY.contains(objection.filter()))
                || siblings(task, node.getId()).filter(other -> !other.getId().equals(Succession.awaitedId(task)))
                        .anyMatch(other -> !TaskFacts.isAlive(other) || (other.getSlot() == task.getSlot()
                                && Succession.awaitedId(task).isEmpty() && task.getDesiredState() == TaskState.READY)));
    }

    private Stream<Task> siblings(Task task, String nodeId) {
        return view.find(Table.TASKS, By.node(nodeId)).stream()
                .filter(other -> other.getServiceId().equals(task.getServiceId()) && Rejections.isOnNode(other));
    }

    /**
     * The filters to try in turn for a task that the strategy places. An outdated copy is the last resort, and only after a
     * release or with the problem of a task without its data.
     */
    List<DataFilter> filters(DataUse use, Home home) {
        Set<String> outdated = outdated(use);
        Set<String> unsuited = new TreeSet<>(outdated);
        List<DataUse> others = partners.of(use);
        if (!others.isEmpty()) {
            nodeIds().filter(id -> !suitsAll(others, id)).forEach(unsuited::add);
        }
        boolean mayUse = use.hasHome() && (!home.missedNodeId().isEmpty() || slot(use).getReleased());
        return Stream.of(unsuited, outdated, mayUse ? Set.<String>of() : outdated).distinct().map(DataFilter::new)
                .toList();
    }

    private Set<String> outdated(DataUse use) {
        return use.names().stream().flatMap(name -> DataRecords.outdatedNodes(view, name).stream())
                .collect(Collectors.toSet());
    }

    private boolean suitsAll(List<DataUse> users, String nodeId) {
        return users.stream().allMatch(user -> constraints.test(user.task(), nodeId));
    }

    private Stream<String> nodeIds() {
        return view.find(Table.NODES, By.ALL).stream().map(Node::getId);
    }
}
