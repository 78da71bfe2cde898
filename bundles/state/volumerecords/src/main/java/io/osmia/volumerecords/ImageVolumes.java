package io.osmia.volumerecords;

import io.osmia.model.TaskFacts;
import io.osmia.settings.ImageVolume;
import io.osmia.settings.VolumePolicy;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.NodeVolume;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The volumes that nodes keep for the {@code VOLUME}s of images, by their reports (rule 4.9.19). */
public final class ImageVolumes {

    /** One of them on one node. */
    public record Found(String nodeId, ImageVolume volume, NodeVolume reported) {

        public boolean hasFiles() {
            return !reported.getEmpty();
        }

        /** Whether it has files that a task with this spec would mount, and that are not the image's. */
        public boolean hasDataOf(TaskSpec spec) {
            return hasFiles() && !volume.isCode()
                    && spec.getContainer().getMountsList().stream().noneMatch(volume::isHiddenBy);
        }

        public boolean isOf(Task task) {
            return volume.slot() == task.getSlot() && volume.service().equals(task.getServiceAnnotations().getName());
        }

        /** Empty if the service is removed or disposable. */
        public Optional<Service> service(View view) {
            return view.find(Table.SERVICES, By.name(volume.service())).stream()
                    .filter(service -> DataUse.policy(view, service.getId()) != VolumePolicy.DISPOSABLE).findFirst();
        }

        /** The task that runs without these files. Empty also if they are recorded as data. */
        public Optional<Task> leftBy(View view) {
            if (!hasFiles() || new DataRecord(view, volume.name()).on(nodeId).isPresent()) {
                return Optional.empty();
            }
            List<Task> running = service(view).stream()
                    .flatMap(service -> view
                            .find(Table.TASKS,
                                    volume.slot() == 0 ? By.node(nodeId) : By.slot(service.getId(), volume.slot()))
                            .stream())
                    .filter(task -> isOf(task) && TaskFacts.isRunning(task)).toList();
            boolean mounted =
                    running.stream().anyMatch(task -> task.getNodeId().equals(nodeId) && hasDataOf(task.getSpec()));
            return mounted ? Optional.empty() : running.stream().findFirst();
        }
    }

    private ImageVolumes() {}

    public static List<Found> on(View view, String nodeId) {
        List<Found> found = new ArrayList<>();
        for (NodeVolume reported : ReportedVolumes.REPORTS.get(view, nodeId).getVolumesList()) {
            ImageVolume.parse(reported.getName()).ifPresent(volume -> found.add(new Found(nodeId, volume, reported)));
        }
        return found;
    }

    public static List<Found> of(View view, String service) {
        return ReportedVolumes.REPORTS.withTerm(view, ReportedVolumes.imageTerm(service)).keySet().stream()
                .flatMap(node -> on(view, node).stream())
                .filter(found -> found.volume.service().equals(service)).toList();
    }

    /** Whether a node keeps such volumes for any slot of the task's service, and the task would get them. */
    static boolean any(View view, Task task) {
        return task.getSlot() != 0 && !task.hasJobIteration()
                && !ReportedVolumes.REPORTS
                        .withTerm(view, ReportedVolumes.imageTerm(task.getServiceAnnotations().getName())).isEmpty()
                && DataUse.policy(view, task.getServiceId()) != VolumePolicy.DISPOSABLE;
    }

    /** Those of the task's slot on its node. */
    public static List<Found> mountedBy(View view, Task task) {
        return any(view, task) ? on(view, task.getNodeId()).stream().filter(found -> found.isOf(task)).toList()
                : List.of();
    }

    /** Those of the task's slot. */
    static List<Found> of(View view, Task task) {
        return any(view, task)
                ? of(view, task.getServiceAnnotations().getName()).stream().filter(found -> found.isOf(task)).toList()
                : List.of();
    }
}
