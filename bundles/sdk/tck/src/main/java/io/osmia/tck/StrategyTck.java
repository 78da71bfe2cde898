package io.osmia.tck;

import io.osmia.api.ResourceAmounts;
import io.osmia.api.scheduling.LoadAware;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.api.scheduling.TaskGroup;
import io.osmia.pluginhost.checks.Flaw;
import io.osmia.pluginhost.checks.Samples;
import io.osmia.pluginhost.checks.StrategyChecks;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The tests that every strategy has to pass. Vendors extend this class. A node runs most of these checks when it installs a
 * strategy, and refuses one that fails.
 */
public abstract class StrategyTck {

    /** Creates a new instance of the strategy. */
    protected abstract SchedulingStrategy open() throws Exception;

    /** Labels of services that the strategy has to refuse as a {@link io.osmia.api.scheduling.SpecValidator}. */
    protected List<Map<String, String>> refusedLabels() {
        return List.of();
    }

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
    void scoresAreInTheirRangeAndAgreeWithTheOrder() throws Exception {
        require(StrategyChecks.scores(open()));
    }

    @Test
    void theOrderOfVictimsIsConsistentAndRepeats() throws Exception {
        SchedulingStrategy strategy = open();
        require(StrategyChecks.victimOrder(strategy, strategy));
        require(StrategyChecks.victimOrder(strategy, open()));
    }

    @Test
    void aGangStrategyRepeatsItsAnswers() throws Exception {
        SchedulingStrategy strategy = open();
        require(StrategyChecks.acceptance(strategy, strategy));
        require(StrategyChecks.acceptance(strategy, open()));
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

    @Test
    void asksForTheInputsThatItReads() throws Exception {
        require(StrategyChecks.declaresInputs(open()));
    }

    @Test
    void refusesInvalidSpecsWithAReason() throws Exception {
        require(StrategyChecks.refusals(open()));
        for (Map<String, String> labels : refusedLabels()) {
            TaskGroup group = new TaskGroup("", "web", labels, 1, ResourceAmounts.NONE, "nginx");
            assertThat(StrategyChecks.refusal(open(), group).orElse("")).as("the refusal of %s", labels).isNotBlank();
        }
    }

    @Test
    void aBurstDoesNotAllGoToTheNodeThatWasIdle() throws Exception {
        SchedulingStrategy strategy = open();
        if (strategy instanceof LoadAware) {
            FakeCluster cluster = new FakeCluster(strategy).node("busy", 4, 1L << 33).node("idle", 4, 1L << 33)
                    .load("busy", 0.5, 0.5).load("idle", 0, 0);
            assertThat(cluster.place(new TaskGroup("s", "web", Map.of(), 100, ResourceAmounts.NONE, "nginx")))
                    .as("the nodes of 100 tasks; count those that NodeLoad does not show yet").containsKey("busy");
        }
    }

    private static void require(Optional<Flaw> flaw) {
        if (flaw.isPresent()) {
            throw new AssertionError(flaw.get());
        }
    }
}
