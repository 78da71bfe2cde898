package io.osmia.dispatcher.internal;

import io.grpc.Status;

/** The sending side of a server stream. Used by the dispatcher's loop only. */
public interface Sink<T> {

    /** Whether a message can be sent at once, without queueing behind earlier ones. */
    boolean ready();

    void send(T message);

    /** Whether the client has cancelled the call. */
    boolean cancelled();

    /** Ends the stream; later calls do nothing. */
    void end(Status status);
}
