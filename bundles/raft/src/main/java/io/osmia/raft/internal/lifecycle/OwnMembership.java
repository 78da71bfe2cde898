package io.osmia.raft.internal.lifecycle;

import io.osmia.raft.internal.ratis.RatisServer;

/**
 * Whether this manager is a member of the raft group. One that joins is not a member at first, which must not be taken for a
 * removal. Used on the keeper's thread, and before that starts.
 */
final class OwnMembership {

    private final RatisInstances openings;
    private boolean wasMember;

    OwnMembership(RatisInstances openings) {
        this.openings = openings;
    }

    /** To be called when Ratis was opened. */
    void opened() {
        wasMember |= isMember();
    }

    /**
     * To be called when a configuration of the group was committed.
     *
     * @param member whether this manager is in it. If not, the newest configuration counts: this one may be from the past,
     *     since a start applies the log once more
     * @return whether this manager was a member, and no longer is
     */
    boolean endedWith(boolean member) {
        boolean isMember = member || isMember();
        wasMember |= isMember;
        return wasMember && !isMember;
    }

    private boolean isMember() {
        RatisServer now = openings.current();
        return now != null
                && openings.members().stream().anyMatch(peer -> peer.getId().equals(now.members().self()));
    }
}
