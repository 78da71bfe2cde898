package io.osmia.shell.internal.machines;

import io.osmia.model.Subnet;
import io.osmia.text.HostPort;
import java.util.List;
import java.util.stream.Stream;

/**
 * Where new nodes join. The cluster then uses the network of that address.
 *
 * @param address host:port of a manager
 */
record JoinNetwork(String address, boolean wireGuard) {

    private static final int PORT = 4242;

    /** For a cluster of one machine: a private address that all others reach, else a public one. */
    static String between(Machines logins, Machine first, List<Machine> others) {
        List<String> shared = first.addresses().stream().filter(address -> !Subnet.isPublic(address)).toList();
        String sshPort = first.login().port().isEmpty() ? "22" : first.login().port();
        // Subnets prove nothing: some providers route between them, and others give each machine the same one.
        for (Machine other : others) {
            Stream<String> foreign = shared.stream().filter(address -> !other.addresses().contains(address));
            shared = logins.to(other).run("reach", Stream.concat(Stream.of(sshPort), foreign).toArray(String[]::new))
                    .lines()
                    .toList();
        }
        if (!shared.isEmpty()) {
            return new HostPort(shared.getFirst(), PORT).toString();
        }
        String host =
                first.addresses().stream().filter(Subnet::isPublic).findFirst().orElseGet(logins.to(first)::hostName);
        return new HostPort(host, PORT).toString();
    }

    String text() {
        return "Nodes join at " + address + (wireGuard ? ", and use WireGuard" : ", and do not encrypt their networks")
                + ". Firewalls between them must allow TCP "
                + PORT + " and " + (PORT + 1) + ", and UDP " + (wireGuard ? "51820." : "4789.");
    }
}
