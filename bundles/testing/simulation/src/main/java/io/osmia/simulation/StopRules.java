package io.osmia.simulation;

import io.osmia.availability.StopAllowances;
import io.osmia.model.Displacement;
import io.osmia.model.TaskRole;
import io.osmia.orchestrator.Staging;
import io.osmia.settings.MaxUnavailable;
import io.osmia.settings.MinRunning;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.volumerecords.DataSlots;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The invariant of rule 3.19: no planned stop leaves more slots unready than the service allows. It does not use the gate. */
final class StopRules {

    private StopRules() {}

    static void look(Commit commit) {
        View before = commit.before();
        for (Change<?> change : commit.changes()) {
            if (change.object() instanceof Task task && change.former() instanceof Task former && Rules.wanted(former)
                    && task.getDesiredState() == TaskState.SHUTDOWN) {
                if (!StopAllowances.TERMS.get(before, task.getServiceId()).getAllowedTaskIdsList()
                        .contains(task.getId())) {
                    stopped(commit, former, true);
                }
            } else if (change.object() instanceof Task task && change.former() instanceof Task former
                    && Displacement.isVictim(task)) {
                stopped(commit, former, true);
            } else if (change.object() instanceof Resource resource && DataScheduling.dependsOn(resource)) {
                DataSlots.all(commit.after()).forEach(slot -> evicted(commit, slot));
            }
        }
    }

    /** A restore or a release is the user's word that the present data are worthless. */
    private static void evicted(Commit commit, SlotVolumes slot) {
        VolumeOperation operation = slot.getOperation();
        if (operation.getPaused()
                && !DataSlots.stored(commit.before(), slot.getServiceId(), slot.getSlot()).getOperation().getPaused()) {
            // Replicas with a volume each are the members of a quorum.
            commit.before().find(Table.TASKS, By.slot(slot.getServiceId(), slot.getSlot())).stream()
                    .filter(task -> NamedVolumes.anyPerSlot(task.getSpec()) && NamedVolumes.written(task).size() == 1)
                    .forEach(task -> stopped(commit, task, true));
        }
        if (operation.getStep() == VolumeOperation.Step.STOPPED
                && operation.getKind() != VolumeOperation.Kind.RESTORE && !operation.getAllowUnavailable()) {
            List<Task> tasks = slot.getEvictedTaskIdsList().stream()
                    .flatMap(id -> Stream.ofNullable(commit.before().get(Table.TASKS, id))).toList();
            for (Task task : tasks) {
                // Only osmia.max-unavailable limits the backup of a volume that several replicas share (rule 4.9.16).
                boolean alone = tasks.stream().noneMatch(
                        other -> other.getServiceId().equals(task.getServiceId()) && !Rules.sameSlot(other, task));
                stopped(commit, task, alone || operation.getKind() != VolumeOperation.Kind.BACKUP);
            }
        }
    }

    private static void stopped(Commit commit, Task former, boolean keepsMinimum) {
        View view = commit.after();
        if (!(view.get(Table.SERVICES, former.getServiceId()) instanceof Service service)
                || !works(commit.before(), former)
                || !service.getSpec().hasReplicated()) {
            return;
        }
        Set<Long> ready = view.find(Table.TASKS, By.service(service.getId())).stream()
                .filter(task -> works(view, task) && stateOfNode(view, task) == NodeStatus.State.READY)
                .map(Task::getSlot).collect(Collectors.toSet());
        ServiceSpec spec = service.getSpec();
        long replicas =
                (Staging.isUnpromoted(RecordKind.STAGED_UPDATE.get(view, service.getId())) ? service.getPreviousSpec()
                        : spec)
                        .getReplicated().getReplicas();
        long allowed = MaxUnavailable.find(spec).map(most -> most.of(replicas)).orElse(replicas);
        if (keepsMinimum && ServiceSettings.MIN_RUNNING.find(spec).orElse(null) instanceof MinRunning least) {
            allowed = Math.min(allowed, Math.max(1, replicas - least.tasks(replicas)));
        }
        Rules.require(ready.contains(former.getSlot()) || replicas - ready.size() <= allowed,
                "no planned stop leaves more slots unready than the service allows",
                Rules.slot(former) + " leaves " + ready);
    }

    private static boolean works(View view, Task task) {
        return Rules.wanted(task) && Rules.passesProbe(task) && stateOfNode(view, task) != NodeStatus.State.DOWN
                && StagingRules.role(view, task) == TaskRole.LIVE && !DataScheduling.isEvicted(view, task)
                && !DataScheduling.isPaused(view, task);
    }

    private static NodeStatus.State stateOfNode(View view, Task task) {
        return view.get(Table.NODES, task.getNodeId()) instanceof Node node ? node.getStatus().getState()
                : NodeStatus.State.DOWN;
    }
}
