package io.osmia.data;

import io.osmia.model.TaskFacts;
import io.osmia.store.By;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.LocalData.State;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.osmia.VolumeOperation.Kind;
import io.osmia.wire.osmia.VolumeOperation.Step;
import io.osmia.wire.swarmkit.Service;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The slots that write local data. The store has their operations, backups and evictions, and the names with which they have been
 * assigned. Their nodes are derived from each {@link DataRecord}.
 */
public final class DataSlots {

    public static final RecordKind<SlotVolumes> RECORDS = RecordKind.DATA_SLOTS;

    private static final String BUSY = "busy";
    static final String EVICTING = "evicting";

    private DataSlots() {}

    public static SlotVolumes stored(View view, String serviceId, long slot) {
        return RECORDS.get(view, key(serviceId, slot)).toBuilder().setServiceId(serviceId).setSlot(slot).build();
    }

    /** The slot as the API shows it, with the volumes of its running task or else of its next one. */
    public static SlotVolumes describe(View view, String serviceId, long slot) {
        SlotVolumes stored = stored(view, serviceId, slot);
        if (!(view.get(Table.SERVICES, serviceId) instanceof Service service)) {
            return stored;
        }
        DataUse use = view.find(Table.TASKS, By.slot(serviceId, slot)).stream().filter(TaskFacts::isAlive)
                .map(task -> DataUse.of(view, task)).filter(DataUse::isUser)
                .max(Comparator.comparing(one -> TaskFacts.isRunning(one.task())))
                .orElseGet(() -> DataUse.of(view, service, slot));
        SlotVolumes.Builder answer = stored.toBuilder().clearVolumes().addAllVolumes(use.written());
        use.homes(view).stream().findFirst().ifPresent(home -> answer.setNodeId(home.getNodeId()));
        use.missed(view).stream().findFirst().ifPresent(missed -> answer.setLeftOnNodeId(missed.getNodeId()));
        SortedSet<String> stale = new TreeSet<>();
        SortedSet<String> replaced = new TreeSet<>();
        for (LocalData copy : ownCopies(view, use.user(), answer.build())) {
            if (copy.getState() == State.STALE) {
                stale.add(copy.getNodeId());
            }
            if (copy.getKeepsReplaced()) {
                replaced.add(copy.getNodeId());
            }
        }
        VolumeOperation last = stored.getOperation();
        if (last.getKind() == Kind.MOVE && stale.contains(last.getSourceNodeId())) {
            answer.setSourceNodeId(last.getSourceNodeId());
        }
        return answer.addAllFormerNodeIds(stale).addAllReplacedOnNodeIds(replaced).build();
    }

    /** The slot's current and stale copies. Replicas with one name for their volumes have different data, and each its own. */
    public static List<LocalData> ownCopies(View view, String user, SlotVolumes slot) {
        SortedSet<String> names = new TreeSet<>(slot.getVolumesList());
        names.addAll(slot.getOperation().getVolumesList());
        List<LocalData> own = new ArrayList<>();
        for (String name : names) {
            DataRecord record = new DataRecord(view, name);
            LocalData current = record.usedBy(user).orElseGet(() -> record.onOrNew(slot.getNodeId()));
            boolean alone =
                    record.copies().stream().allMatch(copy -> copy.equals(current) || copy.getState() == State.STALE);
            for (LocalData copy : record.copies()) {
                if (alone || copy.getId().equals(current.getId()) || copy.getGivenUpBy().equals(user)) {
                    own.add(copy);
                }
            }
        }
        return own;
    }

    /** The slots with a move, backup or restore of some of these data, from or to one of the nodes. */
    public static List<SlotVolumes> operations(View view, Collection<String> nodeIds, List<String> names) {
        List<SlotVolumes> found = new ArrayList<>();
        for (SlotVolumes slot : busy(view)) {
            VolumeOperation operation = slot.getOperation();
            if (!Collections.disjoint(names, operation.getVolumesList()) && (nodeIds.contains(operation.getNodeId())
                    || !Collections.disjoint(nodeIds, operation.getHomeNodeIdsList()))) {
                found.add(slot);
            }
        }
        return found;
    }

    public static Collection<SlotVolumes> busy(View view) {
        return RECORDS.withTerm(view, BUSY).values();
    }

    /** The slots that ask the orchestrator to replace tasks. */
    public static Collection<SlotVolumes> evicting(View view) {
        return RECORDS.withTerm(view, EVICTING).values();
    }

    public static List<SlotVolumes> all(View view) {
        return RECORDS.keys(view).stream().map(key -> RECORDS.get(view, key)).toList();
    }

    public static Collection<SlotVolumes> ofService(View view, String serviceId) {
        return RECORDS.withTerm(view, "service " + serviceId).values();
    }

    /** Changes the stored part of the slot. */
    public static void change(Tx tx, String serviceId, long number, Consumer<SlotVolumes.Builder> change) {
        SlotVolumes.Builder slot = stored(tx, serviceId, number).toBuilder();
        change.accept(slot);
        RECORDS.put(tx, key(serviceId, number), slot.build(), terms(slot.build()));
    }

    static List<String> terms(SlotVolumes slot) {
        List<String> terms = new ArrayList<>(List.of("service " + slot.getServiceId()));
        if (slot.getOperation().getStep() != Step.ENDED) {
            terms.add(BUSY);
        }
        if (slot.getEvictedTaskIdsCount() > 0) {
            terms.add(EVICTING);
        }
        if (slot.getStopped()) {
            terms.add(RecordKind.STOPPED);
        }
        return terms;
    }

    public static String key(String serviceId, long slot) {
        return serviceId + "." + slot;
    }

    /** Such as {@code db.1}. */
    public static String name(View view, String serviceId, long slot) {
        return key(view.get(Table.SERVICES, serviceId) instanceof Service service
                ? service.getSpec().getAnnotations().getName()
                : serviceId, slot);
    }
}
