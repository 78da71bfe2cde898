package io.osmia.listener.http;

import java.io.IOException;
import java.util.Optional;

/** A WebSocket with text messages. It ends when the front returns. One thread may receive, and any thread may send. */
public interface WebSocket {

    /** The next message, of at most {@link HttpExchange#LARGEST_BODY} bytes; empty when the client has closed the socket. */
    Optional<String> receive() throws IOException;

    /** Blocks while the client does not read. */
    void send(String message) throws IOException;

    /** @param reason at most 123 bytes */
    void close(int code, String reason) throws IOException;
}
