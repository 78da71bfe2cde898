package io.osmia.network.internal;

import io.osmia.network.Finding;
import io.osmia.network.internal.kernel.Machine;
import io.osmia.network.internal.overlay.Tunnel;
import io.osmia.network.internal.ports.GatewayRules;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Checks the programs and kernel features that networks need. Kernel checks run in a temporary namespace. */
public final class MachineRequirements {

    private static final Map<String, String> PACKAGES = new TreeMap<>(Map.of(
            "ip", "iproute2", "bridge", "iproute2", "nft", "nftables", "nsenter", "util-linux", "unshare",
            "util-linux"));

    private MachineRequirements() {}

    /** Why this machine cannot have networks. */
    public static Optional<Finding> networks(Machine machine, String user) throws InterruptedException {
        if (!user.equals("root")) {
            return lack("networks", "the node does not run as root", "sudo osmia node");
        }
        for (Map.Entry<String, String> program : PACKAGES.entrySet()) {
            if (!machine.has(program.getKey())) {
                return lack("networks", "cannot find the program " + program.getKey(),
                        "apt install " + program.getValue());
            }
        }
        try {
            machine.run("unshare", "--net", "sh", "-c",
                    "ip link add vx0 type vxlan id 1 dstport 4788 && nft list tables");
            return Optional.empty();
        } catch (IOException e) {
            return lack("networks", "the kernel refuses: " + e.getMessage(), "modprobe -a vxlan veth bridge nf_tables");
        }
    }

    /** Why a machine with networks cannot encrypt them. */
    public static Optional<Finding> encryption(Machine machine) throws InterruptedException {
        if (!machine.has("wg")) {
            return lack("encryption", "cannot find the program wg",
                    "apt install --no-install-recommends wireguard-tools");
        }
        if (!machine.succeeds("unshare", "--net", "ip", "link", "add", "wg0", "type", "wireguard")
                && !machine.has("wireguard-go")) {
            return lack("encryption", "the kernel has no WireGuard",
                    "apt install --no-install-recommends wireguard-go");
        }
        return Tunnel.kernelHasIpv6()
                ? Optional.empty()
                : lack("encryption", "the kernel was started with ipv6.disable=1, and the tunnel uses IPv6 inside",
                        "boot with ipv6.disable_ipv6=1 instead");
    }

    /** Why tasks of a machine with networks cannot resolve names while its node is stopped. */
    public static Optional<Finding> spareNameServers(Machine machine) throws InterruptedException {
        try {
            machine.run(GatewayRules.spares(List.of()).replacement(), List.of("unshare", "--net", "nft", "-f", "-"));
            return Optional.empty();
        } catch (IOException e) {
            return lack("names", "names do not resolve while the node restarts: " + e.getMessage(),
                    "modprobe nft_socket");
        }
    }

    private static Optional<Finding> lack(String subject, String text, String remedy) {
        return Optional.of(new Finding(subject, text, remedy));
    }
}
