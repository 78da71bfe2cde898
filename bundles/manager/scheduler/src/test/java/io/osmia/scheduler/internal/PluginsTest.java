package io.osmia.scheduler.internal;

import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.ConstraintEvaluator;
import io.osmia.api.scheduling.NodeFilter;
import io.osmia.api.scheduling.NodePredicate;
import io.osmia.api.scheduling.RankingStrategy;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.api.scheduling.TaskGroup;
import io.osmia.pluginhost.InstalledPlugin;
import io.osmia.pluginhost.WatchedAttempts;
import io.osmia.scheduler.internal.plugin.PluginSet;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.osgi.framework.Version;
import static io.osmia.scheduler.internal.Scene.SPREAD;
import static io.osmia.scheduler.internal.Scene.spec;
import static org.assertj.core.api.Assertions.assertThat;

/** Strategies and filters that are added, are removed, throw or give wrong answers (design sections 4 and 5). */
class PluginsTest {

    private static final Comparator<Candidate> LAST_ID =
            Comparator.comparing((Candidate candidate) -> candidate.node().id()).reversed();

    private final Scene scene = new Scene();

    @Test
    void theLabelOfTheServiceChoosesTheStrategy() {
        twoNodes();
        scene.install(scene.builtIn().strategy(scene.strategy("last", "1.0.0", LAST_ID)));
        scene.service("s", 1, Map.of("osmia.strategy", "last"));
        scene.start();
        scene.tasks("s", 4, spec(1));
        scene.run();
        assertThat(scene.spread("s")).isEqualTo(Map.of("n2", 4L));
    }

    @Test
    void theLabelOfTheClusterChoosesForServicesWithoutOne() {
        twoNodes();
        scene.install(scene.builtIn().strategy(scene.strategy("last", "1.0.0", LAST_ID)));
        Cluster.Builder cluster = Cluster.newBuilder().setId("c");
        cluster.getSpecBuilder().getAnnotationsBuilder().setName("default").putLabels("osmia.strategy", "last");
        scene.simulation.store().update(1, tx -> tx.create(Table.CLUSTERS, cluster.build()));
        scene.service("s", 1, Map.of());
        scene.service("own", 1, Map.of("osmia.strategy", "spread"));
        scene.start();
        scene.tasks("s", 2, spec(1));
        scene.run();
        scene.tasks("own", 4, spec(1));
        scene.run();
        assertThat(scene.spread("s")).isEqualTo(Map.of("n2", 2L));
        assertThat(scene.spread("own")).isEqualTo(Map.of("n1", 2L, "n2", 2L));
    }

    @Test
    void withoutTheStrategyTasksWaitForIt() {
        twoNodes();
        scene.install(new PluginSet.Builder());
        scene.service("s", 1, Map.of());
        scene.start();
        List<String> tasks = scene.tasks("s", 2, spec(1));
        scene.run();
        assertThat(tasks).allSatisfy(task -> {
            assertThat(scene.error(task)).isEqualTo("no suitable node (strategy spread is not installed)");
            assertThat(scene.stored(task).getStatus().getState()).isEqualTo(TaskState.PENDING);
        });
        scene.install(scene.builtIn());
        scene.run();
        assertThat(tasks).allSatisfy(task -> assertThat(scene.nodeOf(task)).isNotEmpty());
    }

    @Test
    void ofSeveralVersionsTheHighestPlaces() {
        twoNodes();
        scene.install(new PluginSet.Builder()
                .strategy(scene.strategy("spread", "1.10.0", LAST_ID))
                .strategy(scene.strategy("spread", "1.9.0", LAST_ID.reversed())));
        scene.start();
        String task = scene.task("s");
        scene.run();
        assertThat(scene.nodeOf(task)).isEqualTo("n2");
    }

    @Test
    void aStrategyThatDisappearsInMidCallCostsNoTask() {
        twoNodes();
        AtomicInteger calls = new AtomicInteger();
        scene.install(new PluginSet.Builder().strategy(scene.strategy("spread", "1.0.0", (_, _) -> {
            if (calls.incrementAndGet() == 2) {
                scene.install(scene.builtIn());
                throw new NoClassDefFoundError("unloaded");
            }
            return 0;
        })));
        scene.start();
        List<String> tasks = scene.tasks("s", 6, spec(1));
        scene.run();
        assertThat(calls).hasValue(2);
        assertThat(tasks).allSatisfy(task -> assertThat(scene.nodeOf(task)).isNotEmpty());
        assertThat(scene.spread("s")).isEqualTo(Map.of("n1", 3L, "n2", 3L));
    }

