package io.osmia.client.connect;

import io.grpc.Channel;

/** Opens channels that share one event loop thread, and closes them together. Thread-safe. */
public final class Connections implements Connector, AutoCloseable {

    private final Dialer dialer = new Dialer();

    @Override
    public Channel connect(ManagerAddress place) {
        return switch (place) {
            case ManagerAddress.Socket socket -> new SocketConnector(dialer).connect(socket);
            case ManagerAddress.Remote remote -> new RemoteConnector(dialer).connect(remote);
        };
    }

    /** Closes all channels and ends the thread. */
    @Override
    public void close() {
        dialer.close();
    }
}
