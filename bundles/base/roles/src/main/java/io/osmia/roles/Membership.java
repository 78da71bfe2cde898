package io.osmia.roles;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The managers of the cluster as raft sees them. */
public interface Membership {

    /** All members including this one, ordered by raft id. */
    List<Member> members();

    /**
     * The listener is called after each change of the list, on a thread that must not be blocked; close the result to
     * unregister it.
     */
    Registration onChange(Runnable listener);

    /** The members that have not answered this manager's last call at their raft address, whoever leads. */
    default List<Member> unreached() {
        return List.of();
    }

    /** Whether the leader has had entries for some time, and has committed none (rule 8.6.6). */
    default boolean isLeaderStalled() {
        return false;
    }

    /** Why this member has closed its log, such as a full disk; empty while the log is open. */
    default Optional<String> logFailure() {
        return Optional.empty();
    }

    /** On the leader, by node id: the managers that are receiving its snapshot, and those that receive its log in order to join. */
    default Map<String, CatchUp> catchUps() {
        return Map.of();
    }

    /** The leader, as far as this manager knows. */
    default Optional<Member> leader() {
        return members().stream().filter(Member::leader).findFirst();
    }

    /**
     * @param raftId raft id, positive, never reused (rule 8.1.1)
     * @param nodeId node id
     * @param address advertised address of the remote API, host:port
     * @param raftAddress advertised address of the raft port, host:port; empty for a single manager that has none
     * @param leader whether it is the leader
     * @param reachable whether it has answered recently (rule 8.5.4)
     */
    record Member(
            long raftId, String nodeId, String address, String raftAddress, boolean leader, boolean reachable) {}

    /** The progress of a manager that lacks a part of the state. */
    sealed interface CatchUp {

        /** For messages, after "has received". */
        String text();

        record Snapshot(long receivedBytes, long bytes) implements CatchUp {
            private static final double MIB = 1 << 20;

            @Override
            public String text() {
                return String.format(Locale.ROOT, "%.1f of %.1f MiB of the leader's snapshot", receivedBytes / MIB,
                        bytes / MIB);
            }
        }

        record Log(long receivedIndex, long committedIndex) implements CatchUp {
            @Override
            public String text() {
                return "the leader's log up to entry " + receivedIndex + " of " + committedIndex;
            }
        }
    }
}
