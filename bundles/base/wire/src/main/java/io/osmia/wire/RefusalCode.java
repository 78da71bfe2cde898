package io.osmia.wire;

import io.grpc.Status;

/** The refusals on which a program acts. The names are part of the protocol; see {@link RefusalReason}. */
public enum RefusalCode {
    STALE_VERSION,
    NAME_TAKEN,
    INVALID_NAME,
    /** Object: the name of the service that has the port. */
    PORT_IN_USE,
    /** Object: the id of the task. */
    NETWORK_HAS_TASK,
    /** Object: the id of the network. */
    INGRESS_EXISTS,
    NOT_ATTACHABLE,
    /** Object: the name of the admission policy. */
    POLICY_REFUSES,
    /** Object: the name of the team. */
    OVER_QUOTA,
    /** A constraint compares with a sign that its language lacks. */
    COMPARISON_SIGN,
    /** A limit or reservation is below the minimum, most often because its unit was left out. */
    TOO_LITTLE_MEMORY,
    /** Object: the name of the secret driver. */
    NO_DRIVER,
    NO_PLUGIN,
    NO_TERMINAL,
    /** The manager is not in the raft group. */
    NO_MEMBER,
    LAST_MANAGER,
    NODE_NOT_DOWN,
    /** A node or its engine cannot serve the request; other nodes may. */
    NODE_FAILED,
    /** The caller's node or certificate is no longer part of the cluster. Object: its id. */
    CALLER_REMOVED,
    WRONG_ROLE,
    NODE_UNKNOWN,
    /** Another machine has the session of the caller's node. */
    NODE_IN_USE,
    NO_SESSION,
    FOREIGN_TASK,
    LEADER_CHANGED,
    /** The leader has changed, and the next one may still commit the change. */
    OUTCOME_UNKNOWN,
    STORE_STOPPED,
    /** Another failure of the managers' group; the manager itself is reachable. */
    MANAGERS_FAILED,
    SECOND_REDIRECT,
    LOGS_INCOMPLETE,
    UNKNOWN_METHOD,
    ANSWER_TOO_LARGE,
    /** A node runs without an optional bundle. Object: the name of the bundle. */
    BUNDLE_MISSING,
    /** Any other refusal. It is never sent. */
    OTHER;

    public RefusalReason about(String object) {
        return new RefusalReason(this, object);
    }

    /** See {@link RefusalReason#on}. */
    public Status on(Status status) {
        return about("").on(status);
    }

    /** Whether a call has failed with this code. */
    public boolean is(Throwable failure) {
        return RefusalReason.of(failure).code() == this;
    }
}
