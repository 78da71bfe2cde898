package io.osmia.raft.internal.lifecycle;

import io.osmia.raft.internal.apply.RaftEvents;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/**
 * An event for the lifecycle thread. Each instance of Ratis has a number, and events of former instances are ignored.
 */
public sealed interface LifecycleEvent {

    record LeaderReady(int instance) implements LifecycleEvent {}

    record LeaderLost(int instance) implements LifecycleEvent {}

    record LogFailed(int instance, Throwable cause) implements LifecycleEvent {}

    record EntryFailed(int instance, long term, Throwable cause) implements LifecycleEvent {}

    record LeaderChanged(int instance) implements LifecycleEvent {}

    record MembersChanged(int instance, boolean member) implements LifecycleEvent {}

    record Ended(int instance) implements LifecycleEvent {}

    /** A request to open the raft port for other managers. */
    record Connect(CompletableFuture<Void> done) implements LifecycleEvent {}

    /** An attempt to move leadership has failed, and this manager still has it. */
    record Stayed() implements LifecycleEvent {}

    record Close() implements LifecycleEvent {}

    /** Queues the events of one instance of Ratis. It does nothing else, because Ratis holds its locks meanwhile. */
    static RaftEvents of(int number, Queue<LifecycleEvent> events) {
        return new RaftEvents() {
            @Override
            public void leaderReady() {
                events.add(new LeaderReady(number));
            }

            @Override
            public void leaderLost() {
                events.add(new LeaderLost(number));
            }

            @Override
            public void leaderChanged() {
                events.add(new LeaderChanged(number));
            }

            @Override
            public void membersChanged(boolean member) {
                events.add(new MembersChanged(number, member));
            }

            @Override
            public void ended() {
                events.add(new Ended(number));
            }

            @Override
            public void logFailed(Throwable cause) {
                events.add(new LogFailed(number, cause));
            }
        };
    }
}
