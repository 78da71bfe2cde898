package io.osmia.orchestrator;

import io.osmia.data.DataScheduling;
import io.osmia.data.StopGate;
import io.osmia.model.Rebalance;
import io.osmia.model.TaskFacts;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.TaskReadiness;
import io.osmia.store.By;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.osmia.StopTerms;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The gate for planned stops as the updates and drains of one service see it: with their origin and the user's overrides (rule 3.19). */
public record ServiceStops(View view, String serviceId) {

    public static final RecordKind<StopTerms> TERMS =
            new RecordKind<>("osmia.stop-terms", "overrides of the gate for planned stops",
                    StopTerms.getDefaultInstance(), true);

    /** Call it in the transaction in which the cluster begins an update by itself. */
    public static void markUnattended(Tx tx, Service updated) {
        if (ServiceSettings.MIN_RUNNING.isSet(updated.getSpec())) {
            TERMS.putIfRoom(tx, updated.getId(),
                    TERMS.get(tx, updated.getId()).toBuilder().setUnattended(true).build());
        }
    }

    /** Lets these tasks of the service pass the gate. */
    public static void allow(Tx tx, String serviceId, Collection<String> taskIds) {
        StopTerms terms = TERMS.get(tx, serviceId);
        Set<String> allowed = new TreeSet<>(terms.getAllowedTaskIdsList());
        allowed.removeIf(id -> tx.get(Table.TASKS, id) == null);
        allowed.addAll(taskIds);
        TERMS.put(tx, serviceId, terms.toBuilder().clearAllowedTaskIds().addAllAllowedTaskIds(allowed).build());
    }

    public boolean isLimited(StopGate.Origin origin) {
        return view.get(Table.SERVICES, serviceId) instanceof Service service
                && StopGate.limits(service.getSpec(), origin);
    }

    public StopGate.Origin originOfUpdate() {
        boolean unattended = view.get(Table.SERVICES, serviceId) instanceof Service service
                && ServiceSettings.MIN_RUNNING.isSet(service.getSpec()) && !Rebalance.isUnderWay(service)
                && TERMS.get(view, serviceId).getUnattended();
        return unattended ? StopGate.Origin.UNATTENDED : StopGate.Origin.COMMAND;
    }

    public boolean isAllowed(Task task) {
        return TERMS.get(view, serviceId).getAllowedTaskIdsList().contains(task.getId());
    }

    /** As {@link StopGate#veto}, but empty if a user has allowed each ready one of the tasks to stop. */
    public Optional<String> veto(List<Task> tasks, StopGate.Origin origin) {
        return StopGate.veto(view, tasks, origin)
                .filter(_ -> !tasks.stream().filter(TaskReadiness::passes).allMatch(this::isAllowed));
    }

    /** Why the task stays on its node, if that is drained. */
    public Optional<String> drainVeto(Task task) {
        return TaskFacts.isRunning(task) && view.get(Table.NODES, task.getNodeId()) instanceof Node node
                && TaskStates.drained(node)
                        ? veto(List.of(task), StopGate.Origin.COMMAND)
                        : Optional.empty();
    }

    /** Why the update stops no further task. Empty while it waits for a new task: that wait counts toward its deadline. */
    public Optional<String> updateVeto(Predicate<Task> isUpToDate) {
        if (!isLimited(originOfUpdate()) || !isRolling()) {
            return Optional.empty();
        }
        List<Task> present = view.find(Table.TASKS, By.service(serviceId)).stream()
                .filter(task -> TaskStates.runnable(task) && !TaskStates.unreachable(view, task)
                        && !DataScheduling.isStopped(view, task))
                .toList();
        if (present.stream()
                .anyMatch(task -> isUpToDate.test(task) && !TaskReadiness.passes(task) && !isPrepared(task))) {
            return Optional.empty();
        }
        // A task without a current status may pass the gate itself, while it holds up all others.
        return present.stream().filter(task -> !isUpToDate.test(task) && TaskReadiness.passes(task))
                .max(Comparator.comparing(task -> StopGate.hasCurrentStatus(view, task)))
                .flatMap(task -> veto(List.of(task), originOfUpdate()));
    }

    private boolean isRolling() {
        return view.get(Table.SERVICES, serviceId) instanceof Service service && !Revision.isPaused(service)
                && !Staging.hasTwoSets(RecordKind.STAGED_UPDATE.get(view, serviceId));
    }

    private boolean isPrepared(Task task) {
        return TaskStates.isBesidePredecessor(view, task) && TaskStates.canTakeOver(task);
    }
}