    @Test
    void aStrategyThatKeepsFailingIsSetAsideAndThePlainOrderPlaces() {
        twoNodes();
        AtomicInteger calls = new AtomicInteger();
        scene.install(new PluginSet.Builder().strategy(scene.strategy("spread", "1.0.0", (_, _) -> {
            calls.incrementAndGet();
            throw new IllegalStateException("broken");
        })));
        scene.start();
        scene.tasks("s", 4, spec(1));
        scene.run();
        assertThat(scene.spread("s")).isEqualTo(Map.of("n1", 2L, "n2", 2L));
        assertThat(calls).hasValue(3);
        scene.tasks("s", 2, spec(1));
        scene.run();
        assertThat(calls).hasValue(3);
    }

    @Test
    void aServiceThatInsistsOnAStrategyWaitsForABetterOne() {
        twoNodes();
        scene.install(scene.builtIn().strategy(scene.strategy("mine", "1.0.0", (_, _) -> {
            throw new IllegalStateException("broken");
        })));
        scene.service("s", 1, Map.of("osmia.strategy", "mine"));
        scene.start();
        String task = scene.tasks("s", 2, spec(1)).getFirst();
        scene.run();
        assertThat(scene.error(task))
                .isEqualTo("no suitable node (strategy mine@1.0.0 failed: java.lang.IllegalStateException: broken;"
                        + " correct the service's labels, or update the plugin)");
        scene.install(scene.builtIn().strategy(scene.strategy("mine", "1.0.1", SPREAD)));
        scene.run();
        assertThat(scene.nodeOf(task)).isNotEmpty();
        assertThat(scene.error(task)).isEmpty();
    }

    @Test
    void aStrategyThatGivesNoOrderIsSetAside() {
        twoNodes();
        scene.install(new PluginSet.Builder().strategy(scene.strategy("spread", "1.0.0", null)));
        scene.start();
        String task = scene.task("s");
        scene.run();
        assertThat(scene.nodeOf(task)).isNotEmpty();
    }

    @Test
    void aStrategyThatContradictsItselfIsSetAside() {
        twoNodes();
        AtomicInteger calls = new AtomicInteger();
        scene.install(new PluginSet.Builder().strategy(scene.strategy("spread", "1.0.0", (_, _) -> {
            calls.incrementAndGet();
            return -1;
        })));
        scene.start();
        scene.tasks("s", 4, spec(1));
        scene.run();
        // the first comparison of each choice is made in both directions
        assertThat(calls).hasValue(6);
        assertThat(scene.spread("s")).isEqualTo(Map.of("n1", 2L, "n2", 2L));
    }

    @Test
    void aStrategyThatTakesTooLongIsSetAside() {
        twoNodes();
        AtomicInteger calls = new AtomicInteger();
        scene.install(new PluginSet.Builder().strategy(scene.strategy("1.0.0", new SchedulingStrategy() {
            @Override
            public String name() {
                return "spread";
            }

            @Override
            public Comparator<Candidate> order(TaskGroup group) {
                calls.incrementAndGet();
                scene.slow(Duration.ofSeconds(3));
                return SPREAD;
            }
        })));
        scene.start();
        String task = scene.task("s");
        scene.run();
        assertThat(calls).hasValue(3);
        assertThat(scene.nodeOf(task)).isNotEmpty();
    }

    @Test
    void aStrategyThatDoesNotReturnIsLeftBehind() throws InterruptedException {
        twoNodes();
        CountDownLatch ended = new CountDownLatch(1);
        AtomicInteger calls = new AtomicInteger();
        scene.install(new PluginSet.Builder().strategy(scene.strategy("spread", "1.0.0", (one, other) -> {
            // some nodes are chosen before the strategy blocks
            if (calls.incrementAndGet() < 3) {
                return SPREAD.compare(one, other);
            }
            try {
                return blockUntilInterrupted();
            } finally {
                ended.countDown();
            }
        })));
        try (WatchedAttempts watched = new WatchedAttempts("test-plugins", Duration.ofSeconds(2))) {
            scene.attempts = watched;
            scene.start();
            List<String> tasks = scene.tasks("s", 6, spec(1));
            scene.run();
            assertThat(scene.spread("s")).isEqualTo(Map.of("n1", 3L, "n2", 3L));
            assertThat(tasks).allSatisfy(task -> assertThat(scene.nodeOf(task)).isNotEmpty());
            assertThat(ended.await(10, TimeUnit.SECONDS)).as("the thread was interrupted").isTrue();
            assertThat(calls).as("calls of the strategy").hasValue(3);
        }
    }

