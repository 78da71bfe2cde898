package io.osmia.tck;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.api.scheduling.TaskGroup;
import io.osmia.checks.Flaw;
import io.osmia.checks.Samples;
import io.osmia.checks.StrategyChecks;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * The tests that every strategy has to pass. Vendors extend this class. A node runs the same checks when it installs a
 * strategy, and refuses one that fails.
 */
public abstract class StrategyTck {

    /** Creates a new instance of the strategy. */
    protected abstract SchedulingStrategy open() throws Exception;

    @Test
    void servicesCanNameIt() throws Exception {
        require(StrategyChecks.name(open()));
        assertThat(open().name()).as("name of another instance").isEqualTo(open().name());
    }

    @Test
    void equalInputGivesTheSameOrder() throws Exception {
        SchedulingStrategy strategy = open();
        require(StrategyChecks.repeatable(strategy, strategy, "the second order"));
        require(StrategyChecks.repeatable(strategy, open(), "the order of another instance"));
    }

    @Test
    void theOrderDoesNotContradictItself() throws Exception {
        require(StrategyChecks.consistent(open()));
    }

    @Test
    void ranksAgreeWithTheOrder() throws Exception {
        require(StrategyChecks.ranksAgree(open()));
    }

    @Test
    void placesAllTasksThatFit() throws Exception {
        for (TaskGroup group : Samples.groups()) {
            FakeCluster cluster = new FakeCluster(open());
            Samples.nodes().forEach(cluster::node);
            assertThat(cluster.place(group).values().stream().mapToInt(Integer::intValue).sum())
                    .as("placed tasks of %s", group)
                    .isEqualTo(group.size());
        }
    }

    @Test
    void isFastEnoughForALargeCluster() throws Exception {
        require(StrategyChecks.fast(open()));
    }

    private static void require(Optional<Flaw> flaw) {
        if (flaw.isPresent()) {
            throw new AssertionError(flaw.get());
        }
    }
}
