package io.osmia.network.internal.overlay;

import io.osmia.model.Subnet;
import io.osmia.network.internal.facts.TunnelAddress;
import io.osmia.wire.osmia.NetworkPeer;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Chooses the address at which WireGuard tries each peer (rule 5.14). WireGuard itself follows the source of a peer's packets, which is
 * the only way to a node behind NAT, so an endpoint that works is left alone. Peers are identified by their keys. Not thread-safe.
 */
final class TunnelEndpoints {

    /** A peer as the device has it. */
    private record Seen(String endpoint, long receivedBytes) {

        static final Seen NOTHING = new Seen("(none)", 0);
    }

    private Map<String, List<String>> candidates = Map.of();
    private Map<String, Seen> lastSeen = Map.of();

    /** The peers that are not DOWN and have never sent a packet. */
    private final Set<String> unheard = new HashSet<>();

    /**
     * Sets the peers, and returns the endpoints of those that are new or have moved.
     *
     * @param dump the output of {@code wg show DEVICE dump}
     */
    Map<String, String> keep(NetworkPeer own, Collection<NetworkPeer> peers, String dump) {
        Map<String, Seen> seen = parse(dump);
        Map<String, List<String>> former = candidates;
        Map<String, String> changes = new TreeMap<>();
        candidates = new HashMap<>();
        unheard.clear();
        for (NetworkPeer peer : peers) {
            String key = peer.getKey();
            List<String> all = candidates(own, peer);
            Seen now = seen.getOrDefault(key, Seen.NOTHING);
            boolean moved = !peer.getBehindNat() && !former.getOrDefault(key, all).getFirst().equals(all.getFirst());
            if (moved || now.equals(Seen.NOTHING)) {
                changes.put(key, all.getFirst());
            }
            if (now.receivedBytes() == 0 && !peer.getDown()) {
                unheard.add(key);
            }
            candidates.put(key, all);
        }
        return changes;
    }

    /** Two nodes behind one router try their private addresses first, since many routers send nothing back inside. */
    private static List<String> candidates(NetworkPeer own, NetworkPeer peer) {
        List<String> all = Stream.of(peer.getMachine(), peer.getSecondAddress()).limit(shareLan(own, peer) ? 1 : 2)
                .flatMap(address -> TunnelAddress.outer(address).stream())
                .map(address -> address + ":" + Tunnel.portOrDefault(peer.getTunnelPort())).toList();
        return own.getMachine().equals(peer.getMachine()) ? all.reversed() : all;
    }

    /** After a reboot their tunnel would otherwise settle on the public network, where traffic may cost money. */
    private static boolean shareLan(NetworkPeer own, NetworkPeer peer) {
        return !own.getBehindNat() && !peer.getBehindNat() && !Subnet.isPublic(peer.getMachine())
                && Subnet.around(own.getMachine() + "/16")
                        .filter(lan -> Subnet.address(peer.getMachine()).stream().anyMatch(lan::contains)).isPresent();
    }

    boolean hasUnheard() {
        return !unheard.isEmpty();
    }

    /** Returns the next endpoint of each silent or unheard peer that has sent nothing since the last call. */
    Map<String, String> next(Set<String> silent, String dump) {
        Map<String, Seen> seen = parse(dump);
        Map<String, String> changes = new TreeMap<>();
        candidates.forEach((key, all) -> {
            Seen now = seen.getOrDefault(key, Seen.NOTHING);
            if (now.receivedBytes() > 0) {
                unheard.remove(key);
            }
            boolean quiet = now.receivedBytes() == lastSeen.getOrDefault(key, Seen.NOTHING).receivedBytes();
            if (unheard.contains(key) || (quiet && silent.contains(key))) {
                String next = all.get((all.indexOf(now.endpoint()) + 1) % all.size());
                if (!next.equals(now.endpoint())) {
                    changes.put(key, next);
                }
            }
        });
        lastSeen = seen;
        return changes;
    }

    /** WireGuard abbreviates IPv6 addresses, and Java does not. */
    private static String respelled(String endpoint) {
        int colon = Math.max(0, endpoint.lastIndexOf(':'));
        return TunnelAddress.outer(endpoint.substring(0, colon)).map(host -> host + endpoint.substring(colon))
                .orElse(endpoint);
    }

    private static Map<String, Seen> parse(String dump) {
        Map<String, Seen> seen = new HashMap<>();
        dump.lines().map(line -> line.split("\t", -1)).filter(columns -> columns.length > 5)
                .forEach(columns -> seen.put(columns[0], new Seen(respelled(columns[2]), Long.parseLong(columns[5]))));
        return seen;
    }
}
