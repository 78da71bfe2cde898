package io.osmia.itests.network;

import java.io.IOException;

/** A router with NAT, which has the address 203.0.113.N for machine N. */
final class NatRouter {

    /** Puts a router between a machine and the bridge. Its namespace ends with the machine. */
    private static final String ROUTER = """
            ip netns add router
            ip link set eth0 netns router name wan
            ip link add eth0 mtu %2$d type veth peer name lan mtu %2$d netns router
            ip addr add 192.168.%1$d.2/24 dev eth0
            ip link set eth0 up
            ip route add default via 192.168.%1$d.1
            nsenter --net=/run/netns/router sh -e <<END
            ip addr add 203.0.113.%1$d/24 dev wan
            ip addr add 192.168.%1$d.1/24 dev lan
            ip link set wan up
            ip link set lan up
            echo 1 >/proc/sys/net/ipv4/ip_forward
            iptables -A INPUT -i wan -j DROP
            iptables -t nat -A POSTROUTING -o wan -j MASQUERADE %3$s
            END
            """;

    private NatRouter() {}

    /** @param flags of the target MASQUERADE */
    static void add(Hosts hosts, int host, int mtu, String flags) throws IOException, InterruptedException {
        hosts.sh(host, ROUTER.formatted(host, mtu, flags));
    }

    static void sh(Hosts hosts, int host, String script) throws IOException, InterruptedException {
        hosts.sh(host, "nsenter --net=/run/netns/router sh -ec '" + script + "'");
    }
}
