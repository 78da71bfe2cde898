package io.osmia.localdata.internal;

import io.osmia.control.Refusal;
import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.By;
import io.osmia.store.SlotHomes;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** A slot with local volumes, and the questions about it. */
public record VolumeSlot(String serviceId, long number) implements Comparable<VolumeSlot> {

    static VolumeSlot of(SlotVolumes record) {
        return new VolumeSlot(record.getServiceId(), record.getSlot());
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

    public boolean isStopped(View view) {
        return tasks(view, Rejections::isOnNode).isEmpty();
    }

    /** The slot's task, or the one that it would get. */
    Task sample(View view) {
        return tasks(view, TaskFacts::isAlive).stream().min(Comparator.comparing(Rejections::isOnNode))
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
        refuseIf(view, !SlotHomes.binds(view, task), "has no writable named local volume, or a disposable one");
        List<String> names = NamedVolumes.written(task);
        return !Collections.disjoint(names, record.getVolumesList()) ? record
                : record.toBuilder().clearVolumes().addAllVolumes(names).clearLeftOnNodeId().clearSourceNodeId()
                        .setNodeId(SlotHomes.unclaimed(view, serviceId, names).stream().findFirst()
                                .orElse(task.getNodeId()))
                        .build();
    }

    /** Refuses if a task of another slot has one of the volumes on the node. */
    void requireSoleUser(View view, String nodeId, List<String> names) {
        for (Task other : view.find(Table.TASKS, By.node(nodeId))) {
            refuseIf(view, Rejections.isOnNode(other) && !equals(new VolumeSlot(other.getServiceId(), other.getSlot()))
                    && NamedVolumes.mounts(other).stream().map(Mount::getSource).anyMatch(names::contains),
                    "shares a volume with " + TaskFacts.name(other, "") + " on " + SlotHomes.nodeName(view, nodeId)
                            + "; scale that task away meanwhile");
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
