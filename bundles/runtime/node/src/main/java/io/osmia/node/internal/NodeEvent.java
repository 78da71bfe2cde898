package io.osmia.node.internal;

import io.osmia.wire.swarmkit.SessionMessage;
import java.util.OptionalLong;

/**
 * An event for the node's thread. Events of a manager have the number of its {@link ManagerRuntime}, so that those of a
 * former one can be ignored.
 */
sealed interface NodeEvent {

    /** Leadership was won (with its term) or lost. */
    record Led(int life, OptionalLong term) implements NodeEvent {}

    /** The pause after a refused migration is over. */
    record MigrationDue(int life, long term) implements NodeEvent {}

    /** The listeners are bound. */
    record Bound(int life) implements NodeEvent {}

    /** This manager was removed from the raft group. */
    record Removed(int life) implements NodeEvent {}

    /** A component that the node needs has failed. */
    record Failed(String why) implements NodeEvent {}

    /** Certificate, key or trusted root have changed. */
    record Certified() implements NodeEvent {}

    /** The dispatcher has sent a message about this node. */
    record Told(SessionMessage message) implements NodeEvent {}

    record Stop() implements NodeEvent {}
}
