package io.osmia.shell.internal.gogo;

import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.osmia.client.connect.Connector;
import io.osmia.client.connect.ManagerAddress;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The one connection of a session to the node around it, opened at the first call. Its calls meet the same rules as everybody's on
 * the control socket. Thread-safe: the commands of a pipe run side by side.
 */
final class OwnConnection implements Connector, AutoCloseable {

    private final Supplier<ManagedChannel> node;
    private @Nullable ManagedChannel open; // guarded by this

    OwnConnection(Supplier<ManagedChannel> node) {
        this.node = node;
    }

    @Override
    public synchronized Channel connect(ManagerAddress place) {
        ManagedChannel channel = open;
        if (channel == null) {
            channel = node.get();
            open = channel;
        }
        return channel;
    }

    @Override
    public synchronized void close() {
        if (open != null) {
            open.shutdownNow();
        }
    }
}
