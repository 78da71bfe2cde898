package io.osmia.pluginhost.checks;

import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.GangStrategy;
import io.osmia.api.scheduling.LoadAware;
import io.osmia.api.scheduling.NodeTasks;
import io.osmia.api.scheduling.PackingStrategy;
import io.osmia.api.scheduling.PreemptingStrategy;
import io.osmia.api.scheduling.RankingStrategy;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.api.scheduling.ScoringStrategy;
import io.osmia.api.scheduling.SpecValidator;
import io.osmia.api.scheduling.TaskAware;
import io.osmia.api.scheduling.TaskGroup;
import io.osmia.api.scheduling.VictimSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Tries a strategy on {@link Samples}. Each check returns the first flaw, and passes on the exceptions of the strategy. */
public final class StrategyChecks {

    /**
     * Tolerated overruns of the time limit: a pause of the machine or of the JIT compiler is no fault of the plugin.
     */
    static final int FORGIVEN = 1;

    private StrategyChecks() {}

    /** All checks, with a single instance. */
    public static Optional<Flaw> all(SchedulingStrategy strategy) {
        return name(strategy)
                .or(() -> repeatable(strategy, strategy, "the second order"))
                .or(() -> consistent(strategy))
                .or(() -> ranksAgree(strategy))
                .or(() -> scores(strategy))
                .or(() -> victimOrder(strategy, strategy))
                .or(() -> refusals(strategy))
                .or(() -> acceptance(strategy, strategy))
                .or(() -> fast(strategy));
    }

    /** The strategy's reason for refusing the spec of a group. */
    public static Optional<String> refusal(SchedulingStrategy strategy, TaskGroup group) {
        try {
            if (strategy instanceof SpecValidator validator) {
                validator.validate(
                        new TaskGroup("", group.serviceName(), group.serviceLabels(), 1, group.reservation(),
                                group.image()));
            }
            return Optional.empty();
        } catch (IllegalArgumentException refused) {
            return Optional.of(Objects.requireNonNullElse(refused.getMessage(), ""));
        }
    }

    /** Checks that a refusal has a reason, and repeats: a plan has to agree with the change. */
    public static Optional<Flaw> refusals(SchedulingStrategy strategy) {
        for (TaskGroup group : Samples.groups()) {
            Optional<String> refusal = refusal(strategy, group);
            if (refusal.filter(String::isBlank).isPresent() || !refusal.equals(refusal(strategy, group))) {
                return Optional.of(new Flaw("its refusal of a spec has no message, or changes", "for " + group));
            }
        }
        return Optional.empty();
    }

    /**
     * Checks that a gang strategy repeats its answers: a plan has to agree with the placement.
     *
     * @param other is asked after the strategy; may be the same instance
     */
    public static Optional<Flaw> acceptance(SchedulingStrategy strategy, SchedulingStrategy other) {
        if (!(strategy instanceof GangStrategy first && other instanceof GangStrategy second)) {
            return Optional.empty();
        }
        return find("its acceptance of the same nodes changes", group -> Samples.nodes().stream()
                .flatMap(node -> Stream.of(List.of(node), Collections.nCopies(group.size(), node)))
                .filter(nodes -> first.accepts(group, nodes) != second.accepts(group, nodes)).findFirst());
    }

    /** The candidate with only those optional inputs that the strategy asks for. */
    public static Candidate asDeclared(SchedulingStrategy strategy, Candidate candidate) {
        return candidate.with(strategy instanceof TaskAware ? candidate.tasks() : NodeTasks.NONE,
                strategy instanceof LoadAware ? candidate.load() : Optional.empty());
    }

    /** Checks that the order does not depend on inputs that the scheduler would leave empty. */
    public static Optional<Flaw> declaresInputs(SchedulingStrategy strategy) {
        return find("it reads the load without implementing LoadAware, or the tasks without implementing TaskAware",
                group -> compare(strategy, group).difference(Comparisons.ofCandidates(Comparator
                        .comparing(candidate -> asDeclared(strategy, candidate), TimedOrder.of(strategy, group)))));
    }

    /** Checks that the name is stable and valid in a service's label. */
    public static Optional<Flaw> name(SchedulingStrategy strategy) {
        String name = strategy.name();
        if (name == null || !name.matches("[a-z0-9-]{1,63}")) {
            return Flaw.of("its name '" + name + "' must be 1 to 63 lower-case letters, digits and dashes");
        }
        return name.equals(strategy.name()) ? Optional.empty() : Flaw.of("its name changes");
    }

    /**
     * Checks that the order does not depend on the instance or on earlier calls: a new leader must decide like the
     * former one.
     *
     * @param other is asked after the strategy; may be the same instance
     * @param what names the order of the other one in the result
     */
    public static Optional<Flaw> repeatable(SchedulingStrategy strategy, SchedulingStrategy other, String what) {
        return find(what + " for the same input differs from the first",
                group -> compare(strategy, group).difference(compare(other, group)));
    }

