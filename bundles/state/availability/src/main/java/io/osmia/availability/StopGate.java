package io.osmia.availability;

import io.osmia.model.StopCause;
import io.osmia.model.StopCause.Limit;
import io.osmia.model.StopCause.Waiver;
import io.osmia.settings.ConditionRules;
import io.osmia.settings.MaxUnavailable;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The only way to stop a task of a service (rule 3.19). It decides in the transaction of the stop: otherwise two loops could both take the
 * last replica that may go.
 */
public final class StopGate {
    private StopGate() {}

    /**
     * Calls {@code stop} unless the cause's limit is against it.
     *
     * @param tasks of any services, as they are in the transaction
     * @return the {@link #veto}
     */
    public static Optional<String> pass(Tx tx, StopCause cause, Collection<Task> tasks, Consumer<StopPermit> stop) {
        return pass(tx, cause, tasks, false, stop);
    }

    /** @param allowUnavailable the flag of the user's command; it counts only if the cause has that waiver */
    public static Optional<String> pass(Tx tx, StopCause cause, Collection<Task> tasks, boolean allowUnavailable,
            Consumer<StopPermit> stop) {
        boolean isWaived = allowUnavailable && cause.waiver() == Waiver.FLAG;
        Optional<String> veto = isWaived ? Optional.empty() : veto(tx, cause, tasks);
        if (veto.isEmpty()) {
            stop.accept(new StopPermit(tx, cause));
        }
        return veto;
    }

    /** Why the tasks would not pass now, such as "db needs 2 of 3 replicas ready, and db.3 is on node gamma, which is DOWN". */
    public static Optional<String> veto(View view, StopCause cause, Collection<Task> tasks) {
        if (cause.limit() == Limit.NONE) {
            return Optional.empty();
        }
        SortedMap<String, List<Task>> byService = new TreeMap<>();
        tasks.forEach(task -> byService.computeIfAbsent(task.getServiceId(), _ -> new ArrayList<>()).add(task));
        return byService.values().stream().flatMap(own -> shortfall(view, cause.limit(), own).stream()).findFirst()
                .filter(_ -> cause.waiver() != Waiver.ALLOWED_TASKS || !StopAllowances.cover(view, tasks));
    }

    private static Optional<String> shortfall(View view, Limit limit, List<Task> tasks) {
        return view.get(Table.SERVICES, tasks.getFirst().getServiceId()) instanceof Service service
                && (limit == Limit.STRICT || limits(service.getSpec()))
                && tasks.stream().anyMatch(task -> ConditionRules.reported(task).isUp())
                        ? new ReplicaBudget(view, service, limit, tasks).shortfall()
                        : Optional.empty();
    }

    /** Whether planned stops of the service can have to wait. The tasks of other services pass without being counted. */
    public static boolean limits(ServiceSpec spec) {
        return MaxUnavailable.withMinimum(spec, spec.getReplicated().getReplicas()).isPresent();
    }
}
