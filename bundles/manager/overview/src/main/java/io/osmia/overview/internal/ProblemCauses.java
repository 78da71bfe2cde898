package io.osmia.overview.internal;

import io.osmia.wire.osmia.Concern;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Links each problem that follows from the failure of a service to the problem of that service. */
final class ProblemCauses {

    /** The problems that describe the failure of a service. The first that it has is the cause. */
    private static final List<String> CAUSES = List.of(ServiceProblems.TASKS_FAILING, ServiceProblems.JOB_FAILED,
            ServiceProblems.UPDATE_PAUSED, ServiceProblems.ROLLED_BACK, ServiceProblems.TASKS_WAITING,
            ReadinessProblems.TASKS_UNREADY, ServiceProblems.TASKS_MISSING);

    private ProblemCauses() {}

    /** The same problems with their present {@code caused_by}; that of a record may be outdated. */
    static List<Concern> linked(List<Concern> problems) {
        Map<String, Concern> byService = problems.stream()
                .filter(problem -> problem.getSource().isEmpty() && CAUSES.contains(problem.getCode()))
                .collect(Collectors.toMap(Concern::getName, problem -> problem,
                        BinaryOperator.minBy(Comparator.comparingInt(problem -> CAUSES.indexOf(problem.getCode())))));
        return problems.stream().map(problem -> linked(problem, byService.get(problem.getFailedService()))).toList();
    }

    private static Concern linked(Concern problem, @Nullable Concern cause) {
        String key = cause != null && covers(cause, problem) ? cause.getKey() : "";
        return key.equals(problem.getCausedBy()) ? problem : problem.toBuilder().setCausedBy(key).build();
    }

    /** A cause hides no effect that needs more attention than itself. */
    private static boolean covers(Concern cause, Concern effect) {
        return !cause.getKey().equals(effect.getKey()) && cause.getSeverityValue() >= effect.getSeverityValue()
                && cause.hasAcknowledgement() == effect.hasAcknowledgement();
    }
}
