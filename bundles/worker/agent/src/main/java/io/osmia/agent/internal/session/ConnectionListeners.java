package io.osmia.agent.internal.session;

import io.grpc.Channel;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.osmia.roles.ManagerLink;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Tells listeners of the session's connection, in order. A listener that is added later is told of the current one. */
final class ConnectionListeners {

    private final Subscribers<ManagerLink> listeners;
    private final ClientInterceptor[] interceptors;
    // Only accessed in tasks of the listeners' executor.
    private @Nullable Link present;

    /** The channel of a session, and the intercepted channel that listeners get. */
    private record Link(Channel manager, Channel shown) {}

    /**
     * @param oneByOne runs tasks one after the other
     * @param interceptors of the calls that listeners make
     */
    ConnectionListeners(Executor oneByOne, ClientInterceptor... interceptors) {
        this.listeners = new Subscribers<>("the connection to a manager", oneByOne);
        this.interceptors = interceptors.clone();
    }

    void add(ManagerLink listener) {
        listeners.later(() -> {
            listeners.add(listener);
            Link known = present;
            if (known != null) {
                listeners.tell(listener, it -> it.up(known.shown()));
            }
        });
    }

    void remove(ManagerLink listener) {
        // The removal is queued, so that it runs after an addition that is still in progress.
        listeners.later(() -> {
            Link known = present;
            if (listeners.remove(listener) && known != null) {
                listeners.tell(listener, it -> it.down(known.shown()));
            }
        });
    }

    void up(Channel manager) {
        listeners.later(() -> {
            Link link = new Link(manager, ClientInterceptors.intercept(manager, interceptors));
            present = link;
            listeners.tell(it -> it.up(link.shown()));
        });
    }

    /** A connection that was never up is not reported. */
    void down(Channel manager) {
        listeners.later(() -> {
            Link link = present;
            if (link != null && link.manager().equals(manager)) {
                present = null;
                listeners.tell(it -> it.down(link.shown()));
            }
        });
    }
}
