package io.osmia.network.internal.kernel;

import io.osmia.model.Subnet;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The addresses and MTUs that a node reports in {@code NetworkLabels.INTERFACES}. */
public final class MachineInterfaces {

    /** Interfaces of Osmia and of container engines. They lead to no other node, and come and go with containers. */
    private static final Pattern LOCAL =
            Pattern.compile(
                    "(" + KernelNames.INTERFACE + "|docker|podman|cni-podman)\\d+|docker_gwbridge|br-[0-9a-f]{12}");

    /** Keeps the node's description small. */
    private static final int MOST = 32;

    record Address(String device, String address, int bits, int mtu) {

        boolean reaches(String router) {
            return Subnet.around(address + "/" + bits).equals(Subnet.around(router + "/" + bits));
        }
    }

    private record Route(String device, String router, long metric) {}

    private MachineInterfaces() {}

    /** Empty when the interfaces cannot be read. */
    public static String label() {
        try {
            List<Address> addresses = new ArrayList<>();
            for (NetworkInterface device : NetworkInterface.networkInterfaces().toList()) {
                for (InterfaceAddress one : device.getInterfaceAddresses()) {
                    if (one.getAddress() instanceof Inet4Address address && !address.isLoopbackAddress()
                            && !address.isLinkLocalAddress() && !LOCAL.matcher(device.getName()).matches()) {
                        addresses.add(new Address(device.getName(), address.getHostAddress(),
                                one.getNetworkPrefixLength(), device.getMTU()));
                    }
                }
            }
            return label(addresses, Files.readAllLines(MachineFacts.NET.resolve("route"), StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            return "";
        }
    }

    /** @param table the lines of {@code /proc/net/route} */
    static String label(List<Address> addresses, List<String> table) {
        Route out = table.stream().map(line -> line.split("\\s+", -1))
                .filter(columns -> columns.length > 7 && columns[7].equals("00000000"))
                .map(columns -> new Route(columns[0], MachineFacts.address(columns[2]), Long.parseLong(columns[6])))
                .min(Comparator.comparingLong(Route::metric)).orElse(new Route("", "", 0));
        return addresses.stream()
                .sorted(Comparator.comparing((Address one) -> !one.device().equals(out.device()))
                        .thenComparing(one -> !one.reaches(out.router())).thenComparing(Address::address))
                .limit(MOST).map(one -> one.address() + ":" + one.mtu()).collect(Collectors.joining(","));
    }
}
