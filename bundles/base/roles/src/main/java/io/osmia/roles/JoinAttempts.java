package io.osmia.roles;

import java.util.Optional;

/** The requests to join the raft group that this leader has not fulfilled. Thread-safe. */
public interface JoinAttempts {

    /** The node's last request, unless it has succeeded. */
    Optional<Attempt> lastOf(String nodeId);

    /** @param failure the reason of the last refusal; empty while the first request is under way */
    record Attempt(Membership.Member newcomer, String failure) {}
}
