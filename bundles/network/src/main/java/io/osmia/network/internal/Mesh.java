package io.osmia.network.internal;

import io.osmia.wire.osmia.NetworkService;
import io.osmia.wire.osmia.OverlayNetwork;
import io.osmia.wire.osmia.PublishedPort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The rules (nftables) of this machine for its networks: published ports lead to a task on whichever node, tasks reach the rest of the
 * world through their node, and no network reaches another one.
 */
final class Mesh {

    private Mesh() {}

    /**
     * Published ports that something else on this machine has; they are left to it, as its SSH server or a manager.
     *
     * @param sockets as for {@link Listener#in}; read only when ports are published
     */
    static List<Listener> taken(Iterable<KnownNetwork> networks, Path sockets) throws IOException {
        Set<String> published = new HashSet<>();
        for (KnownNetwork network : networks) {
            network.services().forEach(service -> service.getPortsList()
                    .forEach(port -> published.add(protocol(port) + port.getPublished())));
        }
        if (published.isEmpty()) {
            return List.of();
        }
        return Listener.in(sockets).stream()
                .filter(listener -> published.contains(listener.protocol() + listener.port()))
                .toList();
    }

    /** The whole table; it takes the place of the former one at once, and connections live on. */
    static String table(Iterable<KnownNetwork> networks, List<Listener> taken) {
        // the kernel drops packets from a loopback address to a task, and the client would wait in vain
        StringBuilder published = new StringBuilder("    ip daddr 127.0.0.0/8 return\n");
        taken.forEach(listener -> published.append("    ").append(listener.packets()).append(" return\n"));
        StringBuilder leaving = new StringBuilder();
        StringBuilder internal = new StringBuilder();
        for (KnownNetwork network : networks) {
            OverlayNetwork info = network.info().orElseThrow();
            if (info.getInternal()) {
                internal.append("    iifname \"").append(Names.host(info.getVni())).append("\" drop\n");
            } else {
                leaving.append("    ip saddr ").append(info.getSubnet()).append(" oifname != \"osm*\" masquerade\n");
            }
            Map<String, List<String>> backends = network.backends();
            for (NetworkService service : network.services()) {
                List<String> serving = backends.getOrDefault(service.getServiceId(), List.of());
                service.getPortsList().forEach(port -> published.append(rule(port, serving)));
            }
        }
        return """
                table ip osm_mesh
                delete table ip osm_mesh
                table ip osm_mesh {
                  chain c_pub {
                %s  }
                  chain c_pre { type nat hook prerouting priority -110; fib daddr type local jump c_pub; }
                  chain c_out { type nat hook output priority -110; fib daddr type local jump c_pub; }
                  chain c_post { type nat hook postrouting priority 90;
                    oifname "osm*" ct mark 0x6f73 accept
                    oifname "osm*" ct status dnat masquerade
                %s  }
                  chain c_fwd { type filter hook forward priority -10;
                    ct state established,related accept
                    ct status dnat accept
                    oifname "osm*" drop
                %s  }
                }
                """
                .formatted(published, leaving, internal)
                + guard(networks);
    }

    /** Packets of encrypted networks neither come nor go outside of the tunnel, whatever happens to its routes. */
    private static String guard(Iterable<KnownNetwork> networks) {
        boolean needed = false;
        for (KnownNetwork network : networks) {
            needed |= network.encrypted();
        }
        String none = "table inet osm_guard\ndelete table inet osm_guard\n";
        return !needed
                ? none
                : none + """
                        table inet osm_guard {
                          chain c_in { type filter hook input priority -200; udp dport %d iifname != "osw*" drop; }
                          chain c_out { type filter hook output priority -200; udp dport %d oifname != "osw*" drop; }
                        }
                        """
                        .formatted(Overlay.ENCRYPTED_PORT, Overlay.ENCRYPTED_PORT);
    }

    /** Without a task that serves there is no rule, and the machine refuses the connection itself. */
    private static String rule(PublishedPort port, List<String> serving) {
        if (serving.isEmpty()) {
            return "";
        }
        String source = port.getPreserveSource() ? " ct mark set 0x6f73" : "";
        return "    " + protocol(port) + " dport " + port.getPublished() + source + " dnat ip to "
                + Balancer.target(serving, " . " + port.getTarget()) + "\n";
    }

    private static String protocol(PublishedPort port) {
        return port.getProtocol().name().toLowerCase(Locale.ROOT);
    }
}
