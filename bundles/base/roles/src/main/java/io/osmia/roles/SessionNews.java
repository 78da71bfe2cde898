package io.osmia.roles;

import io.osmia.wire.swarmkit.SessionMessage;

/** Receives the dispatcher's messages to this node. Register an implementation as a service; the agent calls it. */
public interface SessionNews {

    /** One session message with the complete state (rule 6.4.6). Called in order; must not block. */
    void heard(SessionMessage message);
}
