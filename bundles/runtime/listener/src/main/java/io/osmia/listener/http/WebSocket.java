package io.osmia.listener.http;

import java.io.IOException;
import java.util.Optional;

/** A WebSocket with text messages. It ends when the front returns. One thread may receive, and any thread may send. */
public interface WebSocket {

    /**
     * The next message, of at most {@link HttpExchange#LARGEST_BODY} bytes; empty when the socket is closed. The memory to parse it as
     * JSON is reserved until the next call. Without room for that, the socket is closed with the code 1009 or 1013.
     */
    Optional<String> receive() throws IOException;

    /** Sends the parts as one message, without a copy of the whole. Blocks while the client does not read. */
    void send(String... parts) throws IOException;

    /** @param reason at most 123 bytes */
    void close(int code, String reason) throws IOException;
}
