package io.osmia.network.internal.overlay;

import io.osmia.model.Subnet;
import io.osmia.network.internal.facts.KnownNetwork;
import io.osmia.network.internal.kernel.Interfaces;
import io.osmia.network.internal.kernel.KernelNames;
import io.osmia.network.internal.kernel.Machine;
import io.osmia.network.internal.kernel.SwitchPort;
import io.osmia.wire.osmia.NetworkPeer;
import io.osmia.wire.osmia.OverlayNetwork;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Creates and repairs the switch of each network: a bridge in its own namespace, where no packet filter of the machine
 * reaches it, with a VXLAN to the other nodes. Address learning is off and all table entries are static, so no task can
 * take over the address of another one. Not thread-safe.
 */
public final class OverlaySwitches {

    public static final int PORT = 4789;
    public static final String PORT_TAKEN = "another program uses UDP port " + PORT;
    public static final String FREE_THE_PORT = "stop it; 'ss -ulpn' and 'ip -d link show type vxlan' show which one";

    /** VXLAN port of encrypted networks. It is open only in the gateway, and reachable only through the tunnel. */
    private static final int ENCRYPTED_PORT = 4790;

    private static final Pattern FDB_ENTRY = Pattern.compile(
            "02:42:([0-9a-f]{2}):([0-9a-f]{2}):([0-9a-f]{2}):([0-9a-f]{2}) dst ([0-9a-f.:]+) .*self");

    private final Machine machine;
    private final Interfaces interfaces;

    /** By VXLAN id: the destination of each remote address, as the kernel has it. */
    private final Map<Integer, Map<String, String>> known = new HashMap<>();

    /** By VXLAN id: the facts with which the switch was created or verified. */
    private final Map<Integer, Settings> verified = new HashMap<>();

    private record Settings(OverlayNetwork info, NetworkPeer own, OptionalInt linkMtu) {}

    public OverlaySwitches(Machine machine, Interfaces interfaces) {
        this.machine = machine;
        this.interfaces = interfaces;
    }

    /** The interface that leads to the other nodes. */
    static NetworkInterface underlay(NetworkPeer own) throws IOException {
        String source = KnownNetwork.plainSource(own);
        NetworkInterface underlay = Subnet.address(source).isEmpty()
                ? null
                : NetworkInterface.getByInetAddress(InetAddress.ofLiteral(source));
        if (underlay == null) {
            throw new IOException("the other nodes know this machine as " + own.getMachine()
                    + ", which is not one of its IPv4 addresses; start the node with one of them in"
                    + " --advertise-remote-api, or behind NAT run 'osmia cluster update --wireguard'");
        }
        return underlay;
    }

    /** Creates the switch unless it exists, and updates its tables. */
    public void keep(KnownNetwork network) throws IOException, InterruptedException {
        OverlayNetwork info = network.info().orElseThrow();
        NetworkPeer own = network.own().orElseThrow();
        int vni = info.getVni();
        Settings settings = new Settings(info, own, network.linkMtu());
        if (!known.containsKey(vni) || !settings.equals(verified.get(vni))) {
            Subnet subnet = Subnet.parse(info.getSubnet()).orElseThrow();
            if (subnet.reserved().isPresent()) {
                throw new IOException("its subnet " + subnet + " overlaps the reserved range " + subnet.reserved().get()
                        + "; create the network again with another subnet");
            }
            known.remove(vni);
            if (!info.getEncrypted()) {
                underlay(own); // plain VXLAN does not pass NAT
            }
            int mtu = NetworkMtu.of(network);
            keepBridge(vni, mtu);
            keepVxlan(info, network.local(), mtu);
            keepGatewayPort(vni, own.getAddress(), subnet.bits(), mtu);
            known.put(vni, destinations(vni));
            verified.put(vni, settings);
        }
        remotes(vni, network.remotes());
    }

    /** Makes the next {@link #keep} read the kernel's tables again. */
    public void audit() {
        known.clear();
    }

    private Machine inSwitch(int vni) {
        return machine.in(KernelNames.network(vni));
    }

    // Creates the bridge unless it is up. Bridge, VXLAN and gateway port are repaired separately, so that the
    // interfaces of tasks stay. Each is set up as its last step, so a device that is up is complete.

    private void keepBridge(int vni, int mtu) throws IOException, InterruptedException {
        if (inSwitch(vni).shows("ip", "link", "show", "dev", "br0", "up").isBlank()) {
            remove(vni);
            machine.run("ip", "netns", "add", KernelNames.network(vni));
            inSwitch(vni).batch("ip",
                    "link add br0 mtu %d type bridge mcast_snooping 0%nlink set br0 up%n".formatted(mtu));
        }
    }

    private void keepVxlan(OverlayNetwork info, String local, int mtu) throws IOException, InterruptedException {
        int vni = info.getVni();
        Machine inside = inSwitch(vni);
        String present = inside.shows("ip", "-d", "link", "show", "dev", "vx0", "up");
        // The VXLAN gets a new MTU last, so an interrupted change is repeated.
        boolean resized = !present.contains(" mtu " + mtu + " ");
        if (resized) {
            NetworkMtu.setPorts(machine, vni, mtu);
        }
        if (present.contains(" local " + local + " ")
                && present.contains("link-netns " + Gateway.NAMESPACE) == info.getEncrypted()) {
            if (resized) {
                inside.run("ip", "link", "set", "vx0", "mtu", Integer.toString(mtu));
            }
            return;
        }
        // The socket of a VXLAN stays in the namespace in which it was made.
        Machine home = info.getEncrypted() ? machine.in(Gateway.NAMESPACE) : machine;
        inside.succeeds("ip", "link", "del", "vx0");
        home.succeeds("ip", "link", "del", "vx" + vni);
        home.batch("ip", """
                link add vx%1$d mtu %2$d type vxlan id %1$d local %3$s dstport %4$d nolearning proxy
                link set vx%1$d netns %5$s name vx0
                """.formatted(vni, mtu, local, info.getEncrypted() ? ENCRYPTED_PORT : PORT, KernelNames.network(vni)));
        inside.batch("ip", "link set vx0 master br0\n");
        inside.batch("bridge", "link set dev vx0 learning off flood off mcast_flood off neigh_suppress on\n");
        try {
            inside.batch("ip", "link set vx0 up\n");
        } catch (IOException e) {
            throw String.valueOf(e.getMessage()).contains("Address already in use")
                    ? new IOException(PORT_TAKEN + "; " + FREE_THE_PORT, e)
                    : e;
        }
    }

