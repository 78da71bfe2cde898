package io.osmia.localvolumes.internal;

import io.osmia.model.ContainerTasks;
import io.osmia.model.DataClaims;
import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.VolumePolicy;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.volumerecords.Copy;
import io.osmia.volumerecords.DataAssignment;
import io.osmia.volumerecords.DataNodes;
import io.osmia.volumerecords.DataRecord;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.volumerecords.DataSlots;
import io.osmia.volumerecords.DataUse;
import io.osmia.volumerecords.ImageVolumes;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.LocalData.Evidence;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The edits that bring the records up to date with the tasks and the spec of a slot. */
final class SlotSync {

    private SlotSync() {}

    static List<Edit> of(View view, Task task) {
        if (ContainerTasks.is(task)) {
            return ContainerTasks.record(task).getVolumesList().stream()
                    .map(name -> Edit.of("data of container", task.getId(),
                            tx -> new ReportSync(tx).mountedByContainer(task.getNodeId(), name)))
                    .toList();
        }
        List<Edit> edits = new ArrayList<>();
        if (!written(view, task).isEmpty()) {
            edits.add(Edit.of("data of task", task.getId(), tx -> written(tx, task)
                    .forEach(copy -> DataRecord.change(tx, copy.name(), record -> record.put(copy)))));
        }
        if (!unrecorded(view, task.getId()).isEmpty()) {
            edits.add(Edit.of("new data of task", task.getId(), tx -> {
                List<String> names = unrecorded(tx, task.getId());
                if (!names.isEmpty()) {
                    new DataAssignment(tx, task).adopt(names);
                }
            }));
        }
        if (!newVolumesOfImage(view, task).isEmpty()) {
            edits.add(Edit.of("volumes of the image of task", task.getId(), tx -> {
                List<String> names = newVolumesOfImage(tx, task);
                if (!names.isEmpty()) {
                    DataSlots.change(tx, task.getServiceId(), task.getSlot(), slot -> slot.addAllVolumes(names));
                    new DataAssignment(tx, task).adopt(names);
                }
            }));
        }
        return edits;
    }

    /** The volumes of the image that have got files in a task which also mounts a volume for data, and so become data too (rule 4.9.19). */
    private static List<String> newVolumesOfImage(View view, Task given) {
        List<String> filled =
                ImageVolumes.mountedBy(view, given).stream().filter(found -> found.hasDataOf(given.getSpec()))
                        .map(found -> found.volume().name()).toList();
        if (filled.isEmpty() || !(view.get(Table.TASKS, given.getId()) instanceof Task task)
                || !TaskFacts.isRunning(task)) {
            return List.of();
        }
        DataUse use = DataUse.of(view, task);
        boolean atHome = use.hasHome() && Copy.distinctNodes(use.homes(view)).equals(List.of(task.getNodeId()));
        return atHome && use.slot(view).getOperation().getStep() == VolumeOperation.Step.ENDED
                ? filled.stream().filter(name -> !use.written().contains(name)).toList()
                : List.of();
    }

    /** The copies that change because of the task. It may have run although its node has only reported its stop. */
    private static List<Copy> written(View view, Task task) {
        TaskState state = task.getStatus().getState();
        if (task.getStatus().getStateValue() < TaskState.STARTING_VALUE || Rejections.byNode(task)) {
            return List.of();
        }
        boolean hasRun = state == TaskState.RUNNING || state == TaskState.COMPLETE || state == TaskState.FAILED;
        List<Copy> changed = new ArrayList<>();
        for (LocalData claimed : DataClaims.of(task).getCopiesList()) {
            if (new DataRecord(view, claimed.getName()).on(task.getNodeId()).orElse(null) instanceof Copy copy) {
                Copy next = copy.written();
                if (hasRun && copy.observed() == Evidence.NOTHING && !NamedVolumes.isFolder(copy.name())
                        && claimed.getGeneration() == copy.generation()
                        && view.get(Table.SERVICES, task.getServiceId()) != null) {
                    next = next.observedAs(Evidence.EXISTS);
                }
                if (!next.equals(copy)) {
                    changed.add(next);
                }
            }
        }
        return changed;
    }

    /** The data that did not count when the task got its node. */
    private static List<String> unrecorded(View view, String taskId) {
        if (!(view.get(Table.TASKS, taskId) instanceof Task task) || !Rejections.isOnNode(task)
                || DataScheduling.isEvicted(view, task)) {
            return List.of();
        }
        DataUse use = DataUse.of(view, task);
        if (!TaskFacts.isAlive(task)) {
            return unrecordedAtStop(view, use);
        }
        return use.written().stream()
                .filter(name -> use.isRecorded()
                        && (!use.hasUsed(view, name) || isApart(view, use, name) || remainsElsewhere(view, use, name)))
                .filter(name -> !startsBesideWriter(view, use, name)).toList();
    }

    /** A stopping task has the slot's only writes until a successor runs. */
    private static List<String> unrecordedAtStop(View view, DataUse use) {
        Task task = use.task();
        boolean isStopping =
                task.getDesiredState() == TaskState.SHUTDOWN && task.getStatus().getState() == TaskState.RUNNING
                        && !DataNodes.isDown(view, task.getNodeId());
        if (!isStopping || !use.hasHome() || DataScheduling.isEvicted(view, task)
                || !VolumeSlot.of(task).tasks(view, TaskFacts::isRunning).isEmpty()) {
            return List.of();
        }
        return use.written().stream().filter(name -> !use.hasUsed(view, name)).toList();
    }

