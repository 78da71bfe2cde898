package io.osmia.dispatcher.internal;

import io.osmia.model.Subnet;
import io.osmia.text.HostPort;
import io.osmia.transport.Caller;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Chooses the address in a node's status (rule 6.4.3). A manager's agent connects over loopback, so its node gets the
 * address that the manager advertises. Used by the dispatcher's loop only.
 */
final class NodeAddresses {

    private final SessionMessages managers;
    private final Set<String> overLoopback = new TreeSet<>();

    /** The addresses of advertised hosts that are no IPv4 addresses themselves. */
    private final Map<String, String> resolved = new HashMap<>();

    NodeAddresses(SessionMessages managers) {
        this.managers = managers;
    }

    /** The address of a node that opens a session; empty to keep the stored one. */
    String connected(Caller caller) {
        if (isLoopback(host(caller.remoteAddress()))) {
            overLoopback.add(caller.nodeId());
        } else {
            overLoopback.remove(caller.nodeId());
        }
        return of(caller);
    }

    /** The same address, for a caller that may get no session. */
    String of(Caller caller) {
        String seen = host(caller.remoteAddress());
        return isLoopback(seen) ? advertised(caller.nodeId()).orElse(seen) : seen;
    }

    private static boolean isLoopback(String host) {
        return host.matches("127\\..*|[0:]+:1");
    }

    void disconnected(String nodeId) {
        overLoopback.remove(nodeId);
    }

    void resolved(String host, String address) {
        resolved.put(host, address);
    }

    /** The writes for the managers that have a session over loopback. */
    List<NodeWrite> writes() {
        return overLoopback.stream()
                .flatMap(id -> advertised(id).stream()
                        .map(address -> NodeWrite.connected(id, address, null, false)))
                .toList();
    }

    /** Absent for a worker and for a wildcard address; an empty text for a host that is not resolved yet. */
    private Optional<String> advertised(String nodeId) {
        return managers.address(nodeId).map(NodeAddresses::host)
                .filter(host -> !host.matches("[0.:]*"))
                .map(host -> Subnet.address(host).isPresent() ? host : resolved.getOrDefault(host, ""));
    }

    /** Empty when the address is unknown. */
    static String host(String address) {
        try {
            return HostPort.parse(address).host();
        } catch (IllegalArgumentException unknown) {
            return "";
        }
    }
}
