package io.osmia.localdata.internal;

import io.osmia.control.Refusal;
import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.VolumePolicy;
import io.osmia.store.By;
import io.osmia.store.DataHolder;
import io.osmia.store.DataUse;
import io.osmia.store.SlotHomes;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A slot with local volumes, and the questions about it. */
public record VolumeSlot(String serviceId, long number) implements Comparable<VolumeSlot> {

    public static VolumeSlot of(SlotVolumes record) {
        return new VolumeSlot(record.getServiceId(), record.getSlot());
    }

    static VolumeSlot of(Task task) {
        return new VolumeSlot(task.getServiceId(), task.getSlot());
    }

    /** Whether the service is gone or no longer keeps any of the slot's data. */
    boolean isUnbound(View view) {
        VolumePolicy policy = SlotHomes.policy(view, serviceId);
        List<String> names = SlotHomes.stored(view, serviceId, number).getVolumesList();
        return policy == VolumePolicy.DISPOSABLE
                || (policy != VolumePolicy.STAY && !names.isEmpty() && names.stream().allMatch(NamedVolumes::isFolder));
    }

    public SlotVolumes read(View view) {
        return SlotHomes.current(view, serviceId, number);
    }

    String name(View view) {
        return SlotHomes.name(view, read(view));
    }

    ServiceSpec spec(View view) {
        return view.get(Table.SERVICES, serviceId) instanceof Service service ? service.getSpec()
                : ServiceSpec.getDefaultInstance();
    }

    List<Task> tasks(View view, Predicate<Task> wanted) {
        return view.find(Table.TASKS, By.slot(serviceId, number)).stream().filter(wanted).toList();
    }

    /** The slot's task, or the one that it would get. A change of constraints replaces no task, so those are the service's. */
    Task sample(View view) {
        return tasks(view, TaskFacts::isAlive).stream().min(Comparator.comparing(Rejections::isOnNode))
                .map(task -> task.toBuilder()
                        .setSpec(task.getSpec().toBuilder().setPlacement(spec(view).getTask().getPlacement())).build())
                .orElseGet(() -> Task.newBuilder().setServiceId(serviceId).setSlot(number).setSpec(spec(view).getTask())
                        .setServiceAnnotations(spec(view).getAnnotations()).build());
    }

    /** As {@link #read}; a slot that has not run with its present volumes is at home on the node that it waits for. */
    SlotVolumes require(View view) {
        SlotVolumes record = read(view);
        if (record.getVolumesCount() == 0 && tasks(view, _ -> true).isEmpty()) {
            throw Refusal.notFound("slot", name(view)).exception();
        }
        Task task = sample(view);
        refuseIf(view, !spec(view).hasReplicated(), "is no slot of a replicated service");
        List<String> names = DataUse.of(view, task).written();
        refuseIf(view, names.isEmpty(),
                "has no writable named local volume, or a disposable one; a folder needs osmia.volumes=stay");
        return !Collections.disjoint(names, record.getVolumesList()) ? record
                : record.toBuilder().clearVolumes().addAllVolumes(names).clearLeftOnNodeId().clearSourceNodeId()
                        .setNodeId(DataHolder
                                .ranked(names.stream().flatMap(name -> DataHolder.of(view, serviceId, name).stream()))
                                .stream().map(DataHolder::nodeId).findFirst()
                                .orElse(task.getNodeId()))
                        .build();
    }

    /** Refuses if there is any of these tasks, which the slot's operation cannot stop. */
    void requireNone(View view, Stream<Task> others) {
        others.findFirst()
                .ifPresent(other -> refuseIf(view, true, "shares a volume with " + TaskFacts.name(other, "") + " on "
                        + SlotHomes.nodeName(view, other.getNodeId())
                        + "; wait for the end of that task, or scale it away meanwhile"));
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
