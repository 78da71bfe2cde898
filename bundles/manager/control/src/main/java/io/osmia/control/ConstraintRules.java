package io.osmia.control;

import io.osmia.api.scheduling.ConstraintExpression;
import io.osmia.scheduler.PlacementRules;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Placement constraints (rules 1.4.3 and 12.6). */
public final class ConstraintRules {

    private ConstraintRules() {}

    /** Checks the syntax, which is the same for all evaluators. */
    public static Optional<Refusal> check(String expression) {
        try {
            ConstraintExpression.parse(expression);
            return Optional.empty();
        } catch (IllegalArgumentException malformed) {
            return Optional.of(refusal(expression, String.valueOf(malformed.getMessage())).because(
                    expression.matches("(?s).*[=!]=.*[<>].*") ? RefusalCode.COMPARISON_SIGN : RefusalCode.OTHER, ""));
        }
    }

    /**
     * Whether the installed evaluators accept the constraints of a spec. Calls plugins, so it must not be used within a
     * transaction.
     *
     * @param stored the present spec of the service: its constraints stay possible, even if a new version of their evaluator
     *     refuses them
     */
    public static Optional<Refusal> check(ServiceSpec spec, ServiceSpec stored, PlacementRules placement) {
        Set<String> known = new HashSet<>(constraints(stored));
        return constraints(spec).stream()
                .filter(expression -> !known.contains(expression))
                .flatMap(expression -> placement.objection(expression).map(reason -> refusal(expression, reason))
                        .stream())
                .findFirst();
    }

    /** Whether the installed evaluators accept the constraints of a container. Must not be used within a transaction. */
    public static Optional<Refusal> check(List<String> constraints, PlacementRules placement) {
        return constraints.stream()
                .flatMap(expression -> check(expression)
                        .or(() -> placement.objection(expression).map(reason -> refusal(expression, reason))).stream())
                .findFirst();
    }

    private static List<String> constraints(ServiceSpec spec) {
        return spec.getTask().getPlacement().getConstraintsList();
    }

    private static Refusal refusal(String expression, String reason) {
        return Refusal.invalid(reason + " (constraint '" + expression + "')");
    }
}
