package io.osmia.shell.internal.command;

import io.osmia.client.connect.ManagerAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A cluster that the user has saved under a name.
 *
 * @param hosts as for {@code --host}, in the order in which they are tried
 * @param certificates empty for SSH
 * @param initializing {@code node add} has begun to initialize the cluster on the first host, and has not finished
 */
public record NamedContext(String name, List<String> hosts, String certificates, boolean initializing) {

    public NamedContext {
        hosts = List.copyOf(hosts);

    }

    public static boolean isSsh(String host) {
        return host.startsWith("ssh://");
    }

    public static List<String> hostsOf(ManagerAddress.Remote address) {
        return Stream.of(address.address().split(",")).map(String::strip).toList();
    }

    public ManagerAddress.Remote address() {
        return new ManagerAddress.Remote(String.join(",", hosts), Path.of(certificates));
    }
}
