package io.osmia.agent;

import io.grpc.Channel;
import io.osmia.roles.ManagerLink;
import io.osmia.transport.StandingCall;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Keeps a call to the leader open while this node has a session, until this is closed. */
public final class SessionCall implements ManagerLink, AutoCloseable {

    private final Function<Channel, StandingCall> begin;
    // the following are guarded by this
    private @Nullable StandingCall call;
    private boolean closed;

    /** @param begin begins the call on the connection of the session */
    public SessionCall(Function<Channel, StandingCall> begin) {
        this.begin = begin;
    }

    @Override
    public synchronized void up(Channel manager) {
        end();
        if (!closed) {
            call = begin.apply(manager);
        }
    }

    @Override
    public synchronized void down(Channel manager) {
        end();
    }

    /** Ends the call without waiting for it. */
    @Override
    public synchronized void close() {
        closed = true;
        end();
    }

    private synchronized void end() {
        if (call != null) {
            call.close();
            call = null;
        }
    }
}
