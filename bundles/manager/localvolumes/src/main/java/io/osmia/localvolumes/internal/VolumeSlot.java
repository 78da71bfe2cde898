package io.osmia.localvolumes.internal;

import com.google.common.primitives.Longs;
import io.osmia.availability.StopGate;
import io.osmia.control.Refusal;
import io.osmia.model.Ownership;
import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.volumerecords.Copy;
import io.osmia.volumerecords.DataNodes;
import io.osmia.volumerecords.DataRecord;
import io.osmia.volumerecords.DataSlots;
import io.osmia.volumerecords.DataUse;
import io.osmia.volumerecords.SlotDescriptions;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A slot with local volumes, and the questions about it. All tasks of a job count as its slot 0. */
public record VolumeSlot(String serviceId, long number) implements Comparable<VolumeSlot> {

    public static VolumeSlot of(SlotVolumes record) {
        return new VolumeSlot(record.getServiceId(), record.getSlot());
    }

    static VolumeSlot of(Task task) {
        return new VolumeSlot(task.getServiceId(), task.hasJobIteration() ? 0 : task.getSlot());
    }

    /** The slot with a name such as {@code db.1}, if its service exists. */
    static Optional<VolumeSlot> named(View view, String name) {
        int dot = name.lastIndexOf('.');
        return Optional.ofNullable(Longs.tryParse(name.substring(dot + 1))).flatMap(number -> view
                .find(Table.SERVICES, By.name(name.substring(0, Math.max(0, dot)))).stream().findFirst()
                .map(service -> new VolumeSlot(service.getId(), number)));
    }

    /** The slots of the stack that write local data. Of a service without tasks, those that it has had. */
    public static List<VolumeSlot> ofStack(View view, View ofCaller, String stack) {
        List<VolumeSlot> slots = new ArrayList<>();
        for (Service service : ofCaller.find(Table.SERVICES, By.ALL)) {
            if (stack.equals(service.getSpec().getAnnotations().getLabelsMap().get(Ownership.STACK_LABEL))) {
                List<VolumeSlot> wanted = view.find(Table.TASKS, By.service(service.getId())).stream()
                        .filter(TaskFacts::isWanted).map(VolumeSlot::of).distinct().toList();
                slots.addAll(wanted.isEmpty()
                        ? DataSlots.ofService(view, service.getId()).stream().map(VolumeSlot::of).toList()
                        : wanted);
            }
        }
        slots.removeIf(slot -> !slot.use(view).hasHome());
        if (slots.isEmpty()) {
            throw Refusal
                    .precondition("no stack " + stack + " has local volumes; give a stack, or a slot such as db.1, as"
                            + " 'osmia volume local' lists them")
                    .exception();
        }
        slots.sort(Comparator.comparing(slot -> slot.name(view)));
        return slots;
    }

    /** Those of the slots without which a backup goes on: absent members of a service with a limit, if another one is there. */
    static List<VolumeSlot> absentMembers(View view, List<VolumeSlot> slots) {
        return slots.stream()
                .filter(slot -> StopGate.limits(slot.spec(view)) && slot.use(view).isMember()
                        && slot.isAbsent(view)
                        && slots.stream()
                                .anyMatch(other -> other.serviceId.equals(slot.serviceId) && !other.isAbsent(view)))
                .toList();
    }

    private boolean isAbsent(View view) {
        return stored(view).getStopped() || DataNodes.isDown(view, read(view).getNodeId());
    }

    public SlotVolumes read(View view) {
        return SlotDescriptions.describe(view, serviceId, number);
    }

    SlotVolumes stored(View view) {
        return DataSlots.stored(view, serviceId, number);
    }

    SlotVolumes change(Tx tx, Consumer<SlotVolumes.Builder> change) {
        DataSlots.change(tx, serviceId, number, change);
        return read(tx);
    }

    String name(View view) {
        return DataSlots.name(view, serviceId, number);
    }

    ServiceSpec spec(View view) {
        return view.get(Table.SERVICES, serviceId) instanceof Service service ? service.getSpec()
                : ServiceSpec.getDefaultInstance();
    }

    List<Task> tasks(View view, Predicate<Task> wanted) {
        return view.find(Table.TASKS, number == 0 ? By.service(serviceId) : By.slot(serviceId, number)).stream()
                .filter(task -> of(task).equals(this) && wanted.test(task)).toList();
    }

    /** The slot's task, or the one that it would get. A change of constraints replaces no task, so those are the service's. */
    Task sample(View view) {
        TaskSpec wanted = spec(view).getTask();
        // During an update, commands are about the writer that waits, whether for a node or on it.
        Comparator<Task> waitingFirst = Comparator.comparing((Task task) -> !DataUse.of(view, task).isRecorded())
                .thenComparing(Rejections::isOnNode).thenComparing(TaskFacts::isRunning);
        if (tasks(view, TaskFacts::isAlive).stream().min(waitingFirst)
                .orElse(null) instanceof Task task) {
            return task.toBuilder().setSpec(task.getSpec().toBuilder().setPlacement(wanted.getPlacement())).build();
        }
        return Task.newBuilder().setServiceId(serviceId).setSlot(number).setSpec(wanted)
                .setServiceAnnotations(spec(view).getAnnotations()).build();
    }

    /** By the name of each volume that it writes, the path in the container. */
    Map<String, String> mountPaths(View view) {
        Map<String, String> paths = new TreeMap<>();
        NamedVolumes.mounts(sample(view), true).stream().filter(mount -> !mount.getReadonly())
                .forEach(mount -> paths.putIfAbsent(NamedVolumes.normalized(mount.getSource()),
                        NamedVolumes.normalized(mount.getTarget())));
        return paths;
    }

    DataUse use(View view) {
        return DataUse.of(view, sample(view));
    }

    /** The slot's current copies with these names. */
    List<Copy> homes(View view, Collection<String> names) {
        return names.stream().flatMap(name -> new DataRecord(view, name).homeOf(name(view)).stream()).toList();
    }

    /** As {@link #read}, for a command. */
    SlotVolumes require(View view) {
        if (tasks(view, _ -> true).isEmpty()
                && DataSlots.ofService(view, serviceId).stream().noneMatch(slot -> slot.getSlot() == number)) {
            throw Refusal.notFound("slot", name(view)).exception();
        }
        refuseIf(view, !use(view).isRecorded(), spec(view).hasReplicated()
                ? "has no writable local volume or bind mount with data; temporary folders such as /tmp need osmia.volumes=stay"
                : "is not a replica of a replicated service");
        return read(view);
    }

    /** Refuses if there is any of these tasks, which the slot's operation cannot stop. */
    void requireNone(View view, Stream<Task> others) {
        if (others.findFirst().orElse(null) instanceof Task other) {
            refuseIf(view, true, "shares a volume with " + TaskFacts.name(other, "") + " on "
                    + DataNodes.name(view, other.getNodeId())
                    + "; wait until that task has stopped, or scale its service down temporarily");
        }
    }

    /** @param predicate the sentence after the slot's name */
    void refuseIf(View view, boolean condition, String predicate) {
        if (condition) {
            throw Refusal.precondition(name(view) + " " + predicate).exception();
        }
    }

    @Override
    public int compareTo(VolumeSlot other) {
        return Comparator.comparing(VolumeSlot::serviceId).thenComparingLong(VolumeSlot::number).compare(this, other);
    }
}
