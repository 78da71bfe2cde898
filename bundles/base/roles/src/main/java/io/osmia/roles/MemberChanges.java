package io.osmia.roles;

import io.osmia.roles.Membership.Member;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Changes the raft group, one change after the other. Only the leader can do that; on other managers each call fails
 * with {@link MembershipException.Reason#NOT_LEADER}. Every call waits until the change is committed, at most some
 * seconds.
 */
public interface MemberChanges {

    /**
     * Adds a member, or changes the addresses of an existing one; does nothing when they are the same (rule 8.4.4).
     *
     * @throws MembershipException with the text of rule 8.4
     */
    void add(Member newcomer);

    /**
     * Removes a member (rules 8.4.5 and 8.4.6). A leader that is to remove itself first transfers leadership and fails
     * with NOT_LEADER: repeat the call at the new leader.
     *
     * @throws MembershipException with the text of rule 8.4
     */
    void remove(long raftId);

    /**
     * The quorum before and after the removal of a member, if too few managers would remain; otherwise empty (rule
     * 8.4.6).
     */
    Optional<QuorumLoss> objection(long raftId);

    /**
     * Transfers leadership to the given member, or else to the most up-to-date one.
     *
     * @throws MembershipException when there is no such member, or it did not become leader in time
     */
    void transferLeadership(OptionalLong raftId);

    /**
     * The numbers for the error message.
     *
     * @param members number of managers now
     * @param reachable how many of them are reachable
     * @param membersAfter number of managers after the removal
     * @param reachableAfter how many of them would be reachable
     */
    record QuorumLoss(int members, int reachable, int membersAfter, int reachableAfter) {

        /** For example {@code [2 of 3 managers reachable now, 1 of 2 after; 2 needed]}. */
        @Override
        public String toString() {
            return "[" + reachable + " of " + members + " managers reachable now, " + reachableAfter + " of "
                    + membersAfter + " after; " + (membersAfter / 2 + 1) + " needed]";
        }
    }
}
