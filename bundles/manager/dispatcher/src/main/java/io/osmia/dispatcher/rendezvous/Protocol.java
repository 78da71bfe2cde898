package io.osmia.dispatcher.rendezvous;

import io.grpc.Status;
import java.util.Optional;

/**
 * The messages of a service that a {@link Rendezvous} has to understand.
 *
 * @param <I> from the client to the node
 * @param <O> from the node to the client
 */
public interface Protocol<I, O> {

    /** Tells the node that the client has half-closed its call. */
    I endOfInput();

    /** The call that the node's first message answers. */
    String callId(O first);

    /** The error with which this message ends the client's call; the message itself is not passed on then. */
    Optional<Status> failure(O message);

    boolean isLast(O message);

    /** Sees each further message of the client whose call began with {@code start}. Must not block. */
    default void onInput(I start, I message) {}

    /** Sees each message of the node for that client. Must not block. */
    default void onOutput(I start, O message) {}

    /** The error for the client when the node's call ends too early. */
    Status lost(String nodeId);

    /** The error for the client when the node opens no call. */
    Status silent(String nodeId);
}
