package io.osmia.orchestrator.internal.update;

import io.osmia.data.StopGate;
import io.osmia.orchestrator.ServiceStops;
import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.task.TaskEdits;
import io.osmia.store.Change;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Passes the stops of an orchestrator through the gate (rule 3.19): once for its decision, and once more in the transaction, since
 * another loop may stop a task in between. Services that wait are reviewed when the answer may have changed.
 */
public final class PlannedStops {

    private final Consumer<String> review;
    private final SortedSet<String> waiting = new TreeSet<>();
    /** By the id of a service with a limit, the tasks that the present decision stops. */
    private final SortedMap<String, List<Task>> decided = new TreeMap<>();

    public PlannedStops(Consumer<String> review) {
        this.review = review;
    }

    /** Why these tasks of one service may not stop together with those of the present decision. */
    Optional<String> veto(View view, StopGate.Origin origin, List<Task> tasks) {
        if (tasks.stream().noneMatch(task -> TaskStates.isReady(view, task))) {
            return Optional.empty();
        }
        String serviceId = tasks.getFirst().getServiceId();
        List<Task> together = new ArrayList<>(decided.getOrDefault(serviceId, List.of()));
        together.addAll(tasks);
        Optional<String> veto = new ServiceStops(view, serviceId).veto(together, origin);
        veto.ifPresent(_ -> waiting.add(serviceId));
        return veto;
    }

    /**
     * Adds the edits that stop these tasks of one service, if the gate allows that.
     *
     * @return false if the tasks have to wait; {@code stop} is not called then
     */
    public boolean attempt(View view, StopGate.Origin origin, List<Task> tasks, Supplier<List<Edit>> stop,
            List<Edit> edits) {
        if (tasks.isEmpty() || !new ServiceStops(view, tasks.getFirst().getServiceId()).isLimited(origin)) {
            edits.addAll(stop.get());
            return true;
        }
        if (veto(view, origin, tasks).isPresent()) {
            return false;
        }
        List<Edit> steps = stop.get();
        if (!steps.isEmpty()) {
            decided.computeIfAbsent(tasks.getFirst().getServiceId(), _ -> new ArrayList<>()).addAll(tasks);
            edits.add(guarded(origin, tasks, steps));
        }
        return true;
    }

    /** As {@link #attempt}, for tasks that a successor in their slot replaces. */
    public boolean retire(View view, StopGate.Origin origin, List<Task> olds, Task successor, List<Edit> edits) {
        return olds.isEmpty() || attempt(view, origin, olds,
                () -> List.of(TaskEdits.retire(olds.stream().map(Task::getId).toList(), successor)), edits);
    }

    private static Edit guarded(StopGate.Origin origin, List<Task> tasks, List<Edit> steps) {
        return Edit.of("planned stop of task", tasks.getFirst().getId(), tx -> {
            if (new ServiceStops(tx, tasks.getFirst().getServiceId()).veto(stored(tx, tasks), origin).isEmpty()) {
                steps.forEach(step -> step.apply(tx));
            }
        });
    }

    private static List<Task> stored(View view, List<Task> tasks) {
        return tasks.stream().flatMap(task -> Stream.ofNullable(view.get(Table.TASKS, task.getId()))).toList();
    }

    /** Ends a decision. Returns the ids of the services with a stop that the gate has refused only in its transaction. */
    public List<String> written(View view) {
        decided.values().removeIf(tasks -> stored(view, tasks).stream().noneMatch(TaskStates::runnable));
        List<String> refused = List.copyOf(decided.keySet());
        waiting.addAll(refused);
        decided.clear();
        return refused;
    }

    /** Nodes and records can concern any service. The status of an update does not count: a review may write it. */
    public void touched(Change<?> change) {
        switch (change.object()) {
            case Task task -> wake(task.getServiceId());
            case Service service -> {
                if (!(change.former() instanceof Service former && former.getSpec().equals(service.getSpec()))) {
                    wake(service.getId());
                }
            }
            default -> List.copyOf(waiting).forEach(this::wake);
        }
    }

    private void wake(String serviceId) {
        if (waiting.remove(serviceId)) {
            review.accept(serviceId);
        }
    }

    public void clear() {
        waiting.clear();
        decided.clear();
    }
}