    /** Checks that the order is antisymmetric and transitive; otherwise sorting fails or gives arbitrary results. */
    public static Optional<Flaw> consistent(SchedulingStrategy strategy) {
        return find("the order contradicts itself", group -> compare(strategy, group).contradiction());
    }

    /** Checks that ranks and order agree, because the scheduler shortlists nodes by rank and then compares them. */
    public static Optional<Flaw> ranksAgree(SchedulingStrategy strategy) {
        if (!(strategy instanceof RankingStrategy ranking)) {
            return Optional.empty();
        }
        return find("the order differs from the ranks",
                group -> compare(strategy, group).difference(Comparisons.ofCandidates(byRanks(ranking, group))));
    }

    private static Comparator<Candidate> byRanks(RankingStrategy strategy, TaskGroup group) {
        Comparator<Candidate> ranks = Comparator.comparingLong(strategy::rank);
        return strategy instanceof PackingStrategy packing
                ? ranks.thenComparing(PackingStrategy.Room::of, packing.fit(group))
                : ranks;
    }

    /** Checks that the scores are in their range, and that no node is preferred to one with a higher score. */
    public static Optional<Flaw> scores(SchedulingStrategy strategy) {
        if (!(strategy instanceof ScoringStrategy scoring)) {
            return Optional.empty();
        }
        return find("a score is not from 0 to " + ScoringStrategy.BEST, group -> outOfRange(scoring, group))
                .or(() -> find("the order differs from the scores",
                        group -> compare(strategy, group).difference(Comparisons.ofCandidates(
                                Comparator.comparingInt((Candidate candidate) -> -scoring.score(group, candidate))
                                        .thenComparing(TimedOrder.of(strategy, group))))));
    }

    private static Optional<List<Candidate>> outOfRange(ScoringStrategy strategy, TaskGroup group) {
        for (Candidate candidate : Samples.candidates()) {
            int score = strategy.score(group, candidate);
            if (score < 0 || score > ScoringStrategy.BEST) {
                return Optional.of(List.of(candidate));
            }
        }
        return Optional.empty();
    }

    /**
     * Checks that the order of victims is consistent, and repeats: a plan has to name the tasks that really give way.
     *
     * @param other is asked after the strategy; may be the same instance
     */
    public static Optional<Flaw> victimOrder(SchedulingStrategy strategy, SchedulingStrategy other) {
        if (!(strategy instanceof PreemptingStrategy first && other instanceof PreemptingStrategy second)) {
            return Optional.empty();
        }
        return find("the order of victims contradicts itself", group -> compareVictims(first, group).contradiction())
                .or(() -> find("the order of victims for the same input changes",
                        group -> compareVictims(first, group).difference(compareVictims(second, group))))
                .or(() -> find("the order of single victims contradicts itself",
                        group -> compareSingleVictims(first, group).contradiction()))
                .or(() -> find("the order of single victims for the same input changes",
                        group -> compareSingleVictims(first, group).difference(compareSingleVictims(second, group))));
    }

    private static Comparisons<VictimSet.Victim> compareSingleVictims(PreemptingStrategy strategy, TaskGroup group) {
        return new Comparisons<>(Samples.victimSets().stream().map(set -> set.victims().getLast()).toList(),
                new TimedOrder<>(() -> strategy.singleVictimOrder(group)));
    }

    private static Comparisons<VictimSet> compareVictims(PreemptingStrategy strategy, TaskGroup group) {
        return new Comparisons<>(Samples.victimSets(), new TimedOrder<>(() -> strategy.victimOrder(group)));
    }

    /** Checks that the strategy sorts a large cluster within the time that the scheduler allows. */
    public static Optional<Flaw> fast(SchedulingStrategy strategy) {
        List<Candidate> candidates = Samples.manyCandidates();
        return find("", group -> {
            new ArrayList<>(candidates).sort(TimedOrder.of(strategy, group));
            return Optional.empty();
        });
    }

    private static Comparisons<Candidate> compare(SchedulingStrategy strategy, TaskGroup group) {
        return Comparisons.ofCandidates(TimedOrder.of(strategy, group));
    }

    /** @param search finds candidates that show the flaw */
    private static <T> Optional<Flaw> find(String summary, Function<TaskGroup, Optional<List<T>>> search) {
        int overruns = 0;
        for (Deque<TaskGroup> groups = new ArrayDeque<>(Samples.groups()); !groups.isEmpty();) {
            try {
                Optional<List<T>> found = search.apply(groups.element());
                if (found.isPresent()) {
                    return Optional.of(new Flaw(summary, example(groups.element(), found.get())));
                }
                groups.remove();
            } catch (TimedOrder.TooSlow e) {
                if (++overruns > FORGIVEN) {
                    return Flaw.of(String.valueOf(e.getMessage()));
                }
            }
        }
        return Optional.empty();
    }

    private static String example(TaskGroup group, List<?> candidates) {
        StringBuilder example = new StringBuilder("for ").append(group).append(" about");
        candidates.forEach(candidate -> example.append("\n  ").append(candidate));
        return example.toString();
    }
}
