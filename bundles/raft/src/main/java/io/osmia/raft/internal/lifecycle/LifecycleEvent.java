package io.osmia.raft.internal.lifecycle;

import io.osmia.raft.internal.apply.RaftEvents;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/** A message to the keeper. Each opening of Ratis has a number, and messages of former openings are ignored. */
public sealed interface LifecycleEvent {

    record LeaderReady(int opening) implements LifecycleEvent {}

    record LeaderLost(int opening) implements LifecycleEvent {}

    record LogFailed(int opening, Throwable cause) implements LifecycleEvent {}

    record EntryFailed(int opening, long term, Throwable cause) implements LifecycleEvent {}

    record LeaderChanged(int opening) implements LifecycleEvent {}

    record MembersChanged(int opening, boolean member) implements LifecycleEvent {}

    record Ended(int opening) implements LifecycleEvent {}

    /** Open the port for others. */
    record Connect(CompletableFuture<Void> done) implements LifecycleEvent {}

    /** An attempt to move leadership has failed, and this manager still has it. */
    record Stayed() implements LifecycleEvent {}

    record Close() implements LifecycleEvent {}

    /**
     * Turns the events of one opening of Ratis into messages to the keeper. It only queues them: Ratis holds its locks
     * meanwhile.
     */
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