    @Test
    void anEvaluatorThatBlocksIsSetAsideAndOtherServicesArePlaced() {
        twoNodes();
        scene.service("s", 1, Map.of());
        BlockingEvaluator blocking = new BlockingEvaluator(false);
        scene.install(scene.builtIn()
                .evaluator("colour", new InstalledPlugin<>(blocking, "paint", new Version("1.0.0"), 99)));
        try (WatchedAttempts watched = new WatchedAttempts("test-plugins", Duration.ofSeconds(2))) {
            scene.attempts = watched;
            scene.start();
            String waiting = scene.task(
                    "s", task -> task.getSpecBuilder().getPlacementBuilder().addConstraints("colour==red"));
            String other = scene.tasks("other", 1, spec(1)).getFirst();
            scene.run();
            assertThat(scene.nodeOf(other)).isNotEmpty();
            assertThat(scene.error(waiting)).contains("paint@1.0.0 did not return within 2000 ms");
            assertThat(blocking.blockedCalls).hasValue(1);
        }
    }

    private static int blockUntilInterrupted() {
        try {
            new CountDownLatch(1).await();
            return 0;
        } catch (InterruptedException e) {
            return 0;
        }
    }

    @Test
    void aStrategyWhoseRanksFailIsSetAside() {
        manyNodes();
        AtomicInteger calls = new AtomicInteger();
        scene.install(new PluginSet.Builder().strategy(scene.strategy("1.0.0", new RankingStrategy() {
            @Override
            public String name() {
                return "spread";
            }

            @Override
            public Comparator<Candidate> order(TaskGroup group) {
                return SPREAD;
            }

            @Override
            public long rank(Candidate candidate) {
                calls.incrementAndGet();
                throw new IllegalStateException("broken");
            }
        })));
        scene.start();
        List<String> tasks = scene.tasks("s", 10, builder -> {});
        scene.run();
        assertThat(tasks).extracting(scene::nodeOf).doesNotHaveDuplicates().doesNotContain("");
        assertThat(calls).hasValue(3);
    }

    @Test
    void anEvaluatorMayLookAtMoreThanItsKeySays() {
        manyNodes();
        startWithNames(String::equals);
        List<String> tasks = scene.tasks("s", 10,
                builder -> builder.getSpecBuilder().getPlacementBuilder().addConstraints("node.labels.name == n17"));
        scene.run();
        assertThat(tasks).extracting(scene::nodeOf).containsOnly("n17");
    }

    @Test
    void allTasksOfAGroupFindTheNodesOfSuchAnEvaluator() {
        manyNodes();
        startWithNames((id, value) -> id.compareTo(value) >= 0);
        Consumer<Task.Builder> task = builder -> builder.getSpecBuilder()
                .getPlacementBuilder()
                .setMaxReplicas(1)
                .addConstraints("node.labels.name == n15");
        // the scheduler sorts the nodes only after enough placements
        scene.tasks("s", 3, task);
        scene.run();
        List<String> tasks = scene.tasks("s", 7, task.andThen(spec(1)));
        scene.run();
        assertThat(tasks).extracting(scene::nodeOf).doesNotContain("").doesNotHaveDuplicates();
    }

    /** Starts the scheduler with an evaluator for {@code node.labels.name} that matches node ids instead of labels. */
    private void startWithNames(BiPredicate<String, String> matches) {
        ConstraintEvaluator evaluator = new ConstraintEvaluator() {
            @Override
            public Set<String> keys() {
                return Set.of("node.labels.name");
            }

            @Override
            public NodePredicate compile(String key, Operator operator, String value) {
                return node -> matches.test(node.id(), value);
            }
        };
        scene.install(scene.builtIn()
                .strategy(scene.strategy("2.0.0", new SpreadByRank()))
                .evaluator("node.labels.name", new InstalledPlugin<>(evaluator, "names", new Version("1.0.0"), 99)));
        scene.start();
    }

