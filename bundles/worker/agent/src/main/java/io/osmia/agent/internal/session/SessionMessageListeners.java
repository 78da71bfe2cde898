package io.osmia.agent.internal.session;

import io.osmia.roles.SessionNews;
import io.osmia.wire.swarmkit.SessionMessage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Passes on every session message, in order. A listener that is added later receives the latest one. */
final class SessionMessageListeners {

    private final Subscribers<SessionNews> listeners;
    // Only accessed in tasks of the listeners' executor.
    private @Nullable SessionMessage last;

    /**
     * @param oneByOne runs tasks one after the other
     */
    SessionMessageListeners(Executor oneByOne) {
        this.listeners = new Subscribers<>("a session message", oneByOne);
    }

    void add(SessionNews listener) {
        listeners.later(() -> {
            listeners.add(listener);
            SessionMessage known = last;
            if (known != null) {
                listeners.tell(listener, it -> it.heard(known));
            }
        });
    }

    void remove(SessionNews listener) {
        // The removal is queued, so that it runs after an addition that is still in progress.
        listeners.later(() -> listeners.remove(listener));
    }

    void heard(SessionMessage message) {
        listeners.later(() -> {
            last = message;
            listeners.tell(it -> it.heard(message));
        });
    }
}
