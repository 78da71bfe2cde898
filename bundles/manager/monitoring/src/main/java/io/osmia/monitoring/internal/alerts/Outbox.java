package io.osmia.monitoring.internal.alerts;

import io.osmia.monitoring.internal.ProblemMessages;
import io.osmia.roles.loops.Ticker;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.AlertedProblem;
import io.osmia.wire.osmia.Concern;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides what one receiver has to be told, from the present problems and from what it knows. Not thread-safe. */
public final class Outbox {

    /** The most problems that begin in one message, and that are kept for a receiver that is away. */
    static final int MOST = 200;

    /** A problem has ended when it has stayed away for this time. It covers a new leader's first, incomplete knowledge. */
    private static final Duration CALM = Duration.ofSeconds(10);

    /** How long an end waits for those of other problems that have just gone. */
    private static final Duration LONGEST_CALM = Duration.ofSeconds(30);

    /** @param superseded the warnings that the receiver has of the begun problems */
    public record News(List<Concern> begun, List<Concern> ended, List<Concern> lasting, List<Concern> superseded) {

        boolean isEmpty() {
            return begun.isEmpty() && ended.isEmpty();
        }
    }

    private final Duration wait;
    private final boolean criticalOnly;

    // by key
    private final Map<String, AlertedProblem> known;
    private final Map<String, Instant> absentSince = new HashMap<>();

    /** When a problem was last a warning that the receiver had, or did not want. */
    private final Map<String, Instant> lastWarning = new HashMap<>();

    /** Since when a problem that the receiver has as critical is a warning. */
    private final Map<String, Instant> easedSince = new HashMap<>();

    public Outbox(Duration wait, boolean criticalOnly, Map<String, AlertedProblem> known) {
        this.wait = wait;
        this.criticalOnly = criticalOnly;
        this.known = new HashMap<>(known);
    }

    /** A problem that has become due stays in the news until they are {@link #delivered}, even if it ends meanwhile. */
    public News news(List<Concern> present, Instant now) {
        Map<String, Concern> current = present.stream().collect(Collectors.toMap(Concern::getKey, problem -> problem));
        Set<String> keys = new HashSet<>(current.keySet());
        lastWarning.keySet().retainAll(keys);
        easedSince.keySet().retainAll(keys);
        present.forEach(problem -> followSeverity(problem, now));
        // An effect is news only when it outlasts its cause.
        admit(present.stream().filter(problem -> !current.containsKey(problem.getCausedBy())).toList(), now);
        keys.removeIf(key -> known.get(key) instanceof AlertedProblem told && told.getEased());
        known(true).stream().filter(told -> hasWorsened(told, present)).forEach(told -> keys.add(told.getKey()));
        absentSince.keySet().removeIf(keys::contains);
        known.keySet().stream().filter(key -> !keys.contains(key)).forEach(key -> absentSince.putIfAbsent(key, now));
        boolean calm = absentSince.values().stream().allMatch(since -> Ticker.hasPassed(CALM, since, now))
                || absentSince.values().stream().anyMatch(since -> Ticker.hasPassed(LONGEST_CALM, since, now));
        Map<Boolean, List<Concern>> ended = known(true).stream().collect(Collectors.partitioningBy(
                problem -> calm && Ticker.hasPassed(CALM, absentSince.getOrDefault(problem.getKey(), now), now)));
        // Receivers identify a problem also by its severity and beginning, so only its cause is renewed.
        List<Concern> lasting = ended.getOrDefault(false, List.of()).stream()
                .map(told -> told.toBuilder().setReason(current.getOrDefault(told.getKey(), told).getReason()).build())
                .toList();
        return new News(known(false), ended.getOrDefault(true, List.of()), lasting,
                known.values().stream().filter(AlertedProblem::hasSuperseded).map(AlertedProblem::getSuperseded)
                        .toList());
    }

    /** A full disk is no longer listed as low, but the receiver must not hear that the shortage has ended. */
    private static boolean hasWorsened(Concern told, List<Concern> present) {
        return told.getCode().equals("disk-low") && present.stream()
                .anyMatch(problem -> problem.getCode().equals("disk-full") && problem.getId().equals(told.getId()));
    }

    /** After a lasting fall, the critical problem ends for the receiver, and the warning then begins as a new one. */
    private void followSeverity(Concern problem, Instant now) {
        String key = problem.getKey();
        if (isCritical(problem)) {
            easedSince.remove(key);
            return;
        }
        AlertedProblem told = known.get(key);
        if (told != null || criticalOnly || problem.hasAcknowledgement()) {
            lastWarning.put(key, now);
        }
        if (told != null && isCritical(told.getProblem())
                && Ticker.hasPassed(wait.plus(CALM), easedSince.computeIfAbsent(key, _ -> now), now)) {
            known.put(key, told.toBuilder().setEased(true).build());
        }
    }

    private static boolean isCritical(Concern problem) {
        return problem.getSeverity() == Concern.Severity.CRITICAL;
    }

    private boolean isNews(Concern problem) {
        return known.get(problem.getKey()) instanceof AlertedProblem told
                ? isCritical(problem) && (told.getEased() || !isCritical(told.getProblem()))
                : isCritical(problem) || !criticalOnly;
    }

    /** A rise has to last as long as a new problem. */
    private Instant since(Concern problem) {
        Instant begin = Times.of(problem.getSince());
        return isCritical(problem) ? lastWarning.getOrDefault(problem.getKey(), begin) : begin;
    }

    /** A due problem takes along those that have lasted half the waiting time: they probably have the same cause. */
    private void admit(List<Concern> present, Instant now) {
        List<Concern> fresh = present.stream()
                .filter(problem -> isNews(problem) && !problem.hasAcknowledgement())
                .filter(problem -> Ticker.hasPassed(wait.dividedBy(2), since(problem), now))
                .toList();
        if (fresh.stream().anyMatch(problem -> Ticker.hasPassed(wait, since(problem), now))) {
            fresh.stream().limit(Math.max(0, MOST - known(false).size())).forEach(problem -> put(problem, false));
        }
    }

    public void delivered(News news) {
        news.begun().forEach(problem -> put(problem, true));
        news.ended().forEach(problem -> known.remove(problem.getKey()));
        absentSince.keySet().retainAll(known.keySet());
    }

    private void put(Concern problem, boolean delivered) {
        AlertedProblem.Builder next = AlertedProblem.newBuilder().setProblem(problem).setDelivered(delivered);
        if (!delivered && known.get(problem.getKey()) instanceof AlertedProblem told) {
            if (told.hasSuperseded()) {
                next.setSuperseded(told.getSuperseded());
            } else if (told.getDelivered() && !isCritical(told.getProblem())) {
                next.setSuperseded(told.getProblem());
            }
        }
        known.put(problem.getKey(), next.build());
    }

    private List<Concern> known(boolean delivered) {
        return known.values().stream().filter(one -> one.getDelivered() == delivered).map(AlertedProblem::getProblem)
                .sorted(ProblemMessages.ORDER).toList();
    }

    /** The state from which the next leader continues. */
    public Map<String, AlertedProblem> state() {
        return Map.copyOf(known);
    }
}