    private static final class SpreadByRank implements RankingStrategy {
        @Override
        public String name() {
            return "spread";
        }

        @Override
        public long rank(Candidate candidate) {
            return candidate.activeTasks();
        }
    }

    /** Adds so many nodes that the scheduler does not examine all of them. */
    private void manyNodes() {
        for (int i = 10; i < 50; i++) {
            scene.node("n" + i);
        }
    }

    @Test
    void whereNoNodePassesNoStrategyIsAsked() {
        scene.service("s", 1, Map.of());
        AtomicInteger calls = new AtomicInteger();
        scene.install(new PluginSet.Builder().strategy(scene.strategy("1.0.0", new SchedulingStrategy() {
            @Override
            public String name() {
                return "spread";
            }

            @Override
            public Comparator<Candidate> order(TaskGroup group) {
                calls.incrementAndGet();
                return SPREAD;
            }
        })));
        scene.start();
        scene.task("s");
        scene.run();
        assertThat(calls).hasValue(0);
    }

    @Test
    void aFilterVetoesWithItsReason() {
        twoNodes();
        scene.service("s", 1, Map.of());
        scene.install(scene.builtIn()
                .filter(scene.filter("windows", (group, candidate) -> candidate.node().id().equals("n1")
                        ? Optional.of(new NodeFilter.Veto("outside of maintenance window", false))
                        : Optional.empty())));
        scene.start();
        scene.tasks("s", 3, spec(1));
        scene.run();
        assertThat(scene.spread("s")).isEqualTo(Map.of("n2", 3L));
        scene.removeNode("n2");
        String task = scene.task("s", spec(1));
        scene.run();
        assertThat(scene.error(task)).isEqualTo("no suitable node (outside of maintenance window on 1 node)");
    }

    @Test
    void aTaskIsTriedAgainAfterATemporaryVetoAndThenTheFilterIsLeftAlone() {
        twoNodes();
        AtomicBoolean closed = new AtomicBoolean(true);
        scene.service("s", 1, Map.of());
        scene.install(scene.builtIn().filter(scene.filter("windows",
                (_, _) -> Optional.of(new NodeFilter.Veto("outside of maintenance window", false))
                        .filter(_ -> closed.get()))));
        scene.start();
        String task = scene.task("s", spec(1));
        scene.simulation.advance(Duration.ofMinutes(1));
        assertThat(scene.error(task)).contains("maintenance window");

        closed.set(false);
        scene.simulation.advance(Duration.ofSeconds(3));
        assertThat(scene.nodeOf(task)).isNotEmpty();
        assertThat(scene.simulation.deadline()).isEmpty();
    }

    @Test
    void aFilterThatKeepsFailingIsSetAside() {
        twoNodes();
        AtomicInteger calls = new AtomicInteger();
        scene.install(scene.builtIn().filter(scene.filter("broken", (group, candidate) -> {
            calls.incrementAndGet();
            throw new IllegalStateException("broken");
        })));
        scene.start();
        String task = scene.task("s");
        String fixed = scene.task("s", builder -> builder.setNodeId("n1"));
        scene.run();
        assertThat(scene.nodeOf(task)).isNotEmpty();
        assertThat(calls).hasValue(3);
        scene.run();
        assertThat(scene.stored(fixed).getStatus().getState()).isEqualTo(TaskState.ASSIGNED);
    }

    @Test
    void aConstraintWithoutEvaluatorSaysSo() {
        twoNodes();
        scene.service("s", 1, Map.of());
        scene.install(new PluginSet.Builder().strategy(scene.strategy("spread", "1.0.0", SPREAD)));
        scene.start();
        String task = scene.task("s",
                builder -> builder.getSpecBuilder().getPlacementBuilder().addConstraints("node.id == n1"));
        scene.run();
        assertThat(scene.error(task))
                .isEqualTo("no suitable node (scheduling constraints not satisfied on 2 nodes"
                        + " (no evaluator for node.id is installed))");
        scene.install(scene.builtIn());
        scene.run();
        assertThat(scene.nodeOf(task)).isEqualTo("n1");
    }

    private void twoNodes() {
        scene.node("n1");
        scene.node("n2");
    }
}
