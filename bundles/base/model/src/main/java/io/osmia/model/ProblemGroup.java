package io.osmia.model;

import io.osmia.wire.osmia.Concern;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** A problem with those that it has caused. People see the group as one problem. */
public record ProblemGroup(Concern cause, List<Concern> effects) {

    /** The groups of the problems that are not acknowledged, in the order of their causes. An effect without its cause stands alone. */
    public static List<ProblemGroup> open(List<Concern> problems) {
        Set<String> keys = problems.stream().map(Concern::getKey).collect(Collectors.toSet());
        Map<String, List<Concern>> byCause = problems.stream().filter(problem -> !problem.hasAcknowledgement())
                .collect(Collectors
                        .groupingBy(problem -> keys.contains(problem.getCausedBy()) ? problem.getCausedBy() : ""));
        return byCause.getOrDefault("", List.of()).stream()
                .map(cause -> new ProblemGroup(cause, byCause.getOrDefault(cause.getKey(), List.of()))).toList();
    }
}
