package io.osmia.network.internal.probes;

import io.osmia.wire.osmia.NetworkPeer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The other nodes in the plain networks of this node, or in its encrypted ones.
 *
 * @param rings for each network the ids of its nodes, beginning with the successor of this node
 * @param addresses by the id of a node, one for each common network
 * @param nodes the ids by address
 * @param down the ids of those that are DOWN
 */
public record Peers(Set<List<String>> rings, Map<String, List<String>> addresses, Map<String, String> nodes,
        Set<String> down) {

    /** @param rings as {@code KnownNetwork.ring} returns them */
    public static Peers of(List<List<NetworkPeer>> rings) {
        Peers peers = new Peers(new HashSet<>(), new HashMap<>(), new HashMap<>(), new HashSet<>());
        for (List<NetworkPeer> ring : rings) {
            peers.rings.add(ring.stream().map(NetworkPeer::getNodeId).toList());
            for (NetworkPeer peer : ring) {
                peers.addresses.computeIfAbsent(peer.getNodeId(), _ -> new ArrayList<>()).add(peer.getAddress());
                peers.nodes.put(peer.getAddress(), peer.getNodeId());
                if (peer.getDown()) {
                    peers.down.add(peer.getNodeId());
                }
            }
        }
        return peers;
    }
}
