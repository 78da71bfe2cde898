package io.osmia.scheduler.internal;

import static io.osmia.scheduler.internal.Scene.SPREAD;
import static io.osmia.scheduler.internal.Scene.spec;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.scheduling.Candidate;
import io.osmia.store.Table;
import io.osmia.wire.osmia.ShadowDifference;
import io.osmia.wire.osmia.ShadowTotal;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Strategies in shadow (rule 4.4.10). */
class ShadowTest {

    private static final Comparator<Candidate> LAST_ID =
            Comparator.comparing((Candidate candidate) -> candidate.node().id()).reversed();

    private final Scene scene = new Scene();
    private final ShadowRecord decisions = new ShadowRecord();

    @BeforeEach
    void threeNodes() {
        List.of("n1", "n2", "n3").forEach(scene::node);
        install(LAST_ID);
    }

    private void install(Comparator<Candidate> shadow) {
        scene.install(scene.builtIn()
                .strategy(scene.strategy("last", "1.0.0", shadow))
                .strategy(scene.strategy("same", "1.0.0", SPREAD)));
    }

    private void start(String shadow) {
        scene.service("s", 1, Map.of("osmia.strategy.shadow", shadow));
        scene.simulation.add("shadow", scene.shadow(decisions));
        scene.start();
    }

    /** Advances time until the scheduler has placed the tasks and the shadow has compared the placements. */
    private void run() {
        scene.simulation.advance(Duration.ofSeconds(2));
    }

    private ShadowTotal total() {
        assertThat(decisions.list("s").getTotalsList()).hasSize(1);
        return decisions.list("s").getTotals(0);
    }

    @Test
    void theShadowChoosesOtherNodesAndPlacesNothing() {
        start("last");
        scene.tasks("s", 6, spec(1));
        run();
        assertThat(scene.spread("s")).isEqualTo(Map.of("n1", 2L, "n2", 2L, "n3", 2L));
        assertThat(total()).isEqualTo(ShadowTotal.newBuilder()
                .setServiceId("s")
                .setServiceName("name-s")
                .setStrategy("spread")
                .setShadow("last")
                .setTasks(6)
                .setDifferent(4)
                .build());
        ShadowDifference first = ShadowDifference.newBuilder()
                .setServiceId("s")
                .setServiceName("name-s")
                .setStrategy("spread")
                .setShadow("last")
                .setTasks(2)
                .setNodeId("n1")
                .setShadowNodeId("n3")
                .setRank(3)
                .setShadowRank(1)
                .setNodes(3)
                .build();
        assertThat(decisions.list("").getDifferencesList())
                .containsExactly(first, first.toBuilder().setNodeId("n2").setRank(2).build());
    }

    @Test
    void anEqualStrategyDiffersNever() {
        start("same");
        for (int round = 0; round < 5; round++) {
            List<String> tasks = scene.tasks("s", 4, spec(1));
            scene.tasks("other" + round, 3, spec(1));
            run();
            scene.state(tasks.getFirst(), TaskState.FAILED);
            run();
        }
        assertThat(total().getTasks()).isEqualTo(20);
        assertThat(total().getDifferent()).isZero();
        assertThat(decisions.list("").getTotalsCount()).isOne();
    }

    @Test
    void anEqualStrategyDoesNotDifferInALargeGroupWithPreferences() {
        for (int node = 0; node < 20; node++) {
            String zone = node < 3 ? "a" : node < 8 ? "b" : "c";
            scene.node("z" + node, builder -> builder.getSpecBuilder().getAnnotationsBuilder().putLabels("zone", zone));
        }
        start("same");
        scene.tasks("other", 7, builder -> builder.setNodeId("z0").getStatusBuilder().setState(TaskState.RUNNING));
        scene.tasks("s", 1_111, builder -> {
            spec(1).accept(builder);
            builder.getSpecBuilder().getPlacementBuilder().addPreferencesBuilder().getSpreadBuilder()
                    .setSpreadDescriptor("node.labels.zone");
        });
        run();
        assertThat(total().getTasks()).isEqualTo(1_111);
        assertThat(total().getDifferent()).isZero();
    }

    @Test
    void theLabelOfTheClusterCountsForAllServices() {
        scene.simulation.add("shadow", scene.shadow(decisions));
        scene.service("s", 1, Map.of());
        scene.start();
        scene.tasks("s", 3, spec(1));
        run();
        assertThat(decisions.list("").getTotalsList()).isEmpty();

        Cluster.Builder cluster = Cluster.newBuilder().setId("c");
        cluster.getSpecBuilder().getAnnotationsBuilder().setName("default").putLabels("osmia.strategy.shadow", "last");
        scene.simulation.store().update(1, tx -> tx.create(Table.CLUSTERS, cluster.build()));
        scene.tasks("s", 3, spec(1));
        run();
        assertThat(total().getTasks()).isEqualTo(3);
        assertThat(total().getDifferent()).isEqualTo(2);
    }

    @Test
    void aShadowThatIsNotInstalledSaysSo() {
        start("missing");
        scene.tasks("s", 3, spec(1));
        run();
        assertThat(total().getProblem()).isEqualTo("strategy missing is not installed");
        assertThat(scene.spread("s")).isEqualTo(Map.of("n1", 1L, "n2", 1L, "n3", 1L));
    }

    @Test
    void aShadowThatFailsIsSetAsideAndNamed() {
        install((_, _) -> {
            throw new IllegalStateException("broken");
        });
        start("last");
        for (int i = 0; i < 4; i++) {
            scene.tasks("s", 3, spec(1));
            run();
        }
        assertThat(total().getProblem())
                .startsWith("strategy last@1.0.0 failed: java.lang.IllegalStateException: broken");
        assertThat(scene.spread("s")).isEqualTo(Map.of("n1", 4L, "n2", 4L, "n3", 4L));
    }

    @Test
    void aSlowShadowIsSetAside() {
        install((one, other) -> {
            scene.slow(Duration.ofSeconds(3));
            return SPREAD.compare(one, other);
        });
        start("last");
        for (int i = 0; i < 4; i++) {
            scene.tasks("s", 3, spec(1));
            run();
        }
        assertThat(total().getProblem()).startsWith("strategy last@1.0.0 took ");
        assertThat(total().getTasks()).isZero();
    }

    @Test
    void onlyTheLastServicesAreKeptAlsoWithoutTheirShadow() {
        for (int service = 0; service <= 10_000; service++) {
            decisions.failed(new ShadowRecord.Pair("s" + service, "", "spread", "missing"), "not installed");
        }
        assertThat(decisions.list("").getTotalsCount()).isEqualTo(10_000);
        assertThat(decisions.list("s0").getTotalsList()).isEmpty();
        assertThat(decisions.list("s10000").getTotalsCount()).isOne();
    }
}
