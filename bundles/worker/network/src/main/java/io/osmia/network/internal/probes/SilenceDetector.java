package io.osmia.network.internal.probes;

import io.osmia.network.internal.kernel.EchoSocket.Packet;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which nodes are silent (rule 5.10). It counts rounds and not time, so a pause of this process blames nobody. A hint is
 * never believed: it only starts this node's own probes. Not thread-safe.
 */
final class SilenceDetector {

    /** The socket's buffer holds about twice as many. With more packets in a round, replies may have been dropped. */
    static final int FLOOD = 100;
    private static final int SUCCESSORS = 2;
    private static final int SUSPECT = 2;
    private static final int SILENT = 4;
    /** After this many missed replies, a node is only probed in slow rounds. */
    private static final int LONG_SILENT = 50;
    /** One of so many rounds is a slow round. */
    private static final int SLOW = 5;

    /** As {@code EchoSocket.send}. */
    interface Sender {
        boolean send(String address, String text);
    }

    private final Sender socket;

    /** By node id: the probes since its last reply. */
    private final Map<String, Integer> unanswered = new HashMap<>();
    /** The nodes that the present sweep has yet to probe. */
    private final Deque<String> sweep = new ArrayDeque<>();
    private Set<String> down = Set.of();
    private long rounds;

    SilenceDetector(Sender socket) {
        this.socket = socket;
    }

    /**
     * Takes the packets since the last round, sends the next probes, and returns the ids of the silent nodes.
     *
     * @param late whether this process was held up before the round; its machine may then be slow with the replies too
     */
    Set<String> round(Peers peers, List<Packet> packets, boolean late) {
        boolean slow = ++rounds % SLOW == 0;
        for (Packet packet : packets) {
            if (peers.nodes().get(packet.source()) instanceof String sender) {
                if (packet.isReply()) {
                    unanswered.remove(sender);
                } else {
                    unanswered.putIfAbsent(packet.text(), 0);
                }
            }
        }
        addBeyondSuccessors(peers, slow && !late);
        unanswered.keySet().retainAll(peers.addresses().keySet());
        Set<String> silent =
                unanswered.keySet().stream().filter(node -> missed(node) >= SILENT).collect(Collectors.toSet());
        boolean counts = !late && packets.size() < FLOOD;
        Set<String> watched = successors(peers);
        // The second hint makes up for a lost one.
        List<String> hints =
                watched.stream().filter(node -> counts && (missed(node) == SUSPECT || missed(node) == SILENT)).toList();
        watched.forEach(node -> unanswered.putIfAbsent(node, 0));
        unanswered.replaceAll((node, missed) -> {
            boolean sent = (missed < LONG_SILENT || slow) && probe(peers, node);
            return sent && counts ? Math.min(missed + 1, LONG_SILENT) : missed;
        });
        hints.forEach(node -> peers.addresses().values().forEach(addresses -> socket.send(addresses.getFirst(), node)));
        return silent;
    }

    /** No hint tells of a path that fails only for this node, nor of a machine that died before this process began. */
    private void addBeyondSuccessors(Peers peers, boolean sweeps) {
        peers.down().stream().filter(node -> !down.contains(node)).forEach(node -> unanswered.putIfAbsent(node, 0));
        down = peers.down();
        if (sweep.isEmpty()) {
            peers.rings().stream().flatMap(List::stream).distinct().forEach(sweep::add);
        }
        if (sweeps && !sweep.isEmpty()) {
            unanswered.putIfAbsent(sweep.remove(), 0);
        }
    }

    private int missed(String node) {
        return unanswered.getOrDefault(node, 0);
    }

    /** The next nodes of each ring. A suspect does not count, since it no longer watches its own successors. */
    private Set<String> successors(Peers peers) {
        Set<String> watched = new HashSet<>();
        for (List<String> ring : peers.rings()) {
            int answering = 0;
            for (int i = 0; i < ring.size() && answering < SUCCESSORS; i++) {
                watched.add(ring.get(i));
                answering += missed(ring.get(i)) < SUSPECT ? 1 : 0;
            }
        }
        return watched;
    }

    /** After a miss it uses all common networks, because the node may not have set up a new one yet. */
    private boolean probe(Peers peers, String node) {
        List<String> addresses = peers.addresses().getOrDefault(node, List.of());
        boolean sent = false;
        for (String address : missed(node) == 0 ? addresses.subList(0, 1) : addresses) {
            sent |= socket.send(address, "");
        }
        return sent;
    }
}
