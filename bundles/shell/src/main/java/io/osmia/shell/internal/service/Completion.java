package io.osmia.shell.internal.service;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.wire.TaskFacts;
import io.osmia.wire.swarmkit.GetServiceRequest;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Waits until the newest run of a job is complete (rule 3.3). */
final class Completion {

    private static final Duration POLL = Duration.ofMillis(100);
    private static final int NAMED_AT_MOST = 3;

    /** Progress of larger jobs is told in tenths. */
    private static final long TOLD_ONE_BY_ONE = 20;

    private final NodeConnection session;
    private final String serviceId;
    private final ServiceProgress progress;

    Completion(NodeConnection session, String serviceId, PrintStream err) {
        this.session = session;
        this.serviceId = serviceId;
        this.progress = new ServiceProgress(err, ServiceProgress.MAY_LEAVE);
    }

    /** Fails when the bound is over, or when tasks have failed and will not be tried again, and nothing else is left to do. */
    void await(Duration bound) {
        Instant end = session.now().plus(bound);
        Still over = new Still();
        while (true) {
            Run run = look();
            if (run.isComplete()) {
                progress.tell(run.howMany(), List.of(), run.why());
                return;
            }
            String seeAlso = "; see 'osmia service ps --all " + run.name() + "'";
            if (over.lasts(run.isOver(), run.tasks(), session.now(), Convergence.ENDED)) {
                throw Failure.refused("job " + run.name() + " has ended with " + run.howMany()
                        + ", and its restart policy starts no other task: " + run.failed() + seeAlso);
            }
            progress.tell(run.roughly(), run.waiting(), run.why());
            if (!session.now().isBefore(end)) {
                throw Failure.timedOut("job " + run.name() + " is not complete after " + bound.toSeconds() + " s: "
                        + run.howMany() + "; missing: " + run.missing() + seeAlso);
            }
            session.surroundings().pause().accept(POLL);
        }
    }

    private Run look() {
        Service job = session.control()
                .getService(GetServiceRequest.newBuilder().setServiceId(serviceId).build())
                .getService();
        ListTasksRequest ofJob = ListTasksRequest.newBuilder()
                .setFilters(ListTasksRequest.Filters.newBuilder().addServiceIds(serviceId))
                .build();
        List<Task> all = session.control().listTasks(ofJob).getTasksList().stream()
                .sorted(TaskFacts.BY_SLOT)
                .toList();
        boolean everywhere = job.getSpec().hasGlobalJob()
                && job.getSpec().getTask().getPlacement().getConstraintsCount() == 0;
        return new Run(job, all, everywhere ? Convergence.openNodes(session).size() : 1);
    }

    /** The newest run of the job at one moment. */
    private static final class Run {

        private final Service job;
        private final List<Task> tasks;
        private final TaskReasons why;
        private final boolean waits;
        private final long wanted;

        /**
         * @param all tasks of the job, those of former runs too
         * @param nodes on how many nodes a global job runs at least; with constraints that is for the manager to say
         */
        Run(Service job, List<Task> all, long nodes) {
            this.job = job;
            this.tasks = all.stream().filter(this::isCurrent).toList();
            this.why = new TaskReasons(job, tasks);
            this.waits = all.stream().anyMatch(task -> !isCurrent(task) && !hasEnded(task));
            this.wanted = job.getSpec().hasReplicatedJob()
                    ? job.getSpec().getReplicatedJob().getTotalCompletions()
                    : Math.max(nodes, places(tasks));
        }

        private boolean isCurrent(Task task) {
            return task.getJobIteration().getIndex() == job.getJobStatus().getJobIteration().getIndex();
        }

        private static boolean hasEnded(Task task) {
            return task.getStatus().getState().getNumber() > TaskState.RUNNING_VALUE;
        }

        private String place(Task task) {
            return job.getSpec().hasGlobalJob() ? task.getNodeId() : Long.toUnsignedString(task.getSlot());
        }

        private long places(List<Task> some) {
            return some.stream().map(this::place).distinct().count();
        }

        private List<Task> complete() {
            return tasks.stream()
                    .filter(task -> task.getStatus().getState() == TaskState.COMPLETE)
                    .toList();
        }

        /** What is still to end. */
        List<Task> active() {
            return tasks.stream()
                    .filter(task -> TaskFacts.isWanted(task) && !hasEnded(task))
                    .toList();
        }

        boolean isComplete() {
            return places(complete()) >= wanted;
        }

        /** Whether each slot or node has had its tasks, and none has another one to come. */
        boolean isOver() {
            return active().isEmpty() && places(tasks) >= wanted;
        }

        List<Task> tasks() {
            return tasks;
        }

        String howMany() {
            return places(complete()) + " of " + wanted + " tasks completed";
        }

        String roughly() {
            long completed = places(complete());
            long step = wanted <= TOLD_ONE_BY_ONE ? 1 : wanted / 10;
            return completed - completed % step + " of " + wanted + " tasks completed"
                    + (waits ? "; tasks of the run before have to stop first" : "");
        }

        List<Task> waiting() {
            return active().stream()
                    .filter(task -> task.getStatus().getState() != TaskState.RUNNING)
                    .toList();
        }

        TaskReasons why() {
            return why;
        }

        /** The newest task of each slot or node that was given up. */
        String failed() {
            Set<String> seen =
                    complete().stream().map(this::place).collect(Collectors.toCollection(HashSet::new));
            return named(tasks.stream().filter(task -> seen.add(place(task))).toList());
        }

        String missing() {
            if (active().isEmpty()) {
                return waits ? "tasks of the run before have not stopped yet" : "tasks not created yet";
            }
            return named(active());
        }

        private String named(List<Task> some) {
            String who = some.stream().limit(NAMED_AT_MOST).map(why::named).collect(Collectors.joining(", "));
            return who + (some.size() > NAMED_AT_MOST ? " and " + (some.size() - NAMED_AT_MOST) + " more" : "");
        }

        String name() {
            return job.getSpec().getAnnotations().getName();
        }
    }
}
