package io.osmia.dispatcher.internal.networks;

import io.osmia.model.Subnet;
import io.osmia.wire.osmia.NetworkPeer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Derives from the interfaces that a node reports how other nodes reach it (rules 5.12 and 5.14). */
final class NodeInterfaces {

    private static final Pattern ENTRY = Pattern.compile("([0-9.]{7,15}):([0-9]{1,6})");

    /** Every IPv4 host accepts packets of this size. No node can lower the MTU of the others further. */
    private static final int LEAST_MTU = 576;

    /** Every IPv6 path carries this size, and its routers fragment nothing that is larger. */
    private static final int IPV6_MTU = 1280;

    private NodeInterfaces() {}

    /**
     * Completes a peer that has its machine's address.
     *
     * @param label the value of {@code NetworkLabels.INTERFACES}; empty if the node has reported none
     * @param allEncrypted only then may packets take another interface than the one by which the node is known
     */
    static NetworkPeer complete(NetworkPeer peer, String label, boolean allEncrypted) {
        SequencedMap<String, Integer> mtus = parse(label);
        NetworkPeer.Builder completed = peer.toBuilder();
        if (peer.getMachine().contains(":")) {
            completed.setMtu(IPV6_MTU);
        } else if (!mtus.isEmpty()) {
            completed.setBehindNat(!mtus.containsKey(peer.getMachine()))
                    .setMtu(mtus.getOrDefault(peer.getMachine(), mtus.firstEntry().getValue()));
        }
        Map.Entry<String, Integer> ofDefaultRoute = mtus.firstEntry();
        if (allEncrypted && ofDefaultRoute != null && !ofDefaultRoute.getKey().equals(peer.getMachine())) {
            completed.setSecondAddress(ofDefaultRoute.getKey())
                    .setMtu(Math.min(completed.getMtu(), ofDefaultRoute.getValue()));
        }
        return completed.build();
    }

    private static SequencedMap<String, Integer> parse(String label) {
        SequencedMap<String, Integer> mtus = new LinkedHashMap<>();
        for (String text : label.split(",", -1)) {
            Matcher entry = ENTRY.matcher(text);
            if (entry.matches() && Subnet.address(entry.group(1)).isPresent()) {
                mtus.put(entry.group(1), Math.max(LEAST_MTU, Integer.parseInt(entry.group(2))));
            }
        }
        return mtus;
    }
}
