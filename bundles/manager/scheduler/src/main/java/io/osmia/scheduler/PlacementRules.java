package io.osmia.scheduler;

import io.osmia.store.View;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Placement;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Evaluates placement constraints for a node (rule 3.10) with the installed evaluators. An OSGi service on every node;
 * thread-safe. An evaluator that blocks delays one call by 2 s and is then disabled.
 */
public interface PlacementRules {

    /** Whether the node meets the constraints of a placement. */
    enum Match {
        /** All constraints are met, or there are none. A constraint that cannot be parsed disables the check, too. */
        YES,
        /** A constraint is not met. */
        NO,
        /**
         * No constraint is known to be violated, but the evaluator of one is missing or fails. Never a reason to stop a
         * task.
         */
        UNKNOWN
    }

    /** Evaluates the constraints for the node. */
    Match check(Placement placement, Node node);

    /** Whether the node may get a task; a constraint that cannot be evaluated never matches (rule 3.10). */
    default boolean matches(Placement placement, Node node) {
        return check(placement, node) == Match.YES;
    }

    /**
     * The evaluator's reason for refusing a constraint. Empty when it accepts the constraint, or when no evaluator is
     * installed: tasks then wait for one.
     */
    default Optional<String> objection(String constraint) {
        return Optional.empty();
    }

    /** The reasons for which the installed strategies of a service refuse its spec (rule 4.4.13). */
    default List<String> strategyObjections(View view, ServiceSpec spec) {
        return List.of();
    }

    /** Whether an installed strategy of the service places all of its waiting tasks or none (rule 4.4.16). Calls no plugin. */
    default boolean placesTogether(View view, Service service) {
        return false;
    }

    /** Why the executor that all nodes would use refuses the spec (rule 4.4.13). */
    default Optional<String> executorObjection(View view, ServiceSpec spec) {
        return Optional.empty();
    }

    /** The installed evaluator of a constraint. */
    record Evaluator(String bundle, String version) {}

    /** Empty for a constraint that cannot be parsed, or has no evaluator. */
    default Optional<Evaluator> evaluator(String constraint) {
        return Optional.empty();
    }

    /** The names of the installed strategies; empty while they are not known. */
    default Set<String> strategies() {
        return Set.of();
    }

    /**
     * Calls the listener after an evaluator was installed or removed; it must not block. Close the result to unregister
     * it.
     */
    AutoCloseable onChange(Runnable listener);
}
