package io.osmia.roles;

import java.io.Serial;

/** A change of the raft group was refused or failed. The message is meant for the user. */
public final class MembershipException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    /** The kind of failure; callers map it to their status code. */
    public enum Reason {
        /** This manager is not the leader (rule 8.4.1). */
        NOT_LEADER,
        /** Too few reachable managers would remain (rule 8.4.6). */
        QUORUM,
        /** There is no such member. */
        UNKNOWN_MEMBER,
        /** The new member could not be reached or did not catch up with the log. */
        UNREACHABLE,
        /** Not committed in time; the change may still take effect. */
        TIMEOUT
    }

    private final Reason reason;

    public MembershipException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
