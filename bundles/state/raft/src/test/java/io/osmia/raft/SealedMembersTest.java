package io.osmia.raft;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.raft.RaftConfig.Start;
import io.osmia.raft.TestCluster.Node;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.SecretKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several members with a sealed log; each member has its own set of log keys. */
@Tag("slow")
class SealedMembersTest {

    private static final RaftLimits OFTEN =
            Fixture.LIMITS.withSnapshotInterval(50).withKeptEntries(0);

    @TempDir
    Path directory;

    private final Map<String, MemoryKeys> keys = new ConcurrentHashMap<>();
    private final Set<String> fetchers = ConcurrentHashMap.newKeySet();
    private TestCluster cluster;

    @BeforeEach
    void open() {
        cluster = new TestCluster(directory, OFTEN);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private Node open(String name, Start start) throws Exception {
        MemoryKeys own = keys.computeIfAbsent(name, n -> new MemoryKeys());
        return cluster
                .open(Configs.withKeys(cluster.config(name, start), own, version -> fetch(name, version)));
    }

    /** Fetches a log key from the other members, as a manager does when it finds an unknown key version. */
    private void fetch(String name, int version) {
        fetchers.add(name);
        for (MemoryKeys other : keys.values()) {
            SecretKey key = other.key(version);
            if (key != null) {
                keys.get(name).learn(version, key);
            }
        }
    }

    /** Gives a member the next log key before its first use, unless the member has fetched it already. */
    private void learn(String name, Set<String> lacking) {
        if (!keys.get(name).versions().contains(2)) {
            keys.get(name).learn(2, MemoryKeys.ofSeed(2));
            lacking.remove(name);
        }
    }

    private Node join(String name) throws Exception {
        Node joining = open(name, Start.JOIN);
        cluster.add(joining);
        TestCluster.soon().until(joining.raft::joined);
        return joining;
    }

    @Test
    @DisplayName("the log key changes under writes; a member without it fetches it; a newcomer gets a sealed"
            + " snapshot")
    void theKeyChangesUnderWrites() throws Exception {
        open("n1", Start.FOUND);
        // The founder seals this entry, whoever leads later.
        cluster.create("first");
        join("n2");
        join("n3");
        cluster.awaitEverywhere("first");
        assertThat(keys.values()).extracting(MemoryKeys::current).containsOnly(1);

        // One follower gets the next log key before its first use. The other follower has to fetch the key, as if it
        // had been away.
        fetchers.clear();
        Set<String> lacking = new HashSet<>(cluster.nodes.keySet());
        learn(cluster.follower().name, lacking);
        for (int i = 0; i < 120; i++) {
            if (i >= 40) {
                String leader = cluster.leader().name;
                learn(leader, lacking);
                keys.get(leader).use(2);
            }
            cluster.create("w" + i);
        }
        cluster.awaitEverywhere("w119");
        assertThat(keys.values()).as("in use everywhere").extracting(MemoryKeys::current).containsOnly(2);
        assertThat(fetchers).isEqualTo(lacking);

        Node newcomer = join("n4");
        cluster.awaitOn(List.of(newcomer), "first");
        cluster.awaitOn(List.of(newcomer), "w119");
        assertThat(keys.get("n4").current()).isEqualTo(2);
    }
}
