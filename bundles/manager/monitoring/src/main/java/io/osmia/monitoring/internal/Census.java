package io.osmia.monitoring.internal;

import io.osmia.model.ServiceDefaults;
import io.osmia.model.TaskFacts;
import io.osmia.settings.RouteLabels;
import io.osmia.settings.Schedule;
import io.osmia.settings.convergence.ConvergenceRules;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.TaskCounts;
import io.osmia.wire.swarmkit.RestartPolicy;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the tasks that a service's spec asks for with those that it has, whatever the cause of a difference.
 *
 * @param wanted without the slots that have finished on purpose
 * @param present the running tasks; for a job, see {@link #ofJob}
 * @param fitsNoNode whether a global service or job has no task, and no node for one
 * @param abandoned the last task of a slot that should run, and that its restart policy leaves empty
 */
record Census(int wanted, int present, boolean fitsNoNode, @Nullable Task abandoned) {

    static Census of(ServiceProblems.Facts facts, Service service) {
        TaskIndex.OfService tasks = facts.index().service(service.getId());
        if (ConvergenceRules.isJob(service)) {
            return ofJob(facts, service, tasks);
        }
        ServiceSpec spec = service.getSpec();
        Set<String> vacantNodes = spec.hasGlobal() ? facts.suitableNodes().apply(service).stream()
                .filter(node -> !facts.index().hasTask(node, service)).collect(Collectors.toSet()) : Set.of();
        int slots = Summaries.desired(spec, tasks.tally) + vacantNodes.size();
        if (slots == 0 && spec.hasGlobal()) {
            return new Census(1, 0, true, null);
        }
        List<Task> ended = slots > tasks.tally.total() && tasks.hasHistory() ? lastOfEmptySlots(facts.view(), service)
                .filter(task -> isFinal(task) && (!spec.hasGlobal() || vacantNodes.contains(task.getNodeId())))
                .toList() : List.of();
        Predicate<Task> finished = task -> task.getStatus().getState() == TaskState.COMPLETE && !isServer(spec);
        return new Census(slots - (int) ended.stream().filter(finished).count(), tasks.tally.counts().getRunning(),
                false, ended.stream().filter(finished.negate()).max(TaskIndex.BY_END).orElse(null));
    }

    /** An unfinished job wants at least one task that has not ended. {@link OverdueRuns} judges periodic jobs. */
    private static Census ofJob(ServiceProblems.Facts facts, Service job, TaskIndex.OfService tasks) {
        TaskCounts counts = tasks.tally.counts();
        boolean fitsNoNode = job.getSpec().hasGlobalJob() && tasks.tally.total() == 0
                && facts.suitableNodes().apply(job).isEmpty();
        boolean unfinished = fitsNoNode || counts.getCompleted() < Summaries.desired(job.getSpec(), tasks.tally);
        return new Census(unfinished && !Schedule.isPeriodic(job.getSpec()) ? 1 : 0,
                counts.getWaiting() + counts.getStarting() + counts.getRunning(), fitsNoNode, null);
    }

    private static Stream<Task> lastOfEmptySlots(View view, Service service) {
        return view.find(Table.TASKS, By.service(service.getId())).stream()
                .filter(task -> task.getDesiredState() != TaskState.REMOVE)
                .collect(Collectors.groupingBy(task -> TaskIndex.slot(service, task))).values().stream()
                .filter(slot -> slot.stream().noneMatch(TaskFacts::isWanted))
                .map(slot -> Collections.min(slot, TaskFacts.BY_SLOT));
    }

    private static boolean isFinal(Task task) {
        RestartPolicy.RestartCondition condition = task.getSpec().getRestart().getCondition();
        return task.getSpec().hasRestart() && (condition == RestartPolicy.RestartCondition.NONE
                || (condition == RestartPolicy.RestartCondition.ON_FAILURE
                        && task.getStatus().getState() == TaskState.COMPLETE));
    }

    /** Whether the spec shows that others expect the service to answer. */
    static boolean isServer(ServiceSpec spec) {
        List<String> check = spec.getTask().getContainer().getHealthcheck().getTestList();
        return spec.getEndpoint().getPortsCount() > 0 || RouteLabels.needIngress(spec.getAnnotations())
                || "true".equals(spec.getAnnotations().getLabelsMap().get("traefik.enable"))
                || (!check.isEmpty() && !check.getFirst().equals("NONE"));
    }

    /** Whether the tasks are meant to exit with 0, and to run again after a delay that the user has chosen. */
    static boolean isRepeatedWorker(ServiceSpec spec) {
        Duration delay = Times.of(spec.getTask().getRestart().getDelay());
        return delay.compareTo(ServiceDefaults.RESTART_DELAY) > 0 && !isServer(spec);
    }

    boolean isShort() {
        return present < wanted;
    }
}
