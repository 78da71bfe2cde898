package io.osmia.simulation;

import io.osmia.model.Rejections;
import io.osmia.settings.StagingLabels;
import io.osmia.store.By;
import io.osmia.store.Commit;
import io.osmia.store.Subscription;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.GetPlanResponse;
import io.osmia.wire.osmia.PendingTasks;
import io.osmia.wire.osmia.PlanChange;
import io.osmia.wire.osmia.PlanStep;
import io.osmia.wire.osmia.ServicePlan;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares a plan with the commits that followed its change. */
final class PlanRules {

    private final View before;
    private final List<View> states = new ArrayList<>();

    PlanRules(Subscription commits) {
        before = commits.start();
        states.add(before);
        try {
            while (commits.poll(Duration.ZERO) instanceof Subscription.Committed(Commit commit)) {
                states.add(commit.after());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    void check(PlanChange change, GetPlanResponse plan) {
        for (String name : Stream.of(before, states.getLast())
                .flatMap(view -> view.find(Table.SERVICES, By.ALL).stream())
                .map(service -> service.getSpec().getAnnotations().getName()).distinct().toList()) {
            Optional<ServicePlan> planned =
                    plan.getServicesList().stream().filter(each -> each.getName().equals(name)).findFirst();
            if (hasStagedUpdates(name) && live(before, name).size() > running(before, name).size()) {
                continue; // pending old tasks compete with the new set for nodes, in the order of their ids
            }
            if (planned.isPresent()) {
                checkNumbers(planned.get());
                if (plan.getServicesCount() == 1 && !wavesOverlap(name)) {
                    checkNodes(change, planned.get());
                }
            } else {
                same(name, "the running tasks", ids(running(before, name)), ids(running(states.getLast(), name)));
            }
        }
    }

    /** With several slots at a time, the speed of tasks decides which old tasks have gone when a new one is placed. */
    private boolean wavesOverlap(String name) {
        return drainsSeveral(name) || (states.stream().anyMatch(view -> isUpdating(view, name))
                && before.find(Table.SERVICES, By.name(name)).stream()
                        .map(Service::getSpec).anyMatch(PlanRules::hasSeveralParallelWaves));
    }

    /** Each of them stops when its own successor is prepared. */
    private boolean drainsSeveral(String name) {
        return live(before, name).stream()
                .filter(task -> states.getLast().get(Table.NODES, task.getNodeId()) instanceof Node node
                        && node.getSpec().getAvailability() == NodeSpec.Availability.DRAIN)
                .count() > 1;
    }

    /** Parallelism 0 is a single wave, unless a limit for each node makes new tasks wait for old ones. */
    private static boolean hasSeveralParallelWaves(ServiceSpec spec) {
        long parallelism = spec.getUpdate().getParallelism();
        return parallelism > 1 || (parallelism == 0 && spec.getTask().getPlacement().getMaxReplicas() > 0);
    }

    private boolean hasStagedUpdates(String name) {
        return before.find(Table.SERVICES, By.name(name)).stream()
                .anyMatch(service -> StagingLabels.isStaged(service.getSpec()));
    }

    private static boolean isUpdating(View view, String name) {
        return view.find(Table.SERVICES, By.name(name)).stream().map(service -> service.getUpdateStatus().getState())
                .anyMatch(state -> state == UpdateStatus.UpdateState.UPDATING
                        || state == UpdateStatus.UpdateState.ROLLBACK_STARTED);
    }

    private void checkNumbers(ServicePlan plan) {
        String name = plan.getName();
        List<Task> old = live(before, name);
        List<Task> now = live(states.getLast(), name);
        // A pending task that gets a node counts as a replacement if an old task of its slot stops.
        List<Task> placed = without(now.stream().filter(Rejections::isOnNode).toList(),
                old.stream().filter(Rejections::isOnNode).toList());
        long entered = plan.getCreated() + plan.getReplaced();
        same(name, "slots with new tasks", entered,
                Math.clamp(entered, slots(name, without(now, old)), slots(name, without(now, without(old, placed)))));
        same(name, "slots with stopped tasks", plan.getStopped() + plan.getReplaced(), slots(name, without(old, now)));
        same(name, "running before", plan.getRunningBefore(), (long) running(before, name).size());
        same(name, "running after", plan.getRunningAfter(), (long) running(states.getLast(), name).size());
        long fewest = states.stream().mapToLong(view -> running(view, name).size()).min().orElseThrow();
        // In a plan the slots of a wave go down together; real ones may miss each other.
        same(name, "fewest running", plan.getFewestRunning(),
                wavesOverlap(name) ? Math.min(fewest, plan.getFewestRunning()) : fewest);
        same(name, "pending tasks",
                plan.getPendingList().stream()
                        .collect(Collectors.toMap(PendingTasks::getReason, PendingTasks::getCount)),
                without(now, running(states.getLast(), name)).stream().collect(Collectors.groupingBy(
                        task -> task.getStatus().getErr().isEmpty() ? task.getStatus().getMessage()
                                : task.getStatus().getErr(),
                        Collectors.counting())));
    }

    /** Only for a single service: tasks of several services compete for nodes in the order of their arrival. */
    private void checkNodes(PlanChange change, ServicePlan plan) {
        List<Task> entered = without(live(states.getLast(), plan.getName()),
                live(before, plan.getName()).stream().filter(Rejections::isOnNode).toList());
        same(plan.getName(), "nodes of new tasks after " + change.getChangeCase(),
                plan.getStepsList().stream().map(PlanStep::getToNode).filter(node -> !node.isEmpty()).sorted().toList(),
                entered.stream().map(Task::getNodeId).filter(node -> !node.isEmpty()).sorted().toList());
    }

    private static List<Task> live(View view, String service) {
        return view.find(Table.TASKS, By.ALL).stream()
                .filter(task -> task.getServiceAnnotations().getName().equals(service))
                .filter(task -> task.getDesiredStateValue() <= TaskState.RUNNING_VALUE
                        && task.getStatus().getStateValue() <= TaskState.RUNNING_VALUE)
                .toList();
    }

    private static List<Task> running(View view, String service) {
        return live(view, service).stream()
                .filter(task -> task.getStatus().getState() == TaskState.RUNNING)
                .filter(task -> view.get(Table.NODES, task.getNodeId()) instanceof Node node
                        && node.getStatus().getState() != NodeStatus.State.DOWN)
                .toList();
    }

    private static List<Task> without(List<Task> tasks, List<Task> others) {
        return tasks.stream().filter(task -> !ids(others).contains(task.getId())).toList();
    }

    /** A slot of a service with staged updates counts once for each task. */
    private long slots(String name, List<Task> tasks) {
        return hasStagedUpdates(name) ? tasks.size()
                : tasks.stream().map(task -> task.getSlot() == 0 ? task.getNodeId() : "." + task.getSlot()).distinct()
                        .count();
    }

    private static List<String> ids(List<Task> tasks) {
        return tasks.stream().map(Task::getId).toList();
    }

    private static void same(String service, String subject, Object planned, Object actual) {
        if (!planned.equals(actual)) {
            throw new BrokenRule("a plan equals what happens: " + subject + " of " + service + ": planned " + planned
                    + ", actual " + actual);
        }
    }
}
