package io.osmia.localdata.internal;

import io.osmia.api.notification.Problem;
import io.osmia.model.DataClaims;
import io.osmia.model.DataCopy;
import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.VolumePolicy;
import io.osmia.store.By;
import io.osmia.store.DataRecords;
import io.osmia.store.DataUse;
import io.osmia.store.HeldVolumes;
import io.osmia.store.SlotHomes;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.NodeVolume;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.UnnamedVolume;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the tasks that do not run on the data that their users expect. */
public record DataProblems(View view) {

    /** Problem: a task runs on another node than its local volumes, or has started after their files were lost. */
    private static final String TASK_WITHOUT_DATA = "task-without-data";
    /** Problem: services that share a local volume run on different copies of it. */
    private static final String VOLUME_SPLIT = "volume-split";
    /** Problem: a task that stays with its data writes into an unnamed volume of its image. */
    private static final String UNNAMED_VOLUME = "unnamed-volume";

    public List<Problem> all() {
        List<DataUse> uses = view.find(Table.SERVICES, By.ALL).stream()
                .filter(service -> NamedVolumes.anyMounted(service.getSpec().getTask()))
                .flatMap(service -> view.find(Table.TASKS, By.service(service.getId())).stream())
                .filter(TaskFacts::isWanted)
                .map(task -> DataUse.of(view, task)).toList();
        SortedMap<String, List<DataUse>> byName = new TreeMap<>();
        uses.stream().filter(use -> Rejections.isOnNode(use.task()))
                .forEach(use -> use.names()
                        .forEach(name -> byName.computeIfAbsent(name, _ -> new ArrayList<>()).add(use)));
        return Stream.of(uses.stream().flatMap(use -> elsewhere(use).or(() -> lost(use)).stream()),
                byName.entrySet().stream().flatMap(users -> split(users.getKey(), users.getValue()).stream()),
                HeldVolumes.RECORDS.keys(view).stream()
                        .flatMap(node -> HeldVolumes.RECORDS.get(view, node).getUnnamedList().stream())
                        .flatMap(volume -> unnamed(volume).stream()))
                .flatMap(problems -> problems).distinct().toList();
    }

    private Optional<Problem> elsewhere(DataUse use) {
        Task task = use.task();
        String name = TaskFacts.name(task, "");
        if (!use.hasHome()) {
            String missed = DataClaims.of(task).getMissedNodeId();
            boolean alone = use.names().stream().flatMap(volume -> SlotHomes.withVolume(view, volume).stream())
                    .noneMatch(slot -> slot.getNodeId().equals(task.getNodeId()));
            return Optional.of(missed)
                    .filter(node -> !node.isEmpty() && alone && use.binds() && Rejections.isOnNode(task))
                    .map(node -> without(use, task.getNodeId(), node).next("Restart it when that node can take it.",
                            restart(use)));
        }
        SlotVolumes stored = VolumeSlot.of(task).read(view);
        SlotVolumes slot =
                Rejections.isOnNode(task) && !SlotHomes.isEvicted(view, task) ? SlotHomes.following(view, stored, task)
                        : stored;
        return Optional.of(slot.getLeftOnNodeId()).filter(node -> !node.isEmpty()).map(node -> without(use,
                slot.getNodeId(), node)
                .next("Bring the task back when that node can take it, or give the data up with 'osmia volume release "
                        + name + "'.",
                        "osmia volume return " + name));
    }

    private Problem without(DataUse use, String nodeId, String dataNodeId) {
        return critical(TASK_WITHOUT_DATA, use,
                " runs on " + SlotHomes.nodeName(view, nodeId) + " without its data, which are in "
                        + NamedVolumes.text(use.hasHome() ? use.written() : use.names()) + " on "
                        + SlotHomes.nodeName(view, dataNodeId) + ".");
    }

