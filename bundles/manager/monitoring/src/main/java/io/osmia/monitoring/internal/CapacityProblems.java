package io.osmia.monitoring.internal;

import io.osmia.api.notification.Problem;
import io.osmia.roles.PoolUsage;
import io.osmia.store.StoreLimits;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.machine.StoreMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the limits of the cluster that are nearly reached. Not thread-safe. */
final class CapacityProblems {

    /** Problem: 90 % of the state's memory, the task limit, the dynamic ports or a subnet are used. */
    private static final String CAPACITY_LOW = "capacity-low";

    // in percent
    private static final int WARNING = 90;
    private static final int CRITICAL = 99;
    private static final int RECOVERED = 85;

    private static final String LARGER_HEAP = ", or set a larger OSMIA_HEAP for all managers.";

    private Set<String> known;

    /** Continues from the records of the former leader. */
    CapacityProblems(View view) {
        known = keys(ProblemMessages.stored(view).values().stream().map(ProblemMessages::toProblem).toList());
    }

    List<Problem> find(View view, StoreLimits limits, PoolUsage.Pools pools) {
        StoreLimits.Used used = StoreMachine.used(view);
        List<Problem> found = new ArrayList<>();
        check("cluster", "", "state", new PoolUsage.Use(used.bytes() >> 10, limits.bytes() >> 10), "KiB")
                .ifPresent(low -> found
                        .add(low.next("Remove configs, secrets or services" + LARGER_HEAP, "osmia config ls")));
        check("cluster", "", "tasks", new PoolUsage.Use(used.tasks(), limits.tasks()), "tasks")
                .ifPresent(low -> found.add(low.next("Scale services down" + LARGER_HEAP, "osmia service ls")));
        pools.ports()
                .forEach((protocol, use) -> check("cluster", "", protocol.toLowerCase(Locale.ROOT) + "-ports", use,
                        "dynamic ports")
                        .ifPresent(low -> found
                                .add(low.next("Publish fewer ports, or choose their numbers.", "osmia service ls"))));
        pools.subnets().forEach((id, use) -> Optional.ofNullable(view.get(Table.NETWORKS, id))
                .flatMap(
                        network -> check("network", id, network.getSpec().getAnnotations().getName(), use, "addresses"))
                .ifPresent(low -> found.add(
                        low.next("Move services to a network with a larger subnet.", "osmia network inspect " + id))));
        known = keys(found);
        return found;
    }

    /** The text has no exact amount, because each change of it is a write. */
    private Optional<Problem> check(String kind, String id, String name, PoolUsage.Use use, String unit) {
        long percent = 100 * use.used() / Math.max(1, use.limit());
        String cause = percent + " % of " + use.limit() + " " + unit + " are used; at the limit, no more can be added.";
        return Optional.of(percent >= CRITICAL ? Problem.critical(CAPACITY_LOW, kind, id, name, cause)
                : Problem.warning(CAPACITY_LOW, kind, id, name, cause))
                .filter(low -> percent >= (known.contains(low.key()) ? RECOVERED : WARNING));
    }

    private static Set<String> keys(List<Problem> problems) {
        return problems.stream().map(Problem::key).collect(Collectors.toSet());
    }
}
