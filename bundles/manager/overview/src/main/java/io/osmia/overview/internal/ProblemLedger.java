package io.osmia.overview.internal;

import io.osmia.roles.loops.Ticker;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.Concern;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Decides which records of problems the leader writes: since when each lasts, and the texts of reported ones. Not thread-safe. */
final class ProblemLedger {

    /** Shorter problems are part of each deployment, and cost no write. */
    private static final Duration SHORTEST = Duration.ofSeconds(2);

    /** A derived problem that returns within this time keeps its record. Changed texts are written at this interval. */
    private static final Duration CALM = Duration.ofSeconds(10);

    /** @param problems the present ones, each with {@code since} */
    record Step(List<Concern> problems, List<Consumer<Tx>> edits) {}

    // by key
    private Map<String, Instant> firstSeen = Map.of();
    private final Map<String, Instant> absentSince = new HashMap<>();

    private Instant refreshed = Instant.EPOCH;

    Step step(List<Concern> present, View view, Instant now) {
        boolean refresh = Ticker.hasPassed(CALM, refreshed, now);
        refreshed = refresh ? now : refreshed;
        Step step = new Step(new ArrayList<>(), new ArrayList<>());
        Map<String, Instant> seen = new HashMap<>();
        for (Concern problem : present) {
            String key = problem.getKey();
            Instant since = problem.hasSince() ? Times.of(problem.getSince()) : firstSeen.getOrDefault(key, now);
            seen.put(key, since);
            Concern dated = problem.hasSince() ? problem : problem.toBuilder().setSince(Times.of(since)).build();
            step.problems().add(dated);
            boolean begins = !problem.hasSince() && Ticker.hasPassed(SHORTEST, since, now);
            boolean reworded = refresh && problem.hasSince() && !problem.getSource().isEmpty()
                    && !problem.equals(ProblemMessages.STORED.get(view, key));
            if (begins || reworded || hasExpired(problem, now)) {
                step.edits().add(tx -> write(tx, dated, now));
            }
        }
        firstSeen = seen;
        ended(view, now).forEach(key -> step.edits().add(tx -> ProblemMessages.STORED.remove(tx, key)));
        return step;
    }

    /** Reads the record again, because a user may have acknowledged the problem meanwhile. */
    private static void write(Tx tx, Concern problem, Instant now) {
        Concern merged = ProblemMessages.withRecord(problem, ProblemMessages.STORED.get(tx, problem.getKey()));
        ProblemMessages.STORED.put(tx, problem.getKey(),
                hasExpired(merged, now) ? merged.toBuilder().clearAcknowledgement().build() : merged);
    }

    private static boolean hasExpired(Concern problem, Instant now) {
        return problem.getAcknowledgement().hasUntil()
                && !now.isBefore(Times.of(problem.getAcknowledgement().getUntil()));
    }

    private List<String> ended(View view, Instant now) {
        Set<String> absent = ProblemMessages.STORED.keys(view).stream().filter(key -> !firstSeen.containsKey(key))
                .collect(Collectors.toSet());
        absentSince.keySet().retainAll(absent);
        return absent.stream().filter(key -> Ticker.hasPassed(CALM, absentSince.computeIfAbsent(key, _ -> now), now)
                || !ProblemMessages.STORED.get(view, key).getSource().isEmpty()).toList();
    }
}
