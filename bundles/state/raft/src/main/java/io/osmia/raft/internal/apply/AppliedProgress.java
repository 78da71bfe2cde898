package io.osmia.raft.internal.apply;

import io.osmia.store.machine.StoreMachine;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;

/**
 * How much of the log is applied to the store, with futures for callers that wait for more. Outlives restarts of Ratis.
 * Thread-safe.
 */
public final class AppliedProgress {

    private final Waiters versions;
    private final Waiters indices = new Waiters(() -> this.index);
    private volatile long index = -1;

    public AppliedProgress(StoreMachine machine) {
        this.versions = new Waiters(() -> machine.committed().version());
    }

    /** Index of the newest log entry that is in the store; negative when there is none. */
    public long index() {
        return index;
    }

    /** Called on the thread that applies the log. */
    public void reached(long applied) {
        index = Math.max(index, applied);
        indices.release();
        versions.release();
    }

    /** Completes, on a thread of its own, when the store has reached this version. */
    public CompletableFuture<Void> version(long version) {
        return versions.await(version);
    }

    /** Completes, on a thread of its own, when the log entry of this index is applied. */
    public CompletableFuture<Void> index(long of) {
        return indices.await(of);
    }

    /** Fails all waiting futures, because no more entries will be applied. */
    public void end(Throwable why) {
        versions.end(why);
        indices.end(why);
    }

    /** Futures that complete when a growing number reaches their value. */
    private static final class Waiters {

        private final LongSupplier now;
        private final ConcurrentSkipListMap<Long, CompletableFuture<Void>> waiting = new ConcurrentSkipListMap<>();

        Waiters(LongSupplier now) {
            this.now = now;
        }

        CompletableFuture<Void> await(long number) {
            if (now.getAsLong() >= number) {
                return CompletableFuture.completedFuture(null);
            }
            CompletableFuture<Void> reached = waiting.computeIfAbsent(number, n -> new CompletableFuture<>());
            release();
            return reached.thenApplyAsync(done -> done, Thread::startVirtualThread);
        }

        void release() {
            if (waiting.isEmpty()) {
                return;
            }
            for (Map.Entry<Long, CompletableFuture<Void>> entry : waiting.headMap(now.getAsLong(), true).entrySet()) {
                // Removes only this future, not a newer one for the same number.
                waiting.remove(entry.getKey(), entry.getValue());
                entry.getValue().complete(null);
            }
        }

        void end(Throwable why) {
            waiting.values().forEach(waiter -> waiter.completeExceptionally(why));
            waiting.clear();
        }
    }
}
