package io.osmia.deployments.internal;

import io.osmia.availability.TaskConditions;
import io.osmia.model.TaskFacts;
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
                .anyMatch(task -> hasBegun(TaskConditions.of(view, task))
                        && TaskFacts.reported(task).isAfter(overdue));
    }

    /** A job with the health check of a server's image stays STARTING while it works. */
    private static boolean hasBegun(TaskCondition condition) {
        return condition.isWorking() || condition == TaskCondition.STARTING;
    }

    boolean holdBack(ServiceWrite write) {
        return withDependencies.contains(ServiceWrites.name(write));
    }
}
