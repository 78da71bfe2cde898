package io.osmia.network.internal.overlay;

import io.osmia.network.internal.facts.KnownNetwork;
import io.osmia.network.internal.kernel.KernelNames;
import io.osmia.network.internal.kernel.Machine;
import io.osmia.wire.osmia.NetworkPeer;
import io.osmia.wire.osmia.OverlayNetwork;
import java.io.IOException;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The MTU of a network (rule 5.12). It has to be equal on all nodes, because a switch drops a frame that is too large without
 * telling its sender.
 */
public final class NetworkMtu {

    /** Bytes that VXLAN adds to a packet, over IPv4 and over IPv6. */
    private static final int VXLAN = 50;
    private static final int VXLAN_IPV6 = 70;

    /** Bytes that WireGuard adds over IPv4, with room for its padding. */
    private static final int WIREGUARD = 80;

    private static final int USUAL = 1500;

    /** Linux turns IPv6 off on an interface with a lower MTU. */
    private static final int LEAST_FOR_IPV6 = 1280;

    /** A port of a switch: its name, and the index and namespace of its other end. */
    private static final Pattern PORT = Pattern.compile("(?m)^\\d+: (\\w+)@(if\\d+): .* link-netns (\\S+)");

    private NetworkMtu() {}

    public static int of(KnownNetwork network) throws IOException {
        OverlayNetwork info = network.info().orElseThrow();
        int link = network.linkMtu().orElse(ofLink(network.own().orElseThrow()));
        int envelope = info.getEncrypted() ? WIREGUARD + VXLAN_IPV6 : VXLAN;
        return Math.min(link - envelope, info.getMtu() == 0 ? USUAL - envelope : info.getMtu());
    }

    /** The MTU of the WireGuard device. It may exceed what the link carries, since the networks limit their packets. */
    static int ofTunnel(NetworkPeer own) throws IOException {
        return Math.max(LEAST_FOR_IPV6, ofLink(own) - WIREGUARD);
    }

    private static int ofLink(NetworkPeer own) throws IOException {
        return own.getMtu() > 0 ? own.getMtu() : OverlaySwitches.underlay(own).getMTU();
    }

    /** Changes the interfaces of the gateway and of running tasks. Their connections adapt to it. */
    static void setPorts(Machine machine, int vni, int mtu) throws IOException, InterruptedException {
        Machine inSwitch = machine.in(KernelNames.network(vni));
        StringBuilder ports = new StringBuilder();
        for (MatchResult port : PORT.matcher(inSwitch.run("ip", "-o", "link", "show", "type", "veth")).results()
                .toList()) {
            machine.in(port.group(3)).run("ip", "link", "set", "dev", port.group(2), "mtu", Integer.toString(mtu));
            ports.append("link set %s mtu %d%n".formatted(port.group(1), mtu));
        }
        inSwitch.batch("ip", ports.append("link set br0 mtu %d%n".formatted(mtu)));
    }
}
