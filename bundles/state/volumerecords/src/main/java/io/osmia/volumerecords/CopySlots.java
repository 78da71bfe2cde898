package io.osmia.volumerecords;

import com.google.common.primitives.Longs;
import io.osmia.model.DataClaims;
import io.osmia.model.TaskFacts;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.LocalData.Evidence;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Looks up the slots behind the names in a copy. A name outlives its service, and passes to the next service that has it. */
public record CopySlots(View view, Copy copy) {

    /** The slot with this name. Empty if its service is gone, or neither the spec nor a task of the slot writes the volume. */
    public Optional<DataUse> find(String name) {
        if (!(Longs.tryParse(name.substring(name.lastIndexOf('.') + 1)) instanceof Long slot)) {
            return Optional.empty();
        }
        for (Service service : view.find(Table.SERVICES, By.name(serviceName(name)))) {
            Stream<DataUse> ofTasks = view.find(Table.TASKS, By.slot(service.getId(), slot)).stream()
                    .filter(TaskFacts::isAlive).map(task -> DataUse.of(view, task));
            return Stream.concat(Stream.of(DataUse.of(view, service, slot)), ofTasks)
                    .filter(use -> use.written().contains(copy.name())).findFirst();
        }
        return Optional.empty();
    }

    static String serviceName(String name) {
        return name.substring(0, Math.max(0, name.lastIndexOf('.')));
    }

    /** Those of its slots that belong to this service. */
    public List<String> of(String service) {
        return copy.slots().stream().filter(name -> serviceName(name).equals(service)).toList();
    }

    /** The existing slots that start on the copy. */
    public List<DataUse> present() {
        return copy.slots().stream().flatMap(name -> find(name).stream()).toList();
    }

    /** The names that stand for no slot any more. */
    public List<String> gone() {
        return copy.slots().stream().filter(name -> find(name).isEmpty()).toList();
    }

    /** The names whose service is removed. Unlike {@link #gone}, it leaves out services that may mount the volume again. */
    List<String> removed() {
        return copy.slots().stream()
                .filter(name -> view.find(Table.SERVICES, By.name(serviceName(name))).isEmpty()).toList();
    }

    /** Whether the copy lists an existing slot that has had a task with this volume. */
    public boolean isInUse() {
        return copy.allSlots().stream()
                .flatMap(name -> find(name).stream()).anyMatch(use -> use.hasUsed(view, copy.name()));
    }

    /** Whether a reader was placed on the copy while it had a writer, and so expects its files. */
    boolean isExpectedByReader() {
        return DataNodes.tasksMounting(view, copy.nodeId(), List.of(copy.name())).anyMatch(this::expects);
    }

    private boolean expects(Task task) {
        DataUse use = DataUse.of(view, task);
        return TaskFacts.isAlive(task) && use.names().contains(copy.name()) && use.keeps(view, copy)
                && !use.written().contains(copy.name())
                && DataClaims.of(task).getCopiesList().stream()
                        .anyMatch(claimed -> claimed.getName().equals(copy.name())
                                && claimed.getGeneration() == copy.generation()
                                && claimed.getEvidence() != Evidence.NOTHING);
    }

    /** The given slot, and then the slots that have to see the same files. Replicas that spread share with nobody. */
    public List<String> sharingWith(DataUse use) {
        return sharingWith(use, copy.slots());
    }

    List<String> sharingWith(DataUse use, List<String> among) {
        List<String> group = new ArrayList<>(List.of(use.slotName()));
        for (String other : use.spreads() ? List.<String>of() : among) {
            boolean sibling = serviceName(other).equals(serviceName(use.slotName()));
            boolean shares = sibling ? use.replicasShare() : find(other).filter(DataUse::spreads).isEmpty();
            if (shares && !other.equals(use.slotName())) {
                group.add(other);
            }
        }
        return group;
    }

    /** Whether a slot of these copies has the policy stay, which then pins their other slots too. */
    public static boolean anyStays(View view, List<Copy> copies) {
        return copies.stream().flatMap(copy -> new CopySlots(view, copy).present().stream()).anyMatch(DataUse::stays);
    }
}
