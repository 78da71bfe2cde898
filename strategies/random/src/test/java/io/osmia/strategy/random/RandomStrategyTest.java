package io.osmia.strategy.random;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.NodeFacts;
import io.osmia.api.ResourceAmounts;
import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.api.scheduling.TaskGroup;
import io.osmia.tck.FakeCluster;
import io.osmia.tck.StrategyTck;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Rule 4.4.9. */
class RandomStrategyTest extends StrategyTck {

    private static final int NODES = 10;

    @Override
    protected SchedulingStrategy open() {
        return new RandomStrategy();
    }

    /** Each node is expected to get 1000 tasks, with a standard deviation of 30. */
    @Test
    void eachNodeGetsTasksWithTheSameProbability() {
        FakeCluster cluster = cluster();
        Map<String, Integer> tasks = new TreeMap<>();
        for (int task = 0; task < NODES * 1000; task++) {
            cluster.place(group("web")).forEach((node, count) -> tasks.merge(node, count, Integer::sum));
        }
        assertThat(tasks).hasSize(NODES);
        assertThat(tasks.values()).allSatisfy(count -> assertThat(count).isBetween(850, 1150));
        assertThat(new TreeSet<>(tasks.values())).as("different numbers").hasSizeGreaterThan(5);
    }

    @Test
    void servicesBeginOnDifferentNodes() {
        Set<String> first = new TreeSet<>();
        for (int service = 0; service < 100; service++) {
            first.addAll(cluster().place(group("service" + service)).keySet());
        }
        assertThat(first).hasSize(NODES);
    }

    @Test
    void aTaskThatFailedIsNotAlwaysTriedOnTheSameNode() {
        Set<String> preferred = new TreeSet<>();
        for (int failures = 0; failures < 5; failures++) {
            preferred.add(preferredAfter(failures));
        }
        assertThat(preferred).hasSizeGreaterThan(1);
    }

    /** The preferred node after this number of failures on the node that was preferred at first. */
    private static String preferredAfter(int failures) {
        String first = cluster().place(group("web")).firstKey();
        return cluster().candidates("web").stream()
                .map(candidate -> candidate.node().id().equals(first) ? failed(candidate, failures) : candidate)
                .min(new RandomStrategy().order(group("web")))
                .orElseThrow()
                .node()
                .id();
    }

    private static Candidate failed(Candidate candidate, int failures) {
        return new Candidate(
                candidate.node(),
                candidate.serviceTasks(),
                candidate.activeTasks(),
                failures,
                candidate.available());
    }

    @Test
    void aNodeWhereTheServiceKeepsFailingComesLast() {
        NodeFacts node = new NodeFacts(
                "n", "", "", false, "", "", Map.of(), Map.of(), Set.of(), ResourceAmounts.NONE);
        Candidate failing = new Candidate(node, 0, 0, 5, ResourceAmounts.NONE);
        assertThat(cluster().candidates("web"))
                .allSatisfy(other -> assertThat(new RandomStrategy().order(group("web")).compare(failing, other))
                        .isPositive());
    }

    private static FakeCluster cluster() {
        FakeCluster cluster = new FakeCluster(new RandomStrategy());
        for (int number = 0; number < NODES; number++) {
            cluster.node("node" + number, 4, 1L << 30);
        }
        return cluster;
    }

    private static TaskGroup group(String service) {
        return new TaskGroup(service, service, Map.of(), 1, ResourceAmounts.NONE);
    }
}