    private Optional<Problem> lost(DataUse use) {
        String name = TaskFacts.name(use.task(), "");
        String nodeId = use.task().getNodeId();
        return Optional.of(lostNames(view, nodeId, use.written())).filter(names -> use.hasHome() && !names.isEmpty())
                .map(names -> critical(TASK_WITHOUT_DATA, use,
                        " runs without its data: " + SlotHomes.nodeName(view, nodeId)
                                + " had lost the files of " + NamedVolumes.text(names) + ".")
                        .next("Restore a backup, or accept that.", "osmia volume release " + name));
    }

    /** The volumes that the node found missing at a start, and that nobody has released or restored since. */
    static List<String> lostNames(View view, String nodeId, List<String> names) {
        SortedMap<String, NodeVolume> held = HeldVolumes.of(view, nodeId);
        return names.stream().filter(name -> held.get(name) instanceof NodeVolume copy
                && DataRecords.current(view, nodeId, name).filter(data -> DataCopy.showsLoss(copy.getMark(), data))
                        .isPresent())
                .toList();
    }

    /** Replicas without stay ask for several nodes, and so do two services with different constraints. */
    private Optional<Problem> split(String name, List<DataUse> all) {
        List<DataUse> users = all.stream().filter(use -> use.stays() || !use.spreads()).toList();
        return users.stream().filter(writer -> writer.written().contains(name)).flatMap(writer -> users.stream()
                .filter(other -> !other.task().getServiceId().equals(writer.task().getServiceId())
                        && !other.task().getNodeId().equals(writer.task().getNodeId())
                        && !arePinnedApart(writer, other))
                .map(other -> split(name, writer.task(), other))).findFirst();
    }

    private static boolean arePinnedApart(DataUse one, DataUse other) {
        List<String> own = one.service().getTask().getPlacement().getConstraintsList();
        List<String> others = other.service().getTask().getPlacement().getConstraintsList();
        return (one.spreads() && other.spreads()) || (!own.isEmpty() && !others.isEmpty() && !own.equals(others));
    }

    private Problem split(String name, Task writer, DataUse other) {
        Problem problem = critical(VOLUME_SPLIT, other,
                " on " + SlotHomes.nodeName(view, other.task().getNodeId()) + " and "
                        + TaskFacts.name(writer, "") + " on " + SlotHomes.nodeName(view, writer.getNodeId())
                        + " use different copies of "
                        + NamedVolumes.text(List.of(name)) + ".");
        return other.hasHome() ? problem.next("Merge the files on one node, and let the other task take that copy.",
                "osmia volume release " + TaskFacts.name(other.task(), "") + " " + writer.getNodeId())
                : problem.next("Restart the service; with several replicas, constrain it to one node.", restart(other));
    }

    /** A mount without a name in the spec declares the files as scratch. */
    private Optional<Problem> unnamed(UnnamedVolume volume) {
        return Optional.ofNullable(view.get(Table.SERVICES, volume.getServiceId())).map(Service::getSpec)
                .filter(spec -> SlotHomes.policy(view, volume.getServiceId()) == VolumePolicy.STAY
                        && (ServiceSettings.VOLUMES.isSet(spec) || NamedVolumes.anyWritten(spec.getTask(), true))
                        && spec.getTask().getContainer().getMountsList().stream()
                                .noneMatch(
                                        mount -> NamedVolumes.normalized(mount.getTarget()).equals(volume.getPath())))
                .map(spec -> spec.getAnnotations().getName())
                .map(name -> Problem.warning(UNNAMED_VOLUME, "service", volume.getServiceId(), name,
                        name + " has files in " + volume.getPath()
                                + ", a VOLUME of its image. They are not saved, and its next task starts without them.")
                        .next("Copy them out before any update, then mount a named volume there; for scratch files, mount one without a name.",
                                "osmia service ps " + name));
    }

    private static String restart(DataUse use) {
        return "osmia service restart " + use.service().getAnnotations().getName();
    }

    private static Problem critical(String code, DataUse use, String predicate) {
        return Problem.critical(code, "service", use.task().getServiceId(), use.service().getAnnotations().getName(),
                TaskFacts.name(use.task(), "") + predicate);
    }
}
