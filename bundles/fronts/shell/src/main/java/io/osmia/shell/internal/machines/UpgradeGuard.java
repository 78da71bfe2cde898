package io.osmia.shell.internal.machines;

import io.osmia.wire.Times;
import io.osmia.wire.osmia.Concern;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which problems stop an upgrade. A repeated command stops for the same ones, although they are there when it begins.
 *
 * @param earlier the keys of the problems that the cluster had before its first machine was upgraded
 */
record UpgradeGuard(Set<String> earlier) {

    /** @param begun when the first machine got the new build; empty if none has it */
    static UpgradeGuard of(List<Concern> critical, Optional<Instant> begun) {
        return new UpgradeGuard(critical.stream()
                .filter(problem -> begun.isEmpty()
                        || (problem.hasSince() && Times.of(problem.getSince()).isBefore(begun.get())))
                .map(Concern::getKey).collect(Collectors.toSet()));
    }

    Optional<String> objection(List<Concern> critical) {
        return critical.stream().filter(problem -> !earlier.contains(problem.getKey()) && !problem.hasAcknowledgement())
                .findFirst()
                .map(problem -> problem.getCode() + " of " + problem.getName() + ": " + problem.getReason());
    }
}
