package io.osmia.strategy.gang;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.ResourceAmounts;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.api.scheduling.TaskGroup;
import io.osmia.tck.FakeCluster;
import io.osmia.tck.StrategyTck;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AllOrNothingTest extends StrategyTck {

    private static final long GIB = 1 << 30;

    @Override
    protected SchedulingStrategy open() {
        return new AllOrNothing();
    }

    @Test
    void aGroupThatDoesNotFitTakesNoRoom() {
        FakeCluster cluster = new FakeCluster(open()).node("a", 4, 2 * GIB).node("b", 4, 2 * GIB);
        assertThat(cluster.place(group(5))).isEmpty();
        assertThat(cluster.place(group(4))).isEqualTo(Map.of("a", 2, "b", 2));
    }

    private static TaskGroup group(int size) {
        return new TaskGroup("s", "train", Map.of(), size, new ResourceAmounts(0, GIB, Map.of(), Map.of()));
    }
}
