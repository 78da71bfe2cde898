package io.osmia.tck;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.ConstraintEvaluator;
import io.osmia.api.scheduling.LoadAware;
import io.osmia.api.scheduling.NodeLoad;
import io.osmia.api.scheduling.NodePredicate;
import io.osmia.api.scheduling.PreemptingStrategy;
import io.osmia.api.scheduling.RankingStrategy;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.api.scheduling.ScoringStrategy;
import io.osmia.api.scheduling.SpecValidator;
import io.osmia.api.scheduling.TaskGroup;
import io.osmia.api.scheduling.VictimSet;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Test;

/** The tests for strategies and evaluators find the usual mistakes. */
class FaultyPluginsTest {

    @Test
    void anOrderThatChangesIsFound() {
        AtomicInteger calls = new AtomicInteger();
        StrategyTck tck = strategy("mine", () -> {
            boolean reverse = calls.getAndIncrement() % 2 == 1;
            Comparator<Candidate> order = Comparator.comparingInt(Candidate::activeTasks);
            return reverse ? order.reversed() : order;
        });
        assertThatThrownBy(tck::equalInputGivesTheSameOrder).hasMessageContaining("second order");
    }

    @Test
    void anOrderThatContradictsItselfIsFound() {
        assertThatThrownBy(strategy("mine", () -> (_, _) -> 1)::theOrderDoesNotContradictItself)
                .hasMessageContaining("contradicts itself");
        // equal if close together: a is like b and b is like c, but a is not like c
        StrategyTck rounding = strategy("mine", () -> (one, other) -> {
            int difference = one.activeTasks() - other.activeTasks();
            return Math.abs(difference) <= 1 ? 0 : difference;
        });
        assertThatThrownBy(rounding::theOrderDoesNotContradictItself).hasMessageContaining("contradicts itself");
    }

    @Test
    void anOrderThatDiffersFromTheRanksIsFound() {
        StrategyTck tck = new StrategyTck() {
            @Override
            protected SchedulingStrategy open() {
                return new RankingStrategy() {
                    @Override
                    public String name() {
                        return "mine";
                    }

                    @Override
                    public long rank(Candidate candidate) {
                        return candidate.serviceTasks();
                    }

                    @Override
                    public Comparator<Candidate> order(TaskGroup group) {
                        return Comparator.comparingInt(Candidate::activeTasks);
                    }
                };
            }
        };
        assertThatThrownBy(tck::ranksAgreeWithTheOrder).hasMessageContaining("differs from the ranks");
    }

    @Test
    void aSlowOrderIsFoundBeforeItHasSortedAllNodes() {
        StrategyTck tck = strategy("mine", () -> (_, _) -> {
            LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
            return 0;
        });
        assertThatThrownBy(tck::isFastEnoughForALargeCluster).hasMessageContaining("more than 2 s");
    }

    private static final Comparator<Candidate> BY_CPU =
            Comparator.comparingDouble(candidate -> candidate.load().map(NodeLoad::cpu).orElse(1.0));

    @Test
    void anInputThatWasNotAskedForIsFound() {
        assertThatThrownBy(strategy("mine", () -> BY_CPU)::asksForTheInputsThatItReads)
                .hasMessageContaining("LoadAware");
        StrategyTck near = strategy("mine", () -> Comparator.comparing(node -> node.tasks().services().contains("db")));
        assertThatThrownBy(near::asksForTheInputsThatItReads).hasMessageContaining("TaskAware");
    }

    @Test
    void aBurstOnOneNodeAndARefusalWithoutAReasonAreFound() throws Exception {
        record Careless(String name) implements SchedulingStrategy, LoadAware, SpecValidator {
            @Override
            public Comparator<Candidate> order(TaskGroup group) {
                return BY_CPU;
            }

            @Override
            public void validate(TaskGroup group) {
                throw new IllegalArgumentException();
            }
        }
        StrategyTck tck = new StrategyTck() {
            @Override
            protected SchedulingStrategy open() {
                return new Careless("mine");
            }
        };
        tck.asksForTheInputsThatItReads();
        assertThatThrownBy(tck::aBurstDoesNotAllGoToTheNodeThatWasIdle).hasMessageContaining("100 tasks");
        assertThatThrownBy(tck::refusesInvalidSpecsWithAReason).hasMessageContaining("no message");
    }

