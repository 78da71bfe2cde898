package io.osmia.client.connect;

import io.grpc.Channel;

/** The connections of one process of the command line. */
public final class Connections implements Connector, AutoCloseable {

    private final Dialer dialer = new Dialer();

    @Override
    public Channel connect(ManagerAddress place) {
        return switch (place) {
            case ManagerAddress.Socket socket -> new SocketConnector(dialer).connect(socket);
            case ManagerAddress.Remote remote -> new RemoteConnector(dialer).connect(remote);
        };
    }

    /** Closes all channels. A process that ends at once need not. */
    @Override
    public void close() {
        dialer.close();
    }
}
