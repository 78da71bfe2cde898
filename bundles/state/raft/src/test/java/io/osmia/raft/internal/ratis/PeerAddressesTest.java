package io.osmia.raft.internal.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.raft.Configs;
import io.osmia.raft.Exclusion;
import io.osmia.raft.RaftConfig.Addresses;
import io.osmia.raft.RaftConfig.Start;
import io.osmia.raft.RaftIdentity;
import io.osmia.raft.RaftLimits;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.util.PeerProxyMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerAddressesTest {

    private static RaftPeer peer(String id, String address) {
        return RaftPeer.newBuilder().setId(id).setAddress(address).build();
    }

    private static RaftPeer founder(String listenRaft, String advertiseRaft) {
        return OnlyMember.of(Configs.member(
                Path.of("unused"),
                new RaftIdentity("cluster1", 1, "n1"),
                Start.FOUND,
                new Addresses("127.0.0.1:5742", listenRaft, advertiseRaft),
                () -> Instant.EPOCH,
                RaftLimits.DEFAULT,
                null,
                null,
                Exclusion.NOBODY));
    }

    @Test
    void aFounderIsInTheGroupWithTheAddressOfItsRaftPort() {
        assertThat(founder("0.0.0.0:5743", "").getAddress()).isEqualTo("127.0.0.1:5743");
        assertThat(founder("0.0.0.0:5743", "10.0.0.1:7000").getAddress()).isEqualTo("10.0.0.1:7000");
        assertThat(founder("0.0.0.0:5743", "10.0.0.1:0").getAddress()).isEqualTo("10.0.0.1:5743");
        assertThat(founder("0.0.0.0:5743", "").getClientAddress()).isEqualTo("127.0.0.1:5742");
    }

    @ParameterizedTest
    @CsvSource({"0.0.0.0:4243, 10.0.5.1:4243", "[::]:7000, 10.0.5.1:7000", "10.1.0.1:4243, 10.1.0.1:4243"})
    void aStoredWildcardIsDialedAtTheHostOfTheRemoteApi(String stored, String dialed) {
        RaftPeer member = RaftPeer.newBuilder(peer("1.n1", stored)).setClientAddress("10.0.5.1:4242").build();

        assertThat(PeerAddresses.usable(member).getAddress()).isEqualTo(dialed);
    }

    @Test
    void aMemberThatMovedIsDialedAnewAndThisOneNever() throws IOException {
        List<String> closed = new ArrayList<>();
        PeerProxyMap<Closeable> connections =
                new PeerProxyMap<>("1.n1", peer -> () -> closed.add(peer.getAddress()));
        RaftPeer self = peer("1.n1", "127.0.0.1:5742");
        RaftPeer other = peer("2.n2", "127.0.0.1:5753");
        connections.addRaftPeers(List.of(self, other));
        connections.getProxy(self.getId());
        connections.getProxy(other.getId());
        PeerAddresses.dial(
                connections, self.getId(), List.of(peer("1.n1", "127.0.0.1:5743"), peer("2.n2", "127.0.0.1:5763")));
        assertThat(closed).containsExactly("127.0.0.1:5753");
    }
}
