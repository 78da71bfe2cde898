package io.osmia.monitoring.internal;

import io.osmia.model.FirstFailure;
import io.osmia.model.Restarts;
import io.osmia.model.TaskFacts;
import io.osmia.orchestrator.SpecHistory;
import io.osmia.orchestrator.StackHistory;
import io.osmia.settings.convergence.ConvergenceRules;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.ServiceRevision;
import io.osmia.wire.osmia.TaskFailure;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;

/** Collects what an operator asks first about a task that has ended. */
final class TaskFailures {

    private TaskFailures() {}

    /** @param task may have left the task history */
    static TaskFailure of(View view, Service service, Task task) {
        int exitCode = task.getStatus().getContainer().getExitCode();
        TaskFailure.Builder failure = TaskFailure.newBuilder()
                .setTaskName(Texts.name(task, view))
                .setExited(exitCode != 0 || task.getStatus().getState() == TaskState.COMPLETE)
                .setExitCode(exitCode)
                .setRestarts(restarts(view, service, task))
                .setFirstTaskId(
                        FirstFailure.ofService(task, view.find(Table.TASKS, By.service(service.getId()))).getId());
        SpecHistory.introducing(view, service, task.getSpec()).filter(ServiceRevision::hasTime).ifPresent(revision -> {
            failure.getRevisionBuilder().setNumber(revision.getNumber()).setTime(revision.getTime())
                    .setAuthor(revision.getAuthor());
            StackHistory.containing(view, service, revision)
                    .ifPresent(
                            made -> failure.setStackRevision(made.getNumber()).setDeploymentId(made.getDeployment()));
        });
        return failure.build();
    }

    /** The count of the task's replacement, or its own if it has none. */
    private static int restarts(View view, Service service, Task task) {
        By slot = ConvergenceRules.needsNodes(service) ? By.node(task.getNodeId())
                : By.slot(service.getId(), task.getSlot());
        return view.find(Table.TASKS, slot).stream()
                .filter(other -> other.getServiceId().equals(service.getId()) && TaskFacts.isWanted(other)
                        && other.getSpec().equals(task.getSpec()))
                .mapToInt(Restarts::of).reduce(Restarts.of(task), Math::max);
    }
}
