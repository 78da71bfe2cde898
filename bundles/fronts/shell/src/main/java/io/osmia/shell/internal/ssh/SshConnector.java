package io.osmia.shell.internal.ssh;

import io.grpc.Channel;
import io.osmia.client.connect.Connector;
import io.osmia.client.connect.ManagerAddress;
import io.osmia.shell.internal.command.NamedContext;
import io.osmia.shell.internal.command.NodeConnection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Adds {@code ssh://} to a connector. A command uses one tunnel for each address. Thread-safe. */
public final class SshConnector implements Connector, AutoCloseable {

    private final Connector direct;
    private final Map<String, String> environment;
    private final Map<String, SshTunnel> tunnels = new ConcurrentHashMap<>();

    public SshConnector(Connector direct, Map<String, String> environment) {
        this.direct = direct;
        this.environment = environment;
    }

    @Override
    public Channel connect(ManagerAddress place) {
        if (place instanceof ManagerAddress.Remote remote && NamedContext.isSsh(remote.address())) {
            return tunnels
                    .computeIfAbsent(key(remote), _ -> new SshTunnel(remote, environment))
                    .open(direct);
        }
        return direct.connect(place);
    }

    /** The order of a context's hosts can change during a command. */
    private static String key(ManagerAddress.Remote address) {
        return NamedContext.nameIn(address).orElse(address.address());
    }

    /** The machine that answers the calls of a connected session; empty without SSH. */
    public static Optional<SshTarget> machineOf(NodeConnection session) {
        return session.surroundings().connector() instanceof SshConnector own
                && session.address() instanceof ManagerAddress.Remote remote
                        ? Optional.ofNullable(own.tunnels.get(key(remote))).map(SshTunnel::machine)
                        : Optional.empty();
    }

    @Override
    public void close() {
        for (SshTunnel tunnel : tunnels.values()) {
            tunnel.close();
        }
    }
}
