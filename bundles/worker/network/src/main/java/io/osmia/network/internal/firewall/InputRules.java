package io.osmia.network.internal.firewall;

import io.osmia.model.PortList;
import java.util.List;

/**
 * The rules by which a firewall admits new connections to its machine.
 *
 * @param firewall {@code ufw} or {@code firewalld}
 * @param declarations sets and chains for nftables, which begin at the chain {@link #START}
 * @param admitted the ports that some client may reach, as a {@code PortList}
 */
public record InputRules(String firewall, String declarations, String admitted) {

    static final String START = "filter_INPUT";
    static final List<String> PROTOCOLS = List.of("tcp", "udp", "sctp");
    static final int HIGHEST_PORT = 65_535;

    /** The value of the node's label. */
    public String label() {
        return firewall + ":" + admitted;
    }

    /** @param ports such as {@code 80, 8000-8009}; empty for all */
    static void admit(PortList list, List<String> protocols, String ports) {
        for (String protocol : protocols) {
            for (String range : (ports.isEmpty() ? "1-" + HIGHEST_PORT : ports).split(",", -1)) {
                list.addAll(PortList.parse(range.strip() + "/" + protocol));
            }
        }
    }
}
