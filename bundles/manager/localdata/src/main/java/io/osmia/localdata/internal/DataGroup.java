package io.osmia.localdata.internal;

import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.DataRecords;
import io.osmia.store.DataUse;
import io.osmia.store.SlotHomes;
import io.osmia.store.View;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeOperation.Kind;
import io.osmia.wire.swarmkit.Task;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Local data on one node, and their users. */
public record DataGroup(View view, String nodeId, List<String> names) {

    /** The slot's data, and all that have to be on one node with them because some slot or task uses both. */
    static DataGroup around(View view, SlotVolumes slot) {
        SortedSet<String> names = new TreeSet<>(slot.getVolumesList());
        while (true) {
            DataGroup group = new DataGroup(view, slot.getNodeId(), List.copyOf(names));
            Stream<String> mounted = group.samples().flatMap(task -> DataUse.of(view, task).names().stream());
            if (!names.addAll(Stream.concat(mounted, group.slots().flatMap(user -> user.getVolumesList().stream()))
                    .filter(name -> DataRecords.current(view, slot.getNodeId(), name).isPresent()).toList())) {
                return group;
            }
        }
    }

    /** The data that the slot's operation concerns. */
    public static DataGroup of(View view, SlotVolumes begun) {
        return new DataGroup(view, begun.getNodeId(), begun.getOperation().getVolumesList());
    }

    Stream<SlotVolumes> slots() {
        return SlotHomes.onNode(view, nodeId).stream()
                .filter(slot -> slot.getNodeId().equals(nodeId) && !Collections.disjoint(names, slot.getVolumesList()));
    }

    /** The tasks that may be using the data now. */
    Stream<Task> tasks() {
        return DataUse.tasks(view, nodeId, names).filter(Rejections::isOnNode);
    }

    /** The tasks that an operation has to stop. Readers run on during a backup. */
    public List<Task> tasksAgainst(Kind kind) {
        return tasks().filter(task -> kind != Kind.BACKUP || !Collections.disjoint(names,
                NamedVolumes.names(NamedVolumes.mounts(task, true).stream().filter(mount -> !mount.getReadonly()))))
                .toList();
    }

    /** One task for each slot that uses the data, also for a stopped one. */
    Stream<Task> samples() {
        return Stream.concat(slots().map(VolumeSlot::of), tasks().filter(TaskFacts::isWanted).map(VolumeSlot::of))
                .distinct().map(slot -> slot.sample(view));
    }
}
