package io.osmia.orchestrator.queries;

import io.osmia.model.TaskFacts;
import io.osmia.model.TaskRole;
import io.osmia.orchestrator.DirtyCheck;
import io.osmia.orchestrator.ServiceStops;
import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.slot.UpdateRules;
import io.osmia.orchestrator.internal.update.UpdateReport;
import io.osmia.scheduler.PlacementRules;
import io.osmia.settings.OneShots;
import io.osmia.settings.convergence.ConvergenceRules;
import io.osmia.store.By;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.volumerecords.PinnedTasks;
import io.osmia.wire.osmia.ServiceConvergence;
import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.osmia.UpdateCode;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The tasks of one service in one state of the store, for those who judge its update. */
public record ServiceView(View view, Service service, PlacementRules placement) {

    /** Nobody waits for a stopped slot (rule 4.9.14). */
    public ServiceConvergence convergence() {
        List<Task> tasks = new ArrayList<>(counted());
        List<Long> stopped =
                tasks.stream().filter(task -> TaskFacts.isWanted(task) && DataScheduling.isStopped(view, task))
                        .map(Task::getSlot).distinct().toList();
        Service.Builder asked = service.toBuilder();
        if (!stopped.isEmpty()) {
            tasks.removeIf(task -> stopped.contains(task.getSlot()));
            asked.getSpecBuilder().getReplicatedBuilder()
                    .setReplicas(Math.max(0, service.getSpec().getReplicated().getReplicas() - stopped.size()));
        }
        ServiceConvergence state = ConvergenceRules.evaluate(asked.build(), tasks, this::isUpToDate,
                ConvergenceRules.needsNodes(service) ? view.find(Table.NODES, By.ALL) : List.of(),
                node -> placement.matches(service.getSpec().getTask().getPlacement(), node));
        return new ServiceStops(view, service.getId()).updateVeto(this::isUpToDate)
                .map(veto -> state.toBuilder().setStopVeto(veto).build()).orElse(state);
    }

    /** All tasks, also those that have ended, apart from a set that stands by. */
    public List<Task> counted() {
        StagedUpdate staged = RecordKind.STAGED_UPDATE.get(view, service.getId());
        return view.find(Table.TASKS, By.service(service.getId())).stream()
                .filter(task -> staged.getPhase() != StagedUpdate.Phase.STANDBY
                        || TaskRole.of(staged, task) == TaskRole.LIVE)
                .map(task -> PinnedTasks.asCounted(view, task))
                .toList();
    }

    public boolean isUpToDate(Task task) {
        return !DirtyCheck.of(placement).dirtyOn(service, task, () -> view.get(Table.NODES, task.getNodeId()));
    }

    /** Whether a task with the newest spec has ended by itself after this time. Only a server crashes with the exit code 0. */
    public boolean hasCrashed(Task task, Instant since) {
        return TaskStates.failsUpdate(task) && TaskFacts.reported(task).isAfter(since) && isUpToDate(task)
                && (task.getStatus().getState() != TaskState.COMPLETE || OneShots.isServer(task));
    }

    /** The edit that pauses the update or rolls it back, as its failure action says. */
    public Edit failUpdate(UpdateCode code, String reason) {
        return UpdateReport.abandoned(service, UpdateRules.of(service), code, ": " + reason);
    }
}
