package io.osmia.deployments.internal;

import io.osmia.data.TaskConditions;
import io.osmia.orchestrator.TaskStates;
import io.osmia.settings.Schedule;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.ServiceWrites;
import io.osmia.settings.convergence.ConvergenceRules;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.TaskCondition;
import io.osmia.wire.osmia.ServiceWrite;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** The jobs that a rollback must not cut off, and the services that they need (rule 3.18.6). */
record WorkingJobs(List<String> names, Set<String> withDependencies) {
    static WorkingJobs among(View view, Collection<ServiceWrite> writes, Instant now) {
        List<String> names = writes.stream().map(ServiceWrites::name)
                .filter(name -> Specs.service(view, name).filter(job -> works(view, job, now)).isPresent()).toList();
        return new WorkingJobs(names, Specs.withDependencies(view, names));
    }

    /** The update of a periodic job stops no run. */
    private static boolean works(View view, Service job, Instant now) {
        if (!ConvergenceRules.isJob(job) || Schedule.isPeriodic(job.getSpec())) {
            return false;
        }
        Instant overdue = ServiceSettings.DEADLINE.find(job.getSpec()).filter(Duration::isPositive).map(now::minus)
                .orElse(Instant.MIN);
        return view.find(Table.TASKS, By.service(job.getId())).stream()
                .anyMatch(task -> hasBegun(task, TaskConditions.of(view, task))
                        && TaskStates.reported(task).isAfter(overdue));
    }

    private static boolean hasBegun(Task task, TaskCondition condition) {
        return condition.isWorking() || (condition == TaskCondition.STARTING && task.getStatus().getErr().isEmpty());
    }

    boolean holdBack(ServiceWrite write) {
        return withDependencies.contains(ServiceWrites.name(write));
    }
}
