package io.osmia.strategy.binpack;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.NodeFacts;
import io.osmia.api.ResourceAmounts;
import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.api.scheduling.TaskGroup;
import io.osmia.api.scheduling.VictimSet;
import io.osmia.tck.FakeCluster;
import io.osmia.tck.StrategyTck;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rule 4.4.8. */
class BinpackStrategyTest extends StrategyTck {

    private static final long CPU = 1_000_000_000;
    private static final long GIB = 1L << 30;
    private static final ResourceAmounts NODE =
            new ResourceAmounts(4 * CPU, 16 * GIB, Map.of("gpu", 4L), Map.of("disk", List.of("a", "b")));

    private final FakeCluster cluster = new FakeCluster(new BinpackStrategy());

    @Override
    protected SchedulingStrategy open() {
        return new BinpackStrategy();
    }

    @Test
    void fillsANodeBeforeItUsesTheNext() {
        cluster.node("a", 4, 16 * GIB).node("b", 4, 16 * GIB).node("c", 4, 16 * GIB);
        assertThat(cluster.place(group("web", 5, CPU, GIB))).isEqualTo(Map.of("a", 4, "b", 1));
        assertThat(cluster.place(group("db", 4, CPU, GIB))).isEqualTo(Map.of("b", 3, "c", 1));
    }

    @Test
    void tasksWithoutReservationsStayTogether() {
        cluster.node("a", 4, 16 * GIB).node("b", 4, 16 * GIB);
        cluster.place(group("first", 1, 0, 0));
        assertThat(cluster.place(group("web", 50, 0, 0))).isEqualTo(Map.of("a", 50));
    }

    @Test
    void ofEmptyNodesTheOneWithMostRoomIsUsed() {
        cluster.node("a", 4, 16 * GIB).node("b", 16, 16 * GIB).node("c", 8, 64 * GIB);
        assertThat(cluster.place(group("web", 1, CPU, 4 * GIB))).isEqualTo(Map.of("c", 1));
    }

    @Test
    void theScarcestResourceDecides() {
        assertFuller(free(4, 1, 4, "a", "b"), free(1, 12, 4, "a", "b"));
        assertFuller(free(4, 16, 0, "a", "b"), free(1, 1, 4, "a", "b"));
        assertFuller(free(4, 16, 4), free(1, 1, 1, "a", "b"));
    }

    @Test
    void aNodeWhereTheServiceKeepsFailingComesLast() {
        ResourceAmounts nearlyFull = free(1, 1, 4, "a", "b");
        assertThat(compare(new Candidate(node(), 0, 9, 5, nearlyFull), new Candidate(node(), 0, 0, 4, NODE)))
                .isPositive();
        assertThat(compare(new Candidate(node(), 0, 9, 4, nearlyFull), new Candidate(node(), 0, 0, 0, NODE)))
                .isNegative();
    }

    private static void assertFuller(ResourceAmounts one, ResourceAmounts other) {
        assertThat(compare(new Candidate(node(), 0, 1, 0, one), new Candidate(node(), 0, 9, 0, other))).isNegative();
    }

    private static int compare(Candidate one, Candidate other) {
        return new BinpackStrategy().order(group("web", 1, CPU, GIB)).compare(one, other);
    }

    private static ResourceAmounts free(int cpus, int memory, long gpus, String... disks) {
        return new ResourceAmounts(
                cpus * CPU, memory * GIB, Map.of("gpu", gpus), Map.of("disk", List.of(disks)));
    }

    private static NodeFacts node() {
        return new NodeFacts("n", "host", "", false, "", "", Map.of(), Map.of(), Set.of(), NODE);
    }

    private static TaskGroup group(String name, int size, long nanoCpus, long memoryBytes) {
        return new TaskGroup(
                name, name, Map.of(), size, new ResourceAmounts(nanoCpus, memoryBytes, Map.of(), Map.of()));
    }

    @Test
    void ofTheSmallestSetsOfVictimsTheOneThatLeavesLeastRoomIsStopped() {
        VictimSet tight = victims(1, 2);
        VictimSet wasteful = victims(1, 8);
        VictimSet many = victims(2, 1);
        TaskGroup group = new TaskGroup("s", "db", Map.of(), 1, new ResourceAmounts(0, 1, Map.of(), Map.of()));

        assertThat(Stream.of(many, wasteful, tight).sorted(new BinpackStrategy().victimOrder(group)))
                .containsExactly(tight, wasteful, many);
    }

    private static VictimSet victims(int count, long freeMemory) {
        NodeFacts node = new FakeCluster(new BinpackStrategy()).node("n", 0, 8).candidates("s").getFirst().node();
        return new VictimSet(new Candidate(node, 0, count, 0, new ResourceAmounts(0, freeMemory, Map.of(), Map.of())),
                Collections.nCopies(count, new VictimSet.Victim("batch", Map.of(), 0, ResourceAmounts.NONE, true)));
    }
}
