package io.osmia.network.internal.probes;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.network.internal.kernel.EchoSocket.Packet;
import io.osmia.wire.osmia.NetworkPeer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Detectors of many nodes in one network, in which the address of a node is its id. */
class SilenceDetectorTest {

    private static final int NODES = 300;

    private final Set<String> dead = new HashSet<>();
    private final Map<String, List<Packet>> arrived = new HashMap<>();
    private final Map<String, Function<List<Packet>, Set<String>>> running = new HashMap<>();
    private int sent;
    private Set<String> blocked = Set.of();
    private boolean late;

    SilenceDetectorTest() {
        IntStream.range(0, NODES).forEach(number -> {
            Peers peers = Peers.of(List.of(IntStream.range(1, NODES).mapToObj(i -> "n" + (number + i) % NODES)
                    .map(id -> NetworkPeer.newBuilder().setNodeId(id).setAddress(id).build()).toList()));
            SilenceDetector detector = new SilenceDetector((to, text) -> send("n" + number, to, text));
            running.put("n" + number, packets -> detector.round(peers, packets, late));
        });
    }

    private boolean send(String from, String to, String text) {
        sent++;
        if (!dead.contains(to) && !blocked.equals(Set.of(from, to))) {
            arrived.computeIfAbsent(to, _ -> new ArrayList<>()).add(new Packet(from, false, text));
            arrived.computeIfAbsent(from, _ -> new ArrayList<>()).add(new Packet(to, true, ""));
        }
        return true;
    }

    /** The different results that the living nodes have after some rounds. */
    private Set<Set<String>> after(int rounds) {
        Set<Set<String>> results = new HashSet<>();
        for (int round = 0; round < rounds; round++) {
            Map<String, List<Packet>> packets = Map.copyOf(arrived);
            arrived.clear();
            results.clear();
            running.forEach((id, node) -> {
                if (!dead.contains(id)) {
                    results.add(node.apply(packets.getOrDefault(id, List.of())));
                }
            });
        }
        return results;
    }

    @Test
    void eachNodeSendsTwoProbesInARoundAndOneMoreInEachFifth() {
        after(10);
        sent = 0;
        assertThat(after(10)).containsExactly(Set.of());
        assertThat(sent).isEqualTo((10 * 2 + 2) * NODES);
    }

    @Test
    void bothEndsFindABlockedPathAcrossTheRing() {
        blocked = Set.of("n7", "n150");
        running.keySet().retainAll(Set.of("n7", "n8", "n150"));
        assertThat(after(5 * NODES)).containsExactlyInAnyOrder(Set.of(), Set.of("n7"), Set.of("n150"));
    }

    @Test
    void lateRoundsCountAgainstNobody() {
        dead.add("n7");
        late = true;
        assertThat(after(20)).containsExactly(Set.of());
    }

    @Test
    void aNodeThatStaysSilentGetsFewerProbes() {
        dead.add("n1");
        Peers peers = Peers.of(List.of(List.of(NetworkPeer.newBuilder().setNodeId("n1").setAddress("n1").build())));
        SilenceDetector detector = new SilenceDetector((to, text) -> send("n0", to, text));
        running.clear();
        running.put("n0", packets -> detector.round(peers, packets, false));
        after(50);
        sent = 0;
        assertThat(after(50)).containsExactly(Set.of("n1"));
        assertThat(sent).isEqualTo(10);
        dead.clear();
        assertThat(after(6)).containsExactly(Set.of());
    }

    @Test
    void allNodesAvoidADeadMachineUntilItAnswers() {
        dead.add("n7");
        assertThat(after(4)).containsExactly(Set.of());
        assertThat(after(4)).containsExactly(Set.of("n7"));

        dead.clear();
        assertThat(after(2)).containsExactly(Set.of());
    }

    @Test
    void aMachineIsFoundWhoseWatchersDiedWithIt() {
        dead.addAll(List.of("n298", "n299", "n0", "n1", "n2"));
        assertThat(after(20)).containsExactly(dead);
    }

    @Test
    void neitherAStoppedProcessNorAWrongHintMakesANodeSilent() {
        running.remove("n7");
        for (int round = 0; round < 10; round++) {
            send("n1", "n20", "n7");
            send("n1", "n20", "unknown");
            assertThat(after(1)).containsExactly(Set.of());
        }
    }
}
