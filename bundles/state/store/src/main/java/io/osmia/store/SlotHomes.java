package io.osmia.store;

import io.osmia.model.DataClaims;
import io.osmia.model.TaskFacts;
import io.osmia.settings.VolumePolicy;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeOperation;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The slots that write local data, each with the node of its {@link DataRecords} (rule 4.9). */
public final class SlotHomes {

    /** The keys are the id of the service and the slot. */
    public static final RecordKind<SlotVolumes> RECORDS =
            new RecordKind<>("osmia.slot-volumes", "local volumes of slots", SlotVolumes.getDefaultInstance());

    private static final Comparator<Task> BY_CREATION =
            Comparator.comparing(SlotHomes::created).thenComparing(Task::getId);

    private static final String BUSY = "busy";
    private static final String EVICTING = "evicting";

    private SlotHomes() {}

    /** DISPOSABLE for a service that is gone. */
    public static VolumePolicy policy(View view, String serviceId) {
        return view.get(Table.SERVICES, serviceId) instanceof Service service
                ? VolumePolicy.of(service.getSpec(), () -> view.find(Table.CLUSTERS, By.ALL))
                : VolumePolicy.DISPOSABLE;
    }

    public static SlotVolumes stored(View view, String serviceId, long slot) {
        return RECORDS.get(view, key(serviceId, slot)).toBuilder().setServiceId(serviceId).setSlot(slot).build();
    }

    public static boolean isStored(View view, SlotVolumes slot) {
        return !RECORDS.get(view, key(slot.getServiceId(), slot.getSlot())).equals(RECORDS.empty());
    }

    /** The stored record, brought up to date with the slot's tasks. So readers need not wait for the loop that stores it. */
    public static SlotVolumes current(View view, String serviceId, long slot) {
        SlotVolumes stored = stored(view, serviceId, slot);
        List<Task> writers = slot == 0 ? List.of()
                : view.find(Table.TASKS, By.slot(serviceId, slot)).stream()
                        .filter(task -> TaskFacts.isRunning(task) || (stored.getVolumesCount() == 0 && hasRun(task)))
                        .filter(task -> DataUse.of(view, task).hasHome() && !isEvicted(view, task))
                        .toList();
        return writers.stream()
                .max(Comparator.comparing(TaskFacts::isRunning)
                        .thenComparing(task -> task.getNodeId().equals(stored.getNodeId())).thenComparing(BY_CREATION))
                .map(task -> following(view, stored, task))
                .orElse(stored);
    }

    public static boolean hasRun(Task task) {
        TaskState state = task.getStatus().getState();
        return state == TaskState.RUNNING || state == TaskState.COMPLETE || state == TaskState.FAILED;
    }

    /** The slot with the node and the volumes of the task. */
    public static SlotVolumes following(View view, SlotVolumes stored, Task task) {
        List<String> names = DataUse.of(view, task).written();
        SlotVolumes.Builder next = stored.toBuilder().clearVolumes().addAllVolumes(names);
        if (Collections.disjoint(names, stored.getVolumesList())) {
            next.clearSourceNodeId().setLeftOnNodeId(DataClaims.of(task).getMissedNodeId());
        } else if (stored.getLeftOnNodeId().isEmpty()) {
            next.setLeftOnNodeId(stored.getNodeId());
        }
        return at(next.build(), task.getNodeId()).build();
    }

    /** The slot with this home. */
    public static SlotVolumes.Builder at(SlotVolumes slot, String nodeId) {
        SlotVolumes.Builder next = slot.toBuilder().setNodeId(nodeId).clearReleased();
        if (slot.getLeftOnNodeId().equals(nodeId)) {
            next.clearLeftOnNodeId();
        }
        return slot.getSourceNodeId().equals(nodeId) ? next.clearSourceNodeId() : next;
    }

    private static Instant created(Task task) {
        return Times.of(task.getMeta().getCreatedAt());
    }

    /** Whether the node is removed, down, drained or paused. */
    public static boolean isAway(@Nullable Node node) {
        return node == null || node.getStatus().getState() == NodeStatus.State.DOWN
                || node.getSpec().getAvailability() != NodeSpec.Availability.ACTIVE;
    }

    /** Whether a slot of the service has data in the volume on that node. */
    public static boolean isClaimed(View view, String serviceId, String nodeId, String name) {
        return RECORDS.hasTerm(view, claim(serviceId, nodeId, name));
    }

    /** The slots that write the copy, or have left it behind. */
    public static List<SlotVolumes> users(View view, LocalData data) {
        return onNode(view, data.getNodeId()).stream().filter(slot -> slot.getVolumesList().contains(data.getName()))
                .toList();
    }

    /** Whether a slot with the policy stay writes one of the copies. Their other users then stay too. */
    public static boolean anyStays(View view, String nodeId, List<String> names) {
        return onNode(view, nodeId).stream().anyMatch(slot -> slot.getNodeId().equals(nodeId)
                && !Collections.disjoint(names, slot.getVolumesList())
                && policy(view, slot.getServiceId()) == VolumePolicy.STAY);
    }

    /**
     * The slots with a move, backup or restore of some of these data.
     *
     * @param nodeId its source or target; empty for any node
     */
    public static Stream<SlotVolumes> operations(View view, String nodeId, List<String> names) {
        return RECORDS.withTerm(view, BUSY).values().stream()
                .filter(slot -> !Collections.disjoint(names, slot.getOperation().getVolumesList())
                        && List.of("", slot.getNodeId(), slot.getOperation().getNodeId()).contains(nodeId));
    }

    /** The slots that ask the orchestrator to replace tasks. */
    public static Collection<SlotVolumes> evicting(View view) {
        return RECORDS.withTerm(view, EVICTING).values();
    }

    public static boolean isEvicted(View view, Task task) {
        return evicting(view).stream().anyMatch(slot -> slot.getEvictedTaskIdsList().contains(task.getId()));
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
        if (slot.getOperation().getStep() != VolumeOperation.Step.ENDED) {
            terms.add(BUSY);
        }
        if (slot.getEvictedTaskIdsCount() > 0) {
            terms.add(EVICTING);
        }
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
