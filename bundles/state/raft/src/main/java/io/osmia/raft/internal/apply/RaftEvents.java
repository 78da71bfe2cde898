package io.osmia.raft.internal.apply;

/** The events of an instance of Ratis. Called on its threads, with its locks held. */
public interface RaftEvents {

    /** This server leads, and everything in the log has been applied. */
    void leaderReady();

    void leaderLost();

    /** Another member leads, or none. */
    void leaderChanged();

    /** A configuration is committed; {@code member} says whether this member is in it. */
    void membersChanged(boolean member);

    /** Ratis has closed itself, since the leader says that this manager is no longer a member. */
    void ended();

    /** Nothing more can be written or applied until Ratis is opened anew. */
    void logFailed(Throwable cause);
}
