package io.osmia.network.internal.relay;

import java.io.IOException;
import java.nio.channels.SelectionKey;

/** The traffic between one visitor and one published port. */
sealed interface Session permits TcpSession, UdpSession {

    /** Passes on what the key is ready for, and returns whether the session goes on. */
    boolean advance(SelectionKey key) throws IOException;

    /** Whether the session may be closed once it has been silent for some minutes. */
    boolean expires();

    void close();
}
