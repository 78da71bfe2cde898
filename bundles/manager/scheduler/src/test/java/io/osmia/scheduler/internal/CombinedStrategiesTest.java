package io.osmia.scheduler.internal;

import static io.osmia.scheduler.internal.Scene.spec;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.LoadAware;
import io.osmia.api.scheduling.NodeLoad;
import io.osmia.api.scheduling.RankingStrategy;
import io.osmia.api.scheduling.ScoringStrategy;
import io.osmia.api.scheduling.TaskGroup;
import io.osmia.settings.StrategyWeight;
import io.osmia.wire.osmia.MachineLoad;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Strategies with weights, and the load as their input (rules 4.4.11 and 4.4.12). */
class CombinedStrategiesTest {

    private final Scene scene = new Scene();

    private static int number(Candidate candidate) {
        return Integer.parseInt(candidate.node().id().substring(1));
    }

    private static void start(Scene scene, int nodes, String label, Comparator<Candidate> acme) {
        IntStream.range(0, nodes).forEach(node -> scene.node("n" + node));
        scene.install(scene.builtIn().strategy(scene.strategy("acme", "1.0.0", acme))
                .strategy(scene.strategy("1.0.0", new Idlest("idlest"))));
        scene.service("s", 1, Map.of("osmia.strategy", label));
        scene.start();
    }

    private record Idlest(String name) implements RankingStrategy, LoadAware {
        @Override
        public long rank(Candidate candidate) {
            return Math.round(100 * candidate.load().map(NodeLoad::cpu).orElse(1.0));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"spread:2,acme:1 | n2 n1 n0 n2", "acme:3,spread | n2 n2 n2 n2",
        "acme, spread | n2 n1 n2 n2"})
    void theWeightsDecide(String label, String nodes) {
        start(scene, 3, label, Comparator.comparingInt(candidate -> -number(candidate)));
        List<String> tasks = scene.tasks("s", 4, spec(1));
        assertThat(tasks).extracting(scene.run()::nodeOf).containsExactly(nodes.split(" "));
    }

    private record Scoring(String name, List<Integer> scores) implements ScoringStrategy {
        @Override
        public int score(TaskGroup group, Candidate candidate) {
            return scores.get(number(candidate));
        }
    }

    private List<String> placeWithScores(int first, int second) {
        start(scene, 2, "spread:1,scoring:2", Scene.SPREAD);
        scene.install(
                scene.builtIn().strategy(scene.strategy("1.0.0", new Scoring("scoring", List.of(first, second)))));
        return scene.tasks("s", 4, spec(1));
    }

    @ParameterizedTest
    @CsvSource({"80, n1 n0 n1 n0", "10, n1 n1 n1 n1"})
    void aSlightlyWorseScoreYieldsToTheOtherStrategyAndAMuchWorseOneDoesNot(int score, String nodes) {
        assertThat(placeWithScores(score, 90)).extracting(scene.run()::nodeOf).containsExactly(nodes.split(" "));
    }

    @Test
    void aScoreOutOfRangeIsAFault() {
        String task = placeWithScores(101, 0).getFirst();

        assertThat(scene.run().error(task)).contains("gave node n0 the score 101");
    }

    @Test
    void aGroupIsPlacedAsIfItsTasksHadComeOneByOne() {
        for (int seed = 0; seed < 20; seed++) {
            assertThat(place(seed, 24)).as("seed %d", seed).isEqualTo(place(seed, 1));
        }
    }

    private static List<String> place(int seed, int atOnce) {
        Random random = new Random(seed);
        int[] prices = random.ints(9, 0, 4).toArray();
        int limit = 3 + random.nextInt(4);
        Scene scene = new Scene();
        start(scene, prices.length, "spread:%d,acme:%d".formatted(1 + random.nextInt(3), 1 + random.nextInt(3)),
                Comparator.comparingInt(candidate -> prices[number(candidate)] + candidate.activeTasks() / 3));
        List<String> tasks = new ArrayList<>();
        while (tasks.size() < 24) {
            tasks.addAll(scene.tasks("s", atOnce,
                    spec(1).andThen(task -> task.getSpecBuilder().getPlacementBuilder().setMaxReplicas(limit))));
            scene.run();
        }
        return tasks.stream().map(scene::nodeOf).toList();
    }

    @Test
    void theSlowOneOfTwoStrategiesIsNamed() {
        start(scene, 9, "spread,acme", (_, _) -> {
            scene.slow(Duration.ofMillis(300));
            return 0;
        });
        String task = scene.task("s", spec(1));
        assertThat(scene.run().error(task)).contains("strategy acme@1.0.0 took");
    }

    @ParameterizedTest
    @ValueSource(strings = {"spread:0", "spread:101", "spread,", "spread:1.5", "spread,spread", "a,b,c,d,e,f,g,h,i"})
    void aMalformedCombinationThatWasStoredWaits(String label) {
        assertThat(StrategyWeight.problem(label)).isPresent();
        start(scene, 2, label, Scene.SPREAD);
        String task = scene.task("s", spec(1));
        assertThat(scene.run().error(task)).contains("strategy " + label + " is not installed");
    }

    @Test
    void theNodesAreMeasuredOnlyWhenAStrategyNeedsANewerLoad() {
        List<Runnable> measurements = new ArrayList<>();
        MachineLoad.Builder idle = MachineLoad.newBuilder();
        scene.loads = new LoadCache(() -> List.of(idle.build()), scene.simulation::now, measurements::add)
                .notifying(() -> scene.scheduler.inputsChanged());
        start(scene, 40, "idlest", Scene.SPREAD);
        for (String node : List.of("n17", "n31", "n5")) {
            scene.task("other");
            scene.simulation.advance(Duration.ofMinutes(1));
            assertThat(measurements).isEmpty();

            String task = scene.task("s", spec(1));
            long version = scene.simulation.store().view().version();
            assertThat(scene.run().simulation.store().view().version()).isEqualTo(version);
            idle.setNodeId(node);
            measurements.removeFirst().run();
            assertThat(scene.run().nodeOf(task)).isEqualTo(node);
            String next = scene.task("s", spec(1));
            assertThat(scene.run().nodeOf(next)).isEqualTo(node);
        }
    }
}
