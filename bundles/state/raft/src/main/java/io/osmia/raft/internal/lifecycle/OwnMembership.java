package io.osmia.raft.internal.lifecycle;

import io.osmia.raft.internal.ratis.RatisServer;

/**
 * Detects the removal of this manager from the raft group. A joining manager is not a member at first, which must not
 * count as a removal. Used by the lifecycle thread.
 */
final class OwnMembership {

    private final RatisInstances instances;
    private boolean wasMember;

    OwnMembership(RatisInstances instances) {
        this.instances = instances;
    }

    /** Records the membership after a start of Ratis. */
    void opened() {
        wasMember |= isMember();
    }

    /**
     * Records a committed configuration of the group.
     *
     * @param member whether this manager is in it. If not, the newest configuration counts: this one may be from the
     *     past, since a start applies the log once more
     * @return whether this manager was a member, and no longer is
     */
    boolean endedWith(boolean member) {
        boolean isMember = member || isMember();
        wasMember |= isMember;
        return wasMember && !isMember;
    }

    private boolean isMember() {
        RatisServer now = instances.current();
        return now != null
                && instances.members().stream().anyMatch(peer -> peer.getId().equals(now.members().self()));
    }
}
