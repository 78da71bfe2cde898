package io.osmia.raft;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.raft.RaftConfig.Start;
import io.osmia.raft.TestCluster.Node;
import io.osmia.store.Subscription;
import io.osmia.store.Subscription.Resync;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.NodeDescription;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members that need entries which are no longer in the log. */
@Tag("slow")
class CatchUpTest {

    private static final RaftLimits OFTEN =
            Fixture.LIMITS.withSnapshotInterval(100).withKeptEntries(20);

    /** The log is purged only in whole segments of 4 MiB, so the entries have to be large. */
    private static final String FILLER = "x".repeat(16_000);

    /**
     * Enough objects for a snapshot of several chunks. Tests run without the optimizing compiler, which makes TLS slow: on a
     * busy machine a much larger snapshot holds up the heartbeats, and each new leader begins the transfer again.
     */
    private static final int OBJECTS = 70;

    @TempDir
    Path directory;

    private TestCluster cluster;

    @BeforeEach
    void open() {
        cluster = new TestCluster(directory, OFTEN);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Writes until the entry of this index is gone from the log of every member. */
    private void createAndPurge(String prefix, long index) {
        for (int i = 0; i < OBJECTS; i++) {
            cluster.create(filled(Fixture.node(prefix + i)));
        }
        for (int i = OBJECTS; i < 300; i++) {
            touch(prefix + 0);
        }
        // Only new entries trigger the next snapshot; their number depends on how long the last snapshot took.
        TestCluster.soon().atMost(TestCluster.PATIENT).untilAsserted(() -> {
            touch(prefix + 0);
            for (String name : cluster.nodes.keySet()) {
                assertThat(Fixture.firstIndex(Fixture.segments(directory.resolve(name)).getFirst()))
                        .as("the first entry in the log of %s", name)
                        .isGreaterThan(index);
            }
        });
    }

    private void touch(String id) {
        cluster.asLeader(leader -> leader.update(tx -> tx.update(Table.NODES, filled(tx.get(Table.NODES, id)))));
    }

    /** The node object with a long host name that differs in each version. */
    private static io.osmia.wire.swarmkit.Node filled(io.osmia.wire.swarmkit.Node node) {
        String hostname = node.getMeta().getVersion().getIndex() + FILLER;
        return node.toBuilder().setDescription(NodeDescription.newBuilder().setHostname(hostname)).build();
    }

    @Test
    @DisplayName("a new member gets what is only in a snapshot; so does one that was away")
    void aSnapshotTakesTheLogsPlace() throws Exception {
        cluster.open("n1", Start.FOUND);
        cluster.leader();
        createAndPurge("a", 0);
        Node second = cluster.join("n2");
        // The new member's log has the entries before its store has applied them.
        TestCluster.soon().until(() -> second.raft.view().count(Table.NODES) == OBJECTS);
        cluster.join("n3");

        Node away = cluster.follower();
        cluster.stop(away.name);
        createAndPurge("b", away.raft.appliedIndex());
        // The member may get its former raft port again. The leader must not reach it before this test listens.
        cluster.cut(away.name);
        Node back = cluster.open(away.name, Start.RECOVER);
        try (Subscription follower = back.raft.subscribe("test", 2000)) {
            cluster.heal();
            cluster.add(back);
            TestCluster.soon().atMost(TestCluster.PATIENT)
                    .until(() -> back.raft.view().count(Table.NODES) == 2 * OBJECTS);
            assertThat(follower.poll(Duration.ofSeconds(20))).isInstanceOf(Resync.class);
        }
        cluster.create("c");
        cluster.awaitEverywhere("c");

        // The member's disk has the whole state too, so the member can restart from it.
        cluster.stop(back.name);
        Node again = cluster.restart(back.name);
        TestCluster.soon().until(() -> again.raft.view().count(Table.NODES) == 2 * OBJECTS + 1);
    }

    @Test
    void aFollowerWhoseLogIsShorterThanTheLeaderRemembersCatchesUp() throws Exception {
        cluster.form("n1", "n2", "n3");
        Node follower = cluster.follower();
        String address = follower.raft.raftAddress();
        Path state = directory.resolve(follower.name);
        Path older = directory.resolve("older");
        cluster.stop(follower.name);
        assertThat(new ProcessBuilder("cp", "-a", state.toString(), older.toString()).start().waitFor()).isZero();
        cluster.reopen(follower.name, address);
        cluster.create("a");
        cluster.awaitEverywhere("a");
        cluster.stop(follower.name);
        Files.move(state, directory.resolve("newer"));
        Files.move(older, state);
        // Each write fails for the absent follower, so that the leader pauses between its attempts.
        for (int i = 0; i < 100; i++) {
            cluster.create("b" + i);
        }

        cluster.reopen(follower.name, address);

        cluster.awaitEverywhere("b99");
    }
}
