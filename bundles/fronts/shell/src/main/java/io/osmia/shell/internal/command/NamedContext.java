package io.osmia.shell.internal.command;

import io.osmia.client.connect.ManagerAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A cluster that the user has saved under a name.
 *
 * @param hosts as for {@code --host}, in the order in which they are tried
 * @param certificates empty for SSH
 * @param clusterId for SSH, the cluster that has answered first; empty before. A listed machine may join another one later
 * @param initializing {@code node add} has begun to initialize the cluster on the first host, and has not finished
 */
public record NamedContext(String name, List<String> hosts, String certificates, String clusterId,
        boolean initializing) {

    public NamedContext {
        hosts = List.copyOf(hosts);

    }

    public static boolean isSsh(String host) {
        return host.startsWith("ssh://");
    }

    public static List<String> hostsOf(ManagerAddress.Remote address) {
        return Stream.of(address.address().split(",")).map(String::strip).toList();
    }

    /** With SSH the context identifies the cluster, so its name takes the place of the certificates. */
    public ManagerAddress.Remote address() {
        return new ManagerAddress.Remote(String.join(",", hosts),
                Path.of(certificates.isEmpty() ? name : certificates));
    }

    /** The context from which an address for SSH is. */
    public static Optional<String> nameIn(ManagerAddress.Remote address) {
        return Optional.of(address.certificates().toString()).filter(name -> !name.isEmpty());
    }

    public NamedContext withHost(String last) {
        return new NamedContext(name, Stream.concat(hosts.stream(), Stream.of(last)).distinct().toList(), certificates,
                clusterId, initializing);
    }

    /** The next command begins with the host that has answered. */
    public NamedContext answeredBy(String host, String cluster) {
        return new NamedContext(name, Stream.concat(Stream.of(host), hosts.stream()).distinct().toList(), certificates,
                cluster, initializing);
    }

    /** @throws Failure if the machine's cluster is not this one */
    public void requireCluster(Object machine, String found) {
        if (!clusterId.isEmpty() && !clusterId.equals(found)) {
            throw Failure.refused(machine + " belongs to another cluster than " + name
                    + " now; correct the context's hosts with 'osmia context set NAME HOST...'");
        }
    }
}
