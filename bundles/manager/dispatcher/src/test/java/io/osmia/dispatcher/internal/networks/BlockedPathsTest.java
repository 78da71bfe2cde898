package io.osmia.dispatcher.internal.networks;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.notification.Problem;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.store.loop.Simulation;
import io.osmia.wire.osmia.SilentPath;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeDescription;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BlockedPathsTest {

    private static final BlockedPaths.Verdict NONE = new BlockedPaths.Verdict(List.of(), Set.of());

    private BlockedPaths.Verdict verdict = NONE;

    private final Store store = new Simulation(Instant.EPOCH).store();
    private final BlockedPaths paths = new BlockedPaths();

    BlockedPathsTest() {
        for (String id : List.of("a", "b", "c")) {
            store.update(1, tx -> tx.create(Table.NODES,
                    Node.newBuilder().setId(id).setDescription(NodeDescription.newBuilder().setHostname(id)).build()));
        }
    }

    /** @param reports for each round; each is a node, followed by those that do not answer it */
    private List<String> after(int rounds, String... reports) {
        for (int round = 0; round < rounds; round++) {
            for (String report : reports) {
                List<String> ids = List.of(report.split(" "));
                paths.report(store.view(), ids.getFirst(), ids.stream().skip(1)
                        .map(id -> SilentPath.newBuilder().setNodeId(id).setPort(4789).build()).toList());
            }
            verdict = paths.nextRound(store.view()).orElse(NONE);
        }
        return verdict.problems().stream().map(Problem::cause).toList();
    }

    @Test
    void aPathIsBlockedWhileBothEndsKeepReportingIt() {
        assertThat(after(2, "a b", "b a")).isEmpty();
        assertThat(after(1, "a b", "b a"))
                .containsExactly("Overlay network traffic is blocked between a and b (UDP port 4789).");
        assertThat(after(1, "b")).isEmpty();
    }

    @Test
    void theFirewallOfOneMachineIsOneProblem() {
        assertThat(after(3, "a c", "b c", "c a b"))
                .containsExactly(
                        "Overlay network traffic is blocked between c and a (UDP port 4789), b (UDP port 4789).");
        assertThat(verdict.cutOff()).containsExactly("c");
    }

    @Test
    void aFirewallBetweenAllMachinesLeavesOneForNewTasks() {
        after(3, "a b c", "b a c", "c a b");
        assertThat(verdict.cutOff()).hasSize(2);
    }

    @Test
    void aMachineThatIsAwayAndReturnsWithOldReportsIsNoProblem() {
        assertThat(after(20, "a c", "b c")).isEmpty();
        assertThat(after(1, "c a b", "c a b", "c a b")).isEmpty();
        assertThat(after(3)).isEmpty();
    }

    @Test
    void reportsExpire() {
        assertThat(after(3, "a b", "b a")).hasSize(1);
        assertThat(after(12, "a b")).isEmpty();
    }

    @Test
    void aNewLeaderEndsNoProblemBeforeTheNodesCanHaveReported() {
        after(10);
        assertThat(paths.nextRound(store.view())).isEmpty();
        assertThat(paths.nextRound(store.view())).contains(NONE);
    }
}
