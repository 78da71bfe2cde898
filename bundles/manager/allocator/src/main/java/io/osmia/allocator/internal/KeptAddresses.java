package io.osmia.allocator.internal;

import io.osmia.model.AddressWait;
import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.NetworkUse;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.wire.osmia.SlotAddresses;
import io.osmia.wire.swarmkit.NetworkAttachment;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The addresses that slots with volumes of their own keep between their tasks (rule 5.16.1). They are only reserved: a task owns an
 * address as any other task does, so a leader that ignores these records gives no address twice.
 */
final class KeptAddresses {

    private static final RecordKind<SlotAddresses> RECORDS = RecordKind.SLOT_ADDRESSES;

    private record Slot(String serviceId, long number) implements Comparable<Slot> {

        static Slot of(Task task) {
            return new Slot(task.getServiceId(), task.getSlot());
        }

        String key() {
            return serviceId + "." + number;
        }

        @Override
        public int compareTo(Slot other) {
            return Comparator.comparing(Slot::serviceId).thenComparingLong(Slot::number).compare(this, other);
        }
    }

    /** The addresses of each slot by network id. */
    private final SortedMap<Slot, Map<String, String>> kept = new TreeMap<>();
    /** The values of {@link #kept}. Subnets do not overlap, so they need no network. */
    private final Set<String> reserved = new HashSet<>();
    private final Set<Slot> touched = new TreeSet<>();
    private final Set<Slot> unwritten = new TreeSet<>();

    static boolean appliesTo(Task task) {
        return task.getSlot() > 0 && !task.hasJobIteration() && NamedVolumes.anyPerSlot(task.getSpec());
    }

    void start(View view) {
        kept.clear();
        reserved.clear();
        RECORDS.withPrefix(view, "").values()
                .forEach(stored -> keep(new Slot(stored.getServiceId(), stored.getSlot()), stored.getAddressesMap()));
        unwritten.clear();
        touched.addAll(kept.keySet());
        view.find(Table.TASKS, By.ALL).stream().filter(KeptAddresses::appliesTo).map(Slot::of).forEach(touched::add);
    }

    void touched(Change<?> change) {
        if (change.object() instanceof Service service) {
            touched.addAll(
                    kept.subMap(new Slot(service.getId(), 0), new Slot(service.getId(), Long.MAX_VALUE)).keySet());
        } else if (change.object() instanceof Task task && appliesTo(task)) {
            touched.add(Slot.of(task));
            if (change.kind() == Change.Kind.REMOVE && (Rejections.isOnNode(task) || isOrphaned(task))) {
                giveUp(task);
            }
        }
    }

    /** Updates the slots that have changed, and returns their tasks: one of them may wait for another. */
    List<Task> review(View view) {
        List<Task> all = new ArrayList<>();
        for (Slot slot : touched) {
            List<Task> tasks = view.find(Table.TASKS, By.slot(slot.serviceId(), slot.number()));
            tasks.stream().filter(KeptAddresses::isOrphaned).forEach(this::giveUp);
            keep(slot, exists(view, slot, tasks) ? inUse(slot, tasks) : Map.of());
            all.addAll(tasks);
        }
        touched.clear();
        return all;
    }

    private static boolean isOrphaned(Task task) {
        return task.getStatus().getState() == TaskState.ORPHANED;
    }

    /** No node will report the end of this task, so its successor must not get its addresses. */
    private void giveUp(Task task) {
        Map<String, String> rest = new TreeMap<>(of(task));
        addresses(task).forEach(rest::remove);
        keep(Slot.of(task), rest);
    }

    /** A stopped stack has no replicas, but its members expect each other at the same addresses after its start. */
    private static boolean exists(View view, Slot slot, List<Task> tasks) {
        if (!(view.get(Table.SERVICES, slot.serviceId()) instanceof Service service)) {
            return false;
        }
        ServiceSpec spec = service.getSpec();
        boolean isCounted = slot.number() <= spec.getReplicated().getReplicas() || ServiceSettings.STOPPED.isSet(spec);
        return (isCounted && NamedVolumes.anyPerSlot(spec.getTask()))
                || tasks.stream().anyMatch(task -> appliesTo(task) && TaskFacts.isWanted(task));
    }

    /** The slot follows its wanted task. Beside a second one, such as a canary, it stays with the first. */
    private Map<String, String> inUse(Slot slot, List<Task> tasks) {
        Map<String, String> present = kept.getOrDefault(slot, Map.of());
        List<Map<String, String>> used = tasks.stream().filter(KeptAddresses::usesAddresses)
                .map(KeptAddresses::addresses).toList();
        return used.isEmpty() || used.contains(present) ? present : used.getFirst();
    }

    private static boolean usesAddresses(Task task) {
        return appliesTo(task) && TaskFacts.isWanted(task) && task.getStatus().getState() != TaskState.NEW
                && !Rejections.isOver(task) && !AddressWait.is(task);
    }

    /** The addresses that the task owns, by network id. Tasks do not reach each other in the ingress network, so that is left out. */
    static Map<String, String> addresses(Task task) {
        Map<String, String> addresses = new TreeMap<>();
        for (NetworkAttachment attachment : AddressWait.owned(task)) {
            if (attachment.getAddressesCount() > 0 && !NetworkUse.isIngress(attachment.getNetwork())) {
                addresses.put(attachment.getNetwork().getId(), attachment.getAddresses(0));
            }
        }
        return addresses;
    }

    private void keep(Slot slot, Map<String, String> addresses) {
        Map<String, String> former = Objects
                .requireNonNullElse(addresses.isEmpty() ? kept.remove(slot) : kept.put(slot, addresses), Map.of());
        if (!addresses.equals(former)) {
            former.values().forEach(reserved::remove);
            reserved.addAll(addresses.values());
            unwritten.add(slot);
        }
    }

    /** The addresses of the task's slot by network id. */
    Map<String, String> of(Task task) {
        return appliesTo(task) ? kept.getOrDefault(Slot.of(task), Map.of()) : Map.of();
    }

    /** @param address with its prefix length */
    boolean isReserved(String address) {
        return reserved.contains(address);
    }

    /** The edits that store the changes since the last call. */
    List<Edit> takeEdits() {
        List<Edit> edits = unwritten.stream().map(this::write).toList();
        unwritten.clear();
        return edits;
    }

    private Edit write(Slot slot) {
        SlotAddresses record = SlotAddresses.newBuilder().setServiceId(slot.serviceId()).setSlot(slot.number())
                .putAllAddresses(kept.getOrDefault(slot, Map.of())).build();
        return Edit.of("addresses of slot", slot.key(), tx -> {
            if (record.getAddressesCount() == 0) {
                RECORDS.remove(tx, slot.key());
            } else {
                RECORDS.putIfRoom(tx, slot.key(), record);
            }
        });
    }
}
