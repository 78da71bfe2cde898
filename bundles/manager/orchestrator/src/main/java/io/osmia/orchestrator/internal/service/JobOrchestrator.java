package io.osmia.orchestrator.internal.service;

import io.osmia.model.Rejections;
import io.osmia.model.StopCause;
import io.osmia.orchestrator.JobIteration;
import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.task.PlacementCheck;
import io.osmia.orchestrator.internal.task.TaskDiff;
import io.osmia.orchestrator.internal.task.TaskEdits;
import io.osmia.orchestrator.periodic.PeriodicJob;
import io.osmia.roles.Ids;
import io.osmia.settings.Schedule;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.store.loop.Result;
import io.osmia.wire.osmia.JobRun;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Runs the tasks of jobs until each has completed once (rule 3.3). */
public final class JobOrchestrator extends ServiceOrchestrator {

    /** Collected by {@link #diff} during one decision. */
    private final List<Edit> endedRuns = new ArrayList<>();

    public JobOrchestrator(Ids ids, PlacementCheck placement) {
        super(ids, placement);
    }

    @Override
    boolean owns(ServiceSpec spec) {
        return JobIteration.isJob(spec);
    }

    @Override
    TaskDiff diff(View view, Service service) {
        JobDiff diff = JobDiff.of(view, service, placement);
        if (Schedule.isPeriodic(service.getSpec())) {
            long iteration = service.getJobStatus().getJobIteration().getIndex();
            diff.result().ifPresent(result -> endedRuns.add(endRun(service.getId(), iteration, result)));
        }
        return diff.diff();
    }

    /** The start of a run and its end at the time limit change no spec. */
    @Override
    public void commit(Commit commit, Instant now) {
        super.commit(commit, now);
        for (Change<?> change : commit.changes()) {
            if (change.object() instanceof Resource resource) {
                RecordKind.JOB_RUNS.key(resource).ifPresent(this::mark);
            } else if (change.object() instanceof Service job && change.former() instanceof Service former
                    && !job.getJobStatus().equals(former.getJobStatus())) {
                mark(job.getId());
            }
        }
    }

    @Override
    public Result decide(View view, Instant now) {
        endedRuns.clear();
        Result result = super.decide(view, now);
        if (endedRuns.isEmpty()) {
            return result;
        }
        return new Result(Stream.concat(result.edits().stream(), endedRuns.stream()).toList(), result.more());
    }

    /** Reconciles the job again, since the ended task may have held up a new one. */
    @Override
    void taskEnded(String serviceId) {
        mark(serviceId);
    }

    @Override
    List<Edit> nodeChanged(View view, String nodeId, Instant now) {
        Node node = view.get(Table.NODES, nodeId);
        List<Task> there = view.find(Table.TASKS, By.node(nodeId)).stream()
                .filter(task -> known.contains(task.getServiceId()))
                .toList();
        if (node != null && !TaskStates.invalid(node)) {
            return reconcile(view, node, there, now);
        }
        List<Edit> edits = new ArrayList<>();
        for (Task task : there) {
            Service service = view.get(Table.SERVICES, task.getServiceId());
            if (node == null && service != null && service.getSpec().hasGlobalJob()) {
                edits.add(TaskEdits.delete(task.getId(), StopCause.NODE_LOST));
            } else if (!Rejections.isOver(task)) {
                mark(task.getServiceId());
            }
        }
        return edits;
    }

    private List<Edit> reconcile(View view, Node node, List<Task> there, Instant now) {
        List<Edit> edits = new ArrayList<>();
        for (String id : known) {
            Service service = view.get(Table.SERVICES, id);
            if (service != null && service.getSpec().hasGlobalJob()) {
                List<Task> own =
                        there.stream().filter(task -> task.getServiceId().equals(id)).toList();
                TaskDiff diff = JobDiff.of(view, service, placement, node, own);
                edits.addAll(edits(view, service, diff, now));
                if (Schedule.isPeriodic(service.getSpec()) && PeriodicJob.isRunning(view, service)) {
                    mark(id); // the run may have waited for this node alone
                }
            }
        }
        return edits;
    }

    private static Edit endRun(String serviceId, long iteration, JobRun.Result result) {
        return Edit.of("end of a run of job", serviceId,
                tx -> PeriodicJob.of(tx, serviceId).ifPresent(job -> job.end(iteration, result)));
    }
}
