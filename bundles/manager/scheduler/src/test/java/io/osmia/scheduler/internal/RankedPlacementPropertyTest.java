package io.osmia.scheduler.internal;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.PackingStrategy;
import io.osmia.api.scheduling.RankingStrategy;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.api.scheduling.TaskGroup;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** With a strategy that ranks nodes, the scheduler examines few nodes and places tasks as a full scan would. */
class RankedPlacementPropertyTest {

    /** With fewer nodes, most task groups affect so large a share of them that the scheduler scans all nodes. */
    private static final int NODES = 120;
    private static final int EVENTS = 40;

    private static final SchedulingStrategy RANKED = new RankingStrategy() {
        @Override
        public String name() {
            return "spread";
        }

        @Override
        public Comparator<Candidate> order(TaskGroup group) {
            return Scene.SPREAD;
        }

        @Override
        public long rank(Candidate candidate) {
            int doubt = candidate.recentFailures() < 5 ? 0 : candidate.recentFailures();
            return ((long) doubt << 20 | candidate.serviceTasks()) << 20 | candidate.activeTasks();
        }
    };

    /** Fills one node after another, so nodes with tasks of the service need not rank last. */
    private static final SchedulingStrategy FULLEST = new RankingStrategy() {
        @Override
        public String name() {
            return "spread";
        }

        @Override
        public long rank(Candidate candidate) {
            return candidate.available().memoryBytes() - 100L * candidate.serviceTasks();
        }
    };

    /** A strategy with few distinct ranks, whose choice among nodes of equal rank depends on the task group. */
    private static final SchedulingStrategy FITTING = new PackingStrategy() {
        @Override
        public String name() {
            return "spread";
        }

        @Override
        public long rank(Candidate candidate) {
            return -Math.min(candidate.activeTasks(), 2);
        }

        @Override
        public Comparator<Room> fit(TaskGroup group) {
            long each = 1 + group.reservation().memoryBytes();
            return Comparator.comparingLong(room -> room.memoryBytes() % each - room.nanoCpus());
        }
    };

    @Property(tries = 12)
    void packingIsTheSame(@ForAll long seed) {
        assertThat(historyOfSimilarNodes(seed, FITTING)).isEqualTo(historyOfSimilarNodes(seed, withoutRanks(FITTING)));
    }

    @Test
    void packingLooksAtOneNodeOfEachSize() {
        Set<String> compared = new HashSet<>();
        Scene scene = scene(new PackingStrategy() {
            @Override
            public String name() {
                return "spread";
            }

            @Override
            public long rank(Candidate candidate) {
                return 0;
            }

            @Override
            public Comparator<Room> fit(TaskGroup group) {
                return Comparator.comparingLong(Room::memoryBytes).reversed();
            }

            @Override
            public Comparator<Candidate> order(TaskGroup group) {
                return (one, other) -> {
                    compared.addAll(List.of(one.node().id(), other.node().id()));
                    return PackingStrategy.super.order(group).compare(one, other);
                };
            }
        });
        for (int node = 0; node < NODES; node++) {
            long memory = 100L * (1 + node % 3);
            scene.node("n%03d".formatted(node),
                    builder -> builder.getDescriptionBuilder().getResourcesBuilder().setMemoryBytes(memory));
        }
        scene.start();
        for (String service : List.of("first", "second")) { // nodes are sorted from the second group on
            compared.clear();
            scene.service(service, 1, Map.of());
            scene.tasks(service, 1, task -> {});
            scene.run();
        }
        assertThat(compared).containsExactlyInAnyOrder("n000", "n001", "n002");
    }

    @Property(tries = 12)
    void spreadingIsTheSame(@ForAll long seed) {
        assertThat(history(seed, RANKED)).isEqualTo(history(seed, withoutRanks(RANKED)));
    }

    @Property(tries = 8)
    void fillingUpIsTheSame(@ForAll long seed) {
        assertThat(history(seed, FULLEST)).isEqualTo(history(seed, withoutRanks(FULLEST)));
    }

    @Test
    void aLargeServiceThatGrowsTaskByTaskStaysEvenOverItsZones() {
        Scene scene = scene(RANKED);
        for (int node = 0; node < 200; node++) {
            String zone = node < 150 ? "large" : "small";
            scene.node("%s-%03d".formatted(zone, node),
                    builder -> builder.getSpecBuilder().getAnnotationsBuilder().putLabels("zone", zone));
        }
        scene.start();
        for (int task = 0; task < 40; task++) {
            scene.task("s", builder -> builder.getSpecBuilder().getPlacementBuilder().addPreferencesBuilder()
                    .getSpreadBuilder().setSpreadDescriptor("node.labels.zone"));
            scene.run();
        }
        assertThat(scene.spread("s").keySet()).hasSize(40).filteredOn(id -> id.startsWith("small")).hasSize(20);
    }

    private static List<String> history(long seed, SchedulingStrategy strategy) {
        return new RandomHistory(scene(strategy), seed).run(NODES, EVENTS);
    }

    /** A history with few node sizes; with many sizes the scheduler would scan all nodes anyway. */
    private static List<String> historyOfSimilarNodes(long seed, SchedulingStrategy strategy) {
        return new RandomHistory(scene(strategy), seed).withFewSizes().run(NODES, EVENTS);
    }

    private static Scene scene(SchedulingStrategy strategy) {
        Scene scene = new Scene();
        scene.install(scene.builtIn().strategy(scene.strategy("2.0.0", strategy)));
        return scene;
    }

    /** Wraps the strategy so that it gives no ranks, like a strategy written before ranks existed. */
    private static SchedulingStrategy withoutRanks(SchedulingStrategy strategy) {
        return new SchedulingStrategy() {
            @Override
            public String name() {
                return strategy.name();
            }

            @Override
            public Comparator<Candidate> order(TaskGroup group) {
                return strategy.order(group);
            }
        };
    }
}
