package io.osmia.store;

import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.VolumePolicy;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.NodeVolume;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The node that has the local volumes of each slot (rule 4.9). */
public final class SlotHomes {

    /** The keys are the id of the service and the slot. */
    public static final RecordKind<SlotVolumes> RECORDS =
            new RecordKind<>("osmia.slot-volumes", "local volumes of slots", SlotVolumes.getDefaultInstance());

    private static final Comparator<Task> BY_CREATION =
            Comparator.comparing(SlotHomes::created).thenComparing(Task::getId);

    private SlotHomes() {}

    /** DISPOSABLE for a service that is gone. */
    public static VolumePolicy policy(View view, String serviceId) {
        return view.get(Table.SERVICES, serviceId) instanceof Service service
                ? VolumePolicy.of(service.getSpec(), () -> view.find(Table.CLUSTERS, By.ALL))
                : VolumePolicy.DISPOSABLE;
    }

    /** Whether volumes decide where the task runs. */
    public static boolean binds(View view, Task task) {
        return NamedVolumes.anyWritten(task.getSpec()) && policy(view, task.getServiceId()) != VolumePolicy.DISPOSABLE;
    }

    public static SlotVolumes stored(View view, String serviceId, long slot) {
        return RECORDS.get(view, key(serviceId, slot)).toBuilder().setServiceId(serviceId).setSlot(slot).build();
    }

    /** The stored record, brought up to date with the slot's tasks. So readers need not wait for the loop that stores it. */
    public static SlotVolumes current(View view, String serviceId, long slot) {
        SlotVolumes stored = stored(view, serviceId, slot);
        List<Task> writers = slot == 0 ? List.of()
                : view.find(Table.TASKS, By.slot(serviceId, slot)).stream()
                        .filter(task -> TaskFacts.isRunning(task) || (stored.getVolumesCount() == 0 && hasRun(task)))
                        .filter(task -> !task.hasJobIteration() && binds(view, task))
                        .toList();
        return writers.stream()
                .max(Comparator.comparing(TaskFacts::isRunning)
                        .thenComparing(task -> task.getNodeId().equals(stored.getNodeId())).thenComparing(BY_CREATION))
                .map(task -> following(view, stored, task))
                .orElse(stored);
    }

    private static boolean hasRun(Task task) {
        TaskState state = task.getStatus().getState();
        return state == TaskState.RUNNING || state == TaskState.COMPLETE || state == TaskState.FAILED;
    }

    private static SlotVolumes following(View view, SlotVolumes stored, Task task) {
        List<String> names = NamedVolumes.written(task);
        SlotVolumes.Builder next = stored.toBuilder().clearVolumes().addAllVolumes(names).setNodeId(task.getNodeId())
                .clearReleased();
        if (Collections.disjoint(names, stored.getVolumesList())) {
            next.clearSourceNodeId().setLeftOnNodeId(missedHolder(view, task));
        } else if (stored.getLeftOnNodeId().equals(task.getNodeId())) {
            next.clearLeftOnNodeId();
        } else if (!stored.getNodeId().equals(task.getNodeId()) && stored.getLeftOnNodeId().isEmpty()) {
            boolean rejoined = view.get(Table.NODES, stored.getNodeId()) == null && foundVolumes(view, task);
            next.setLeftOnNodeId(rejoined ? "" : stored.getNodeId());
        }
        return (next.getSourceNodeId().equals(task.getNodeId()) ? next.clearSourceNodeId() : next).build();
    }

    /** The absent node that the first task of a slot would have gone to; empty if there is none. */
    private static String missedHolder(View view, Task task) {
        return foundVolumes(view, task) ? ""
                : unclaimed(view, task.getServiceId(), NamedVolumes.written(task)).stream()
                        .filter(node -> !node.equals(task.getNodeId()) && isAway(view.get(Table.NODES, node)))
                        .findFirst().orElse("");
    }

    /** Whether the task's node had its volumes before the task existed. */
    private static boolean foundVolumes(View view, Task task) {
        SortedMap<String, NodeVolume> held = HeldVolumes.of(view, task.getNodeId());
        return NamedVolumes.written(task).stream().allMatch(name -> held.get(name) instanceof NodeVolume volume
                && !volume.getOutdated() && Times.of(volume.getUsed()).isBefore(created(task)));
    }

    private static Instant created(Task task) {
        return Times.of(task.getMeta().getCreatedAt());
    }

    /** Whether the node is removed, down, drained or paused. */
    public static boolean isAway(@Nullable Node node) {
        return node == null || node.getStatus().getState() == NodeStatus.State.DOWN
                || node.getSpec().getAvailability() != NodeSpec.Availability.ACTIVE;
    }

    /**
     * The nodes that have some of the volumes, and where no slot of the service has data in them. Those with the most
     * volumes come first, then those that were used last.
     */
    public static List<String> unclaimed(View view, String serviceId, List<String> names) {
        SortedMap<String, List<Instant>> uses = new TreeMap<>();
        for (String name : names) {
            HeldVolumes.holders(view, name).forEach((node, used) -> {
                if (!RECORDS.hasTerm(view, claim(serviceId, node, name))) {
                    uses.computeIfAbsent(node, _ -> new ArrayList<>()).add(used);
                }
            });
        }
        return uses.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.<List<Instant>>comparingInt(List::size)
                        .thenComparing(times -> Collections.max(times)).reversed()))
                .map(Map.Entry::getKey)
                .toList();
    }

    public static List<SlotVolumes> all(View view) {
        return RECORDS.keys(view).stream().map(key -> RECORDS.get(view, key)).toList();
    }

    public static Collection<SlotVolumes> ofService(View view, String serviceId) {
        return RECORDS.withTerm(view, "service " + serviceId).values();
    }

    /** The slots that are at home on the node, or have left their data there. */
    public static Collection<SlotVolumes> onNode(View view, String nodeId) {
        return RECORDS.withTerm(view, "node " + nodeId).values();
    }

    public static Collection<SlotVolumes> withVolume(View view, String name) {
        return RECORDS.withTerm(view, "volume " + name).values();
    }

    public static SlotVolumes put(Tx tx, SlotVolumes slot) {
        List<String> terms = new ArrayList<>(List.of("service " + slot.getServiceId()));
        slot.getVolumesList().forEach(name -> terms.add("volume " + name));
        Stream.of(slot.getNodeId(), slot.getLeftOnNodeId()).filter(node -> !node.isEmpty()).distinct().forEach(node -> {
            terms.add("node " + node);
            slot.getVolumesList().forEach(name -> terms.add(claim(slot.getServiceId(), node, name)));
        });
        RECORDS.put(tx, key(slot.getServiceId(), slot.getSlot()), slot, terms);
        return slot;
    }

    public static void remove(Tx tx, SlotVolumes slot) {
        RECORDS.remove(tx, key(slot.getServiceId(), slot.getSlot()));
    }

    private static String claim(String serviceId, String nodeId, String name) {
        return String.join(" ", "claim", serviceId, nodeId, name);
    }

    private static String key(String serviceId, long slot) {
        return serviceId + "." + slot;
    }

    /** Such as {@code db.1}. */
    public static String name(View view, SlotVolumes slot) {
        return key(view.get(Table.SERVICES, slot.getServiceId()) instanceof Service service
                ? service.getSpec().getAnnotations().getName()
                : slot.getServiceId(), slot.getSlot());
    }

    /** Such as {@code node alpha}. */
    public static String nodeName(View view, String nodeId) {
        return view.get(Table.NODES, nodeId) instanceof Node node ? "node " + node.getDescription().getHostname()
                : "the removed node " + nodeId;
    }
}
