package io.osmia.http;

import io.grpc.Channel;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One request and its answer. Valid until {@link HttpFront#handle} returns; one thread at a time may write the answer.
 * The answer to {@code HEAD} is written like that to {@code GET}, and the listener leaves out the body.
 */
public interface HttpExchange {

    /** Limit of {@link #readBody} in bytes. */
    int LARGEST_BODY = 4 << 20;

    String method();

    /** The decoded path, without the query. */
    String path();

    /** The decoded query; {@code +} is a space. */
    Map<String, List<String>> query();

    /** The values of a request header; the case of the name does not matter. */
    List<String> headers(String name);

    /** The first of these values. */
    default Optional<String> header(String name) {
        return headers(name).stream().findFirst();
    }

    /** The request body as it arrives, of any length. The client is slowed down while it is not read. */
    InputStream body();

    /**
     * The whole request body; empty if there is none. Reserves the memory to parse it as JSON.
     *
     * @throws HttpException 413 if it is longer than {@link #LARGEST_BODY} or has too many values; 503 if other calls use the memory
     */
    byte[] readBody() throws IOException;

    /**
     * A channel to the cluster's API, whose calls are authorized and audited as those of this request's caller. Calls
     * that are still open when the front returns are cancelled. Empty if this node is not a manager.
     */
    Optional<Channel> api();

    /** Sets a header of the answer, also of a refusal by {@link HttpException}. Call this before the answer begins. */
    void setHeader(String name, String value);

    /** Sends an answer without a body. */
    void respond(int status) throws IOException;

    /** Sends a whole answer. */
    void respond(int status, String contentType, byte[] body) throws IOException;

    /**
     * Sends status and headers at once, and returns the buffered stream of the body. Writes block while the client does
     * not read. The body ends when the front returns; closing the stream only flushes it.
     */
    OutputStream stream(int status, String contentType) throws IOException;

    /**
     * Both directions of a connection after the status 101.
     *
     * @param input ends when the client has ended its output; another thread may read it
     * @param output unbuffered
     */
    record Upgraded(InputStream input, OutputStream output) {}

    /** Accepts the header {@code Upgrade} of the request. The connection is closed when the front returns. */
    Upgraded upgrade(String contentType) throws IOException;

    /** Whether the request comes from the socket inside a task, which has only the routes of swarm mode. */
    boolean isFromTask();
}
