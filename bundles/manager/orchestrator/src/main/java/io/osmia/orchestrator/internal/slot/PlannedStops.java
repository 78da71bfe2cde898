package io.osmia.orchestrator.internal.slot;

import io.osmia.availability.StopGate;
import io.osmia.availability.TaskConditions;
import io.osmia.model.StopCause;
import io.osmia.orchestrator.ServiceStops;
import io.osmia.orchestrator.internal.slot.SlotPlan.Stop;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Asks the gate for the stops of several plans that are made from one state of the store (rule 3.19). */
public final class PlannedStops {

    /** By the id of a service with a limit, the tasks that the plans so far stop. */
    private final SortedMap<String, List<Task>> decided = new TreeMap<>();

    /** Why the task may not stop together with those of the plans so far. */
    public Optional<String> veto(View view, StopCause cause, Task task) {
        if (!isLimited(view, cause, task)) {
            return Optional.empty();
        }
        List<Task> together = new ArrayList<>(decided.getOrDefault(task.getServiceId(), List.of()));
        together.add(task);
        return StopGate.veto(view, cause, together);
    }

    /** Returns the first veto against a stop of the plan. Without one, its stops count for the next plans. */
    public Optional<String> take(View view, SlotPlan plan) {
        List<Stop> stops = plan.all(Stop.class);
        Optional<String> veto =
                stops.stream().flatMap(stop -> veto(view, stop.cause(), stop.task()).stream()).findFirst();
        if (veto.isEmpty()) {
            stops.stream().filter(stop -> isLimited(view, stop.cause(), stop.task()))
                    .forEach(stop -> decided.computeIfAbsent(stop.task().getServiceId(), _ -> new ArrayList<>())
                            .add(stop.task()));
        }
        return veto;
    }

    private static boolean isLimited(View view, StopCause cause, Task task) {
        boolean hasLimit = switch (cause.limit()) {
            case NONE -> false;
            case STRICT -> true;
            case BOTH, BOTH_FOR_ONE_SLOT -> new ServiceStops(view, task.getServiceId()).isLimited();
        };
        return hasLimit && TaskConditions.of(view, task).isUp();
    }
}
