package io.osmia.roles;

import io.grpc.Channel;

/**
 * Is told about the connection of this node's session with a manager, so that it can use this connection for calls to
 * the leader instead of opening another one. Register an implementation as a service; the agent calls it.
 */
public interface ManagerLink {

    /** A session has begun. Calls on this connection are answered by the leader or forwarded to it. Must not block. */
    void up(Channel manager);

    /** The session and its connection have ended. Must not block. */
    void down(Channel manager);
}
