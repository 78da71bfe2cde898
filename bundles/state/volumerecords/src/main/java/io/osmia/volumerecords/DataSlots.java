package io.osmia.volumerecords;

import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.osmia.VolumeOperation.Step;
import io.osmia.wire.swarmkit.Service;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/**
 * The slots that write local data. The store has their operations, backups and evictions, and the names with which they have been
 * assigned. Their nodes are derived from each {@link DataRecord}.
 */
public final class DataSlots {

    public static final RecordKind<SlotVolumes> RECORDS = new RecordKind<>("osmia.data-slots",
            "moves, backups and restores of slots", SlotVolumes.getDefaultInstance());

    private static final String BUSY = "busy";
    private static final String EVICTING = "evicting";

    private DataSlots() {}

    public static SlotVolumes stored(View view, String serviceId, long slot) {
        return RECORDS.get(view, key(serviceId, slot)).toBuilder().setServiceId(serviceId).setSlot(slot).build();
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

    private static List<String> terms(SlotVolumes slot) {
        List<String> terms = new ArrayList<>(List.of("service " + slot.getServiceId()));
        if (slot.getOperation().getStep() != Step.ENDED) {
            terms.add(BUSY);
        }
        if (slot.getEvictedTaskIdsCount() > 0) {
            terms.add(EVICTING);
        }
        return terms;
    }

    public static String key(String serviceId, long slot) {
        return serviceId + "." + slot;
    }

    /** The slot's name, such as {@code db.1}. */
    public static String name(View view, String serviceId, long slot) {
        return key(view.get(Table.SERVICES, serviceId) instanceof Service service
                ? service.getSpec().getAnnotations().getName()
                : serviceId, slot);
    }
}