    /** Whether the task does not run yet, while another one of its slot writes the data. The orchestrator may keep the other one. */
    private static boolean startsBesideWriter(View view, DataUse use, String name) {
        Task task = use.task();
        return !TaskFacts.isRunning(task)
                && view.find(Table.TASKS, By.slot(task.getServiceId(), task.getSlot())).stream()
                        .map(other -> DataUse.of(view, other))
                        .anyMatch(other -> (TaskFacts.isRunning(other.task()) ? other.written()
                                : unrecordedAtStop(view, other)).contains(name));
    }

    /** Whether the slot's record lacks the task's node. While the data did not count, the slot may have got tasks on two nodes. */
    private static boolean isApart(View view, DataUse use, String name) {
        String nodeId = use.task().getNodeId();
        if (view.get(Table.NODES, nodeId) == null) {
            return false;
        }
        DataRecord record = new DataRecord(view, name);
        return Stream.concat(record.homeOf(use.slotName()).stream(), record.conflictsOf(use.slotName()).stream())
                .noneMatch(copy -> copy.nodeId().equals(nodeId));
    }

    /**
     * Whether the slot's only remaining task runs on one node, while a former task has written its current copy on another.
     * False if other slots use that copy: tasks on two nodes would take it from each other without end.
     */
    private static boolean remainsElsewhere(View view, DataUse use, String name) {
        Task task = use.task();
        if (!TaskFacts.isRunning(task) || !use.hasHome() || view.get(Table.NODES, task.getNodeId()) == null) {
            return false;
        }
        return new DataRecord(view, name).homeOf(use.slotName()).orElse(null) instanceof Copy current
                && !current.nodeId().equals(task.getNodeId()) && current.isWritten() && current.slots().size() == 1
                && VolumeSlot.of(task).tasks(view, TaskFacts::isAlive).size() == 1;
    }

    static List<Edit> of(View view, VolumeSlot slot) {
        String key = DataSlots.key(slot.serviceId(), slot.number());
        if (DataSlots.RECORDS.get(view, key).equals(DataSlots.RECORDS.empty())) {
            return List.of();
        }
        if (!hasEndedEvictions(view, slot) && unbound(view, slot).isEmpty() && !isOver(view, slot)
                && !hasLostStop(view, slot)) {
            return List.of();
        }
        return List.of(Edit.of("data of slot", key, tx -> {
            List<String> unbound = unbound(tx, slot);
            List<String> kept =
                    slot.stored(tx).getVolumesList().stream().filter(name -> !unbound.contains(name)).toList();
            unbound.forEach(name -> DataRecord.change(tx, name, record -> record.forget(List.of(slot.name(tx)))));
            if (hasEndedEvictions(tx, slot)) {
                slot.change(tx, stored -> stored.clearEvictedTaskIds().clearLostTaskIds());
            }
            if (hasLostStop(tx, slot)) {
                slot.change(tx, stored -> stored.clearStopped().clearAwaitsDump());
            }
            slot.change(tx, stored -> stored.clearVolumes().addAllVolumes(kept));
            if (isOver(tx, slot)
                    || (!unbound.isEmpty() && kept.isEmpty() && slot.stored(tx).getEvictedTaskIdsCount() == 0)) {
                DataSlots.RECORDS.remove(tx, key);
            }
        }));
    }

    /** Whether the slot's record can go. It outlives its service until the tasks that it has evicted have ended. */
    private static boolean isOver(View view, VolumeSlot slot) {
        SlotVolumes stored = slot.stored(view);
        // The restart of a slot without local data has left its record.
        boolean unused = stored.getVolumesCount() == 0 && !stored.hasOperation() && !slot.use(view).isRecorded();
        return (unused || DataUse.policy(view, slot.serviceId()) == VolumePolicy.DISPOSABLE)
                && stored.getEvictedTaskIdsCount() == 0;
    }

    private static boolean hasLostStop(View view, VolumeSlot slot) {
        return slot.stored(view).getStopped() && !SlotControl.canStayStopped(view, slot);
    }

    /** The data that the slot has used, and that the service's present policy no longer keeps. */
    private static List<String> unbound(View view, VolumeSlot slot) {
        if (!(view.get(Table.SERVICES, slot.serviceId()) instanceof Service service)) {
            return List.of();
        }
        DataUse use = DataUse.of(view, service, slot.number());
        return slot.stored(view).getVolumesList().stream()
                .filter(name -> use.policy() == VolumePolicy.DISPOSABLE || use.scratch().contains(name)).toList();
    }

    private static boolean hasEndedEvictions(View view, VolumeSlot slot) {
        List<String> evicted = slot.stored(view).getEvictedTaskIdsList();
        return !evicted.isEmpty()
                && evicted.stream()
                        .noneMatch(id -> view.get(Table.TASKS, id) instanceof Task task && Rejections.isOnNode(task));
    }
}