    @Test
    void wrongScoresAreFound() {
        record Scoring(String name, ToIntFunction<Candidate> scores) implements ScoringStrategy {
            @Override
            public int score(TaskGroup group, Candidate candidate) {
                return scores.applyAsInt(candidate);
            }

            @Override
            public Comparator<Candidate> order(TaskGroup group) {
                return Comparator.comparingInt(Candidate::activeTasks);
            }
        }

        assertThatThrownBy(
                tck(new Scoring("mine", node -> -node.activeTasks()))::scoresAreInTheirRangeAndAgreeWithTheOrder)
                .hasMessageContaining("from 0 to 100");
        assertThatThrownBy(tck(new Scoring("mine", Candidate::activeTasks))::scoresAreInTheirRangeAndAgreeWithTheOrder)
                .hasMessageContaining("differs from the scores");
    }

    @Test
    void anOrderOfVictimsThatContradictsItselfOrChangesIsFound() {
        record Choosing(String name, Supplier<Comparator<VictimSet>> orders) implements PreemptingStrategy {
            @Override
            public Comparator<VictimSet> victimOrder(TaskGroup group) {
                return orders.get();
            }

            @Override
            public Comparator<Candidate> order(TaskGroup group) {
                return (_, _) -> 0;
            }
        }
        AtomicInteger calls = new AtomicInteger();
        Comparator<VictimSet> fewest = Comparator.comparingInt(set -> set.victims().size());
        StrategyTck changing =
                tck(new Choosing("mine", () -> calls.getAndIncrement() % 2 == 0 ? fewest : fewest.reversed()));

        assertThatThrownBy(changing::theOrderOfVictimsIsConsistentAndRepeats).hasMessageContaining("changes");
        assertThatThrownBy(tck(new Choosing("mine", () -> (_, _) -> 1))::theOrderOfVictimsIsConsistentAndRepeats)
                .hasMessageContaining("contradicts itself");
    }

    private static StrategyTck tck(SchedulingStrategy strategy) {
        return new StrategyTck() {
            @Override
            protected SchedulingStrategy open() {
                return strategy;
            }
        };
    }

    @Test
    void aNameThatServicesCannotUseIsFound() {
        assertThatThrownBy(strategy("My Strategy", () -> (_, _) -> 0)::servicesCanNameIt)
                .hasMessageContaining("name");
    }

    @Test
    void anEvaluatorThatIgnoresTheOperatorIsFound() {
        EvaluatorTck tck = evaluator("acme.tier", (key, value) -> node -> node.hostname().startsWith("host"));
        assertThatThrownBy(tck::noNodeSatisfiesAConstraintAndItsOpposite).hasMessageContaining("acme.tier==gold");
    }

    @Test
    void anEvaluatorThatAcceptsEverythingIsFound() {
        EvaluatorTck tck = evaluator("acme.tier", (key, value) -> node -> false);
        assertThatThrownBy(tck::refusesWithAReason).hasMessageContaining("acme.tier==none");
    }

    @Test
    void aSlowEvaluatorIsFoundBeforeItHasTestedAllNodes() {
        EvaluatorTck tck = evaluator("acme.tier", (key, value) -> node -> {
            LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
            return false;
        });
        assertThatThrownBy(tck::isFastEnoughForALargeCluster).hasMessageContaining("more than 2 s");
    }

    @Test
    void aKeyThatIsNeverLookedForIsFound() {
        EvaluatorTck tck = evaluator("Acme.Tier", (key, value) -> node -> false);
        assertThatThrownBy(tck::theKeysAreWrittenAsTheSchedulerLooksForThem).hasMessageContaining("Acme.Tier");
    }

    private static StrategyTck strategy(String name, Supplier<Comparator<Candidate>> orders) {
        return new StrategyTck() {
            @Override
            protected SchedulingStrategy open() {
                return new SchedulingStrategy() {
                    @Override
                    public String name() {
                        return name;
                    }

                    @Override
                    public Comparator<Candidate> order(TaskGroup group) {
                        return orders.get();
                    }
                };
            }
        };
    }

    /** Makes the predicate for a key and a value. */
    private interface Compiler {
        NodePredicate compile(String key, String value);
    }

    private static EvaluatorTck evaluator(String ownKey, Compiler compiler) {
        return new EvaluatorTck() {
            @Override
            protected ConstraintEvaluator open() {
                return new ConstraintEvaluator() {
                    @Override
                    public Set<String> keys() {
                        return Set.of(ownKey);
                    }

                    @Override
                    public NodePredicate compile(String key, Operator operator, String value) {
                        return compiler.compile(key, value);
                    }
                };
            }

            @Override
            protected List<String> accepted() {
                return List.of("acme.tier==gold");
            }

            @Override
            protected List<String> refused() {
                return List.of("acme.tier==none");
            }
        };
    }
}
