package io.osmia.strategy.leastloaded;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.ResourceAmounts;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.api.scheduling.TaskGroup;
import io.osmia.tck.FakeCluster;
import io.osmia.tck.StrategyTck;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LeastLoadedStrategyTest extends StrategyTck {

    private final FakeCluster cluster = new FakeCluster(new LeastLoadedStrategy())
            .node("a", 4, 1L << 33).node("b", 4, 1L << 33).node("c", 64, 1L << 38);

    @Override
    protected SchedulingStrategy open() {
        return new LeastLoadedStrategy();
    }

    private Map<String, Integer> place(int tasks) {
        return cluster.place(new TaskGroup("s", "web", Map.of(), tasks, ResourceAmounts.NONE));
    }

    @Test
    void theIdleNodeGetsTasksUntilItIsExpectedToBeAsBusyAsTheOthers() {
        cluster.load("a", 0.8, 0.1).load("b", 0.1, 0.8).load("c", 0, 0);
        assertThat(place(100)).isEqualTo(Map.of("a", 28, "b", 28, "c", 44));
    }

    @Test
    void tasksThatAMeasurementShowsDoNotCountTwice() {
        cluster.load("a", 0.6, 0).load("b", 0.6, 0).load("c", 0, 0);
        assertThat(place(10)).isEqualTo(Map.of("c", 10));
        cluster.load("c", 0.05, 0);
        assertThat(place(10)).isEqualTo(Map.of("c", 10));
    }

    @Test
    void aNodeWithoutAMeasurementCountsAsFull() {
        assertThat(place(3)).isEqualTo(Map.of("a", 1, "b", 1, "c", 1));
        cluster.load("b", 0.9, 0.9);
        assertThat(place(2)).isEqualTo(Map.of("b", 2));
    }

    @Test
    void theScoreIsTheIdleShare() {
        cluster.load("a", 0.1, 0).load("b", 0.2, 0.95);
        TaskGroup group = new TaskGroup("s", "web", Map.of(), 1, ResourceAmounts.NONE);

        assertThat(cluster.candidates("s")).extracting(node -> new LeastLoadedStrategy().score(group, node))
                .containsExactly(90, 5, 0);
    }
}