    /** Whether a switch has a VXLAN on {@link #PORT}, and none of them is up. */
    public static boolean waitsForPort(Machine machine) throws IOException, InterruptedException {
        boolean waits = false;
        for (String vni : KernelNames.namespaces(KernelNames.NETWORK)) {
            String vxlan = machine.in(KernelNames.NETWORK + vni).shows("ip", "-d", "link", "show", "dev", "vx0");
            if (vxlan.contains(" dstport " + PORT + " ")) {
                if (vxlan.contains(",UP")) {
                    return false;
                }
                waits = true;
            }
        }
        return waits;
    }

    /**
     * Connects the gateway to the switch. Replacing the former port also removes the interface and route that earlier
     * versions gave the machine.
     */
    private void keepGatewayPort(int vni, String address, int bits, int mtu) throws IOException, InterruptedException {
        String name = KernelNames.gatewayInterface(vni);
        if (!machine.in(Gateway.NAMESPACE).shows("ip", "addr", "show", "dev", name, "up")
                .contains(" " + address + "/")) {
            interfaces.add(new SwitchPort(vni, "hp0", Gateway.NAMESPACE, name, address, bits, mtu));
        }
    }

    /** Reads the VXLAN destination of each remote address from the kernel. */
    private Map<String, String> destinations(int vni) throws IOException, InterruptedException {
        Map<String, String> destinations = new TreeMap<>();
        String table = inSwitch(vni).run("bridge", "fdb", "show", "dev", "vx0");
        Set<String> neighbours = inSwitch(vni).run("ip", "neigh", "show", "dev", "vx0").lines()
                .map(line -> line.split(" ", 2)[0])
                .collect(Collectors.toSet());
        for (MatchResult destination : FDB_ENTRY.matcher(table).results().toList()) {
            long address = 0;
            for (int part = 1; part <= 4; part++) {
                address = address << 8 | Integer.parseInt(destination.group(part), 16);
            }
            destinations.put(Subnet.text(address), destination.group(5));
        }
        destinations.keySet().retainAll(neighbours); // the neighbour entry is written last; without it the address is incomplete
        return destinations;
    }

    private void remotes(int vni, Map<String, String> wanted) throws IOException, InterruptedException {
        Map<String, String> present = known.getOrDefault(vni, Map.of());
        StringBuilder destinations = new StringBuilder();
        StringBuilder neighbours = new StringBuilder();
        wanted.forEach((address, to) -> {
            if (!to.equals(present.get(address))) {
                String mac = KernelNames.mac(address);
                destinations.append("fdb replace %s dev vx0 dst %s self permanent%n".formatted(mac, to));
                destinations.append("fdb replace %s dev vx0 master static%n".formatted(mac));
                neighbours.append("neigh replace %s lladdr %s dev vx0 nud permanent%n".formatted(address, mac));
            }
        });
        StringBuilder oldDestinations = new StringBuilder();
        StringBuilder oldNeighbours = new StringBuilder();
        present.forEach((address, to) -> {
            if (!wanted.containsKey(address)) {
                String mac = KernelNames.mac(address);
                oldDestinations.append("fdb del %s dev vx0 dst %s self%n".formatted(mac, to));
                oldDestinations.append("fdb del %s dev vx0 master%n".formatted(mac));
                oldNeighbours.append("neigh del %s dev vx0%n".formatted(address));
            }
        });
        known.remove(vni); // the kernel's tables are unknown until all commands have succeeded
        inSwitch(vni).batch("bridge", destinations);
        inSwitch(vni).batch("ip", neighbours);
        forced("bridge", vni, oldDestinations);
        forced("ip", vni, oldNeighbours);
        known.put(vni, new TreeMap<>(wanted));
    }

    /** Runs delete commands and ignores their failures, since an entry may be gone already. */
    private void forced(String program, int vni, StringBuilder lines) throws InterruptedException {
        if (!lines.isEmpty()) {
            try {
                inSwitch(vni).run(lines.toString(), List.of(program, "-force", "-batch", "-"));
            } catch (IOException e) {
                // The program fails if any entry was missing.
            }
        }
    }

    /** Keeps a network that has become an encrypted one from sending in clear while the node has no tunnel. */
    public void removePlainVxlan(int vni) throws InterruptedException {
        if (inSwitch(vni).shows("ip", "-d", "link", "show", "dev", "vx0").contains(" dstport " + PORT + " ")) {
            known.remove(vni);
            inSwitch(vni).succeeds("ip", "link", "del", "vx0");
        }
    }

    /** Removes the switch, with the interfaces of tasks that are in it. */
    public void remove(int vni) throws InterruptedException {
        known.remove(vni);
        // The kernel removes a namespace later; until then the number of the VXLAN and the gateway's interface would be taken.
        inSwitch(vni).succeeds("ip", "link", "del", "vx0");
        inSwitch(vni).succeeds("ip", "link", "del", "hp0");
        machine.succeeds("ip", "netns", "del", KernelNames.network(vni));
    }
}
