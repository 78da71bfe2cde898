package ${package};

import static org.assertj.core.api.Assertions.assertThat;

import io.osmia.api.ResourceAmounts;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.api.scheduling.TaskGroup;
import io.osmia.tck.FakeCluster;
import io.osmia.tck.StrategyTck;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Also runs the tests that every strategy has to pass. */
class RoomiestStrategyTest extends StrategyTck {

    private static final long GIB = 1L << 30;

    @Override
    protected SchedulingStrategy open() {
        return new RoomiestStrategy();
    }

    @Test
    void levelsTheFreeMemory() {
        FakeCluster cluster = new FakeCluster(new RoomiestStrategy()).node("small", 8, 4 * GIB).node("large", 8, 8 * GIB);
        ResourceAmounts each = new ResourceAmounts(0, GIB, Map.of(), Map.of());
        TaskGroup web = new TaskGroup("id", "web", Map.of(), 6, each);
        assertThat(cluster.place(web)).isEqualTo(Map.of("small", 1, "large", 5));
    }
}
