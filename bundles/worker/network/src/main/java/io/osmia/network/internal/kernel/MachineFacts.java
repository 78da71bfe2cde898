package io.osmia.network.internal.kernel;

import io.osmia.model.Subnet;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The interfaces, addresses and routes of the machine itself. */
public final class MachineFacts {

    public static final Path NET = Path.of("/proc/self/net");

    /** The default bridges of Docker and Podman. */
    public static final List<String> ENGINE_BRIDGES = List.of("docker0", "podman0", "cni-podman0");

    /** Lists the real name servers when the machine uses the stub of systemd-resolved. */
    private static final Path RESOLVED = Path.of("/run/systemd/resolve/resolv.conf");

    /** Shortest prefix that is reported. Wider routes act as a default route, as those of VPN clients do. */
    private static final int WIDEST = 8;

    /** Limit of reported routes, to keep the node's description small; the widest routes are kept. */
    private static final int MOST_ROUTES = 64;

    /** Flag of an IPv6 address that cannot be bound, because it may be a duplicate. */
    private static final int TENTATIVE = 0x40;

    private MachineFacts() {}

    /**
     * Interfaces with an IPv4 address, except loopback and those that Osmia creates. Names that are not valid in an
     * nftables rule are left out.
     */
    public static List<String> interfaces() throws IOException {
        return NetworkInterface.networkInterfaces()
                .filter(one -> one.inetAddresses().anyMatch(Inet4Address.class::isInstance))
                .map(NetworkInterface::getName)
                .filter(name -> name.matches("[\\w.@+-]+") && !name.matches("lo|" + KernelNames.INTERFACE + "\\d+"))
                .sorted()
                .toList();
    }

    /** By the machine's address on each of the {@link #ENGINE_BRIDGES}, the subnet of its containers. */
    public static SortedMap<String, Subnet> engineBridges() throws IOException {
        SortedMap<String, Subnet> subnets = new TreeMap<>();
        NetworkInterface.networkInterfaces().filter(one -> ENGINE_BRIDGES.contains(one.getName()))
                .flatMap(bridge -> bridge.getInterfaceAddresses().stream()).forEach(address -> {
                    String own = address.getAddress().getHostAddress();
                    Subnet.around(own + "/" + address.getNetworkPrefixLength())
                            .ifPresent(subnet -> subnets.put(own, subnet));
                });
        return subnets;
    }

    public static Set<String> addresses() throws IOException {
        return NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .map(InetAddress::getHostAddress)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The IPv6 addresses on which visitors can arrive. */
    public static List<String> ipv6Addresses() throws IOException {
        Path table = NET.resolve("if_inet6");
        List<String> addresses = new ArrayList<>();
        for (String line : Files.exists(table) ? Files.readAllLines(table, StandardCharsets.ISO_8859_1)
                : List.<String>of()) {
            String[] columns = line.split(" +", -1);
            InetAddress address = InetAddress.getByAddress(HexFormat.of().parseHex(columns[0]));
            if (!address.isLinkLocalAddress() && (HexFormat.fromHexDigits(columns[4]) & TENTATIVE) == 0) {
                addresses.add(address.getHostAddress());
            }
        }
        return addresses;
    }

    /** The value of the node's label with its routes and name servers. */
    public static String routes() {
        List<String> table;
        try {
            table = Files.readAllLines(NET.resolve("route"), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            table = List.of();
        }
        return routes(table, Stream.of(ResolvConf.MACHINE, RESOLVED)
                .flatMap(file -> ResolvConf.read(file).servers().stream())
                .toList());
    }

    /** @param table the lines of {@code /proc/net/route} */
    public static String routes(List<String> table, List<String> nameServers) {
        List<Subnet> all = new ArrayList<>();
        nameServers.forEach(server -> Subnet.parse(server + "/32").ifPresent(all::add));
        for (String line : table.stream().skip(1).toList()) {
            String[] columns = line.split("\\s+", -1);
            if (columns.length > 7 && !columns[0].matches(KernelNames.INTERFACE + "\\d+")) {
                int bits = Integer.bitCount(Integer.parseUnsignedInt(columns[7], 16));
                Subnet.parse(address(columns[1]) + "/" + bits).ifPresent(all::add);
            }
        }
        all.removeIf(subnet -> subnet.bits() < WIDEST || subnet.reserved().isPresent());
        all.sort(Comparator.comparingInt(Subnet::bits).thenComparingLong(Subnet::base));
        List<Subnet> reported = new ArrayList<>();
        for (Subnet subnet : all) {
            if (reported.size() < MOST_ROUTES && reported.stream().noneMatch(wider -> wider.contains(subnet))) {
                reported.add(subnet);
            }
        }
        return reported.stream().map(Subnet::toString).collect(Collectors.joining(","));
    }

    /** Parses an address of {@code /proc/net}: hexadecimal, in the processor's byte order. */
    static String address(String hex) {
        return Subnet.text(Integer.toUnsignedLong(Integer.reverseBytes(Integer.parseUnsignedInt(hex, 16))));
    }
}
