package io.osmia.control.calls;

import io.osmia.control.Refusal;
import io.osmia.orchestrator.JobIteration;
import io.osmia.orchestrator.periodic.PeriodicJob;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.store.teams.TeamScope;
import io.osmia.wire.osmia.ListJobRunsRequest;
import io.osmia.wire.osmia.ListJobRunsResponse;
import io.osmia.wire.osmia.RunJobRequest;
import io.osmia.wire.osmia.RunJobResponse;
import io.osmia.wire.swarmkit.Service;

/** Calls about the runs of jobs (rule 3.3.11). */
public final class JobCalls {

    private final StoreAccess store;

    public JobCalls(StoreAccess store) {
        this.store = store;
    }

    public ListJobRunsResponse list(ListJobRunsRequest request) {
        View view = store.view();
        TeamScope scope = store.scope();
        return ListJobRunsResponse.newBuilder()
                .addAllJobs(request.getServiceIdsList().stream()
                        .filter(id -> scope.owns(view, Table.SERVICES, id))
                        .map(id -> RecordKind.JOB_RUNS.get(view, id))
                        .filter(runs -> !runs.getServiceId().isEmpty())
                        .toList())
                .build();
    }

    public RunJobResponse run(RunJobRequest request) {
        PeriodicJob.Start start = store.write(tx -> run(tx, request.getServiceId()));
        return RunJobResponse.newBuilder().setQueued(start == PeriodicJob.Start.QUEUED).build();
    }

    private static PeriodicJob.Start run(Tx tx, String id) {
        Service job = StoreAccess.existing(tx, Table.SERVICES, id);
        String name = job.getSpec().getAnnotations().getName();
        if (!JobIteration.isJob(job.getSpec())) {
            throw Refusal.precondition("service " + name + " is not a job; to replace its tasks, restart it")
                    .exception();
        }
        PeriodicJob.Start start = PeriodicJob.of(tx, id).map(PeriodicJob::request).orElseGet(() -> {
            tx.update(Table.SERVICES, JobIteration.again(job, tx.now()));
            return PeriodicJob.Start.STARTED;
        });
        if (start == PeriodicJob.Start.SKIPPED) {
            throw Refusal.precondition(
                    "the last run of job " + name + " has not ended; wait for it, or let runs replace each other")
                    .exception();
        }
        return start;
    }
}
