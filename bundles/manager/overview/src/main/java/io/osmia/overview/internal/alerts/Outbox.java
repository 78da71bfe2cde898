package io.osmia.overview.internal.alerts;

import io.osmia.overview.internal.ProblemMessages;
import io.osmia.roles.loops.Ticker;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.AlertedProblem;
import io.osmia.wire.osmia.Concern;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides what one receiver has to be told, from the present problems and from what it knows. Not thread-safe. */
final class Outbox {

    /** The most problems that begin in one message, and that are kept for a receiver that is away. */
    static final int MOST = 200;

    /** A problem has ended when it has stayed away for this time. It covers a new leader's first, incomplete knowledge. */
    private static final Duration CALM = Duration.ofSeconds(10);

    /** How long an end waits for those of other problems that have just gone. */
    private static final Duration LONGEST_CALM = Duration.ofSeconds(30);

    record News(List<Concern> begun, List<Concern> ended, List<Concern> lasting) {

        boolean isEmpty() {
            return begun.isEmpty() && ended.isEmpty();
        }
    }

    private final Duration wait;
    private final boolean criticalOnly;

    // by key
    private final Map<String, AlertedProblem> known;
    private final Map<String, Instant> absentSince = new HashMap<>();

    Outbox(Duration wait, boolean criticalOnly, Map<String, AlertedProblem> known) {
        this.wait = wait;
        this.criticalOnly = criticalOnly;
        this.known = new HashMap<>(known);
    }

    /** A problem that has become due stays in the news until they are {@link #delivered}, even if it ends meanwhile. */
    News news(List<Concern> present, Instant now) {
        admit(present, now);
        Set<String> keys = present.stream().map(Concern::getKey).collect(Collectors.toSet());
        absentSince.keySet().removeIf(keys::contains);
        known.keySet().stream().filter(key -> !keys.contains(key)).forEach(key -> absentSince.putIfAbsent(key, now));
        boolean calm = absentSince.values().stream().allMatch(since -> Ticker.hasPassed(CALM, since, now))
                || absentSince.values().stream().anyMatch(since -> Ticker.hasPassed(LONGEST_CALM, since, now));
        Map<Boolean, List<Concern>> ended = known(true).stream().collect(Collectors.partitioningBy(
                problem -> calm && Ticker.hasPassed(CALM, absentSince.getOrDefault(problem.getKey(), now), now)));
        return new News(known(false), ended.getOrDefault(true, List.of()), ended.getOrDefault(false, List.of()));
    }

    /** A due problem takes along those that have lasted half the waiting time: they probably have the same cause. */
    private void admit(List<Concern> present, Instant now) {
        List<Concern> fresh = present.stream()
                .filter(problem -> !known.containsKey(problem.getKey()) && !problem.hasAcknowledgement())
                .filter(problem -> !criticalOnly || problem.getSeverity() == Concern.Severity.CRITICAL)
                .filter(problem -> Ticker.hasPassed(wait.dividedBy(2), Times.of(problem.getSince()), now))
                .toList();
        if (fresh.stream().anyMatch(problem -> Ticker.hasPassed(wait, Times.of(problem.getSince()), now))) {
            fresh.stream().limit(Math.max(0, MOST - known(false).size())).forEach(problem -> put(problem, false));
        }
    }

    void delivered(News news) {
        news.begun().forEach(problem -> put(problem, true));
        news.ended().forEach(problem -> known.remove(problem.getKey()));
        absentSince.keySet().retainAll(known.keySet());
    }

    private void put(Concern problem, boolean delivered) {
        known.put(problem.getKey(), AlertedProblem.newBuilder().setProblem(problem).setDelivered(delivered).build());
    }

    private List<Concern> known(boolean delivered) {
        return known.values().stream().filter(one -> one.getDelivered() == delivered).map(AlertedProblem::getProblem)
                .sorted(ProblemMessages.ORDER).toList();
    }

    /** The state from which the next leader continues. */
    Map<String, AlertedProblem> state() {
        return Map.copyOf(known);
    }
}
