package io.osmia.scheduler.internal.filter;

import io.osmia.model.Rejections;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.VolumeAttachment;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Which tasks use which volumes, according to the store and to the current scheduling round.
 *
 * @param given the tasks that got volumes in this round
 */
public record VolumeUse(View view, List<Task> given) {

    public VolumeUse {
        given = List.copyOf(given);
    }

    public static VolumeUse of(View view) {
        return new VolumeUse(view, List.of());
    }

    /** Adds tasks of this round; tasks without volumes are ignored. */
    public VolumeUse with(Stream<Task> tasks) {
        List<Task> added = tasks.filter(task -> task.getVolumesCount() > 0).toList();
        return added.isEmpty() ? this : new VolumeUse(view, Stream.concat(given.stream(), added.stream()).toList());
    }

    /** The filter for the task's cluster volumes; empty when it has none. */
    public Optional<VolumeFilter> filter(Task task) {
        if (task.getSpec().getContainer().getMountsCount() == 0) {
            return Optional.empty(); // fast path, since this runs for each group
        }
        List<Mount> mounts = task.getSpec().getContainer().getMountsList().stream()
                .filter(mount -> mount.getType() == Mount.Type.CLUSTER)
                .toList();
        return mounts.isEmpty() ? Optional.empty() : Optional.of(new VolumeFilter(this, task.getId(), mounts));
    }

    /** The tasks that have the volume or are about to get it, except for one. */
    List<Task> users(String volumeId, String exceptTaskId) {
        return Stream.concat(view.find(Table.TASKS, new By.VolumeAttachment(volumeId)).stream(), given.stream())
                .filter(task -> Rejections.isOnNode(task) && !task.getId().equals(exceptTaskId))
                .filter(task -> task.getVolumesList().stream().anyMatch(volume -> volume.getId().equals(volumeId)))
                .toList();
    }

    /** Ids of the volumes that the node has, or is about to get. */
    Stream<String> on(String nodeId) {
        return Stream.concat(view.find(Table.TASKS, By.node(nodeId)).stream(), given.stream())
                .filter(task -> task.getNodeId().equals(nodeId) && Rejections.isOnNode(task))
                .flatMap(task -> task.getVolumesList().stream().map(VolumeAttachment::getId))
                .distinct();
    }
}
