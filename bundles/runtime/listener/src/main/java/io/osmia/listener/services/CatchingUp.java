package io.osmia.listener.services;

import io.osmia.roles.ReadBarrier;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether the store of this manager has caught up with the cluster once since it was opened. Until then it has
 * the content of its last snapshot, and a read could miss writes that this manager had acknowledged before its restart.
 */
final class CatchingUp {

    private static final Executor LATER = CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS);

    private final Runnable reached;
    private volatile @Nullable ReadBarrier current;
    private volatile boolean done;

    /**
     * @param reached called when the store has caught up, once per barrier, on any thread
     */
    CatchingUp(Runnable reached) {
        this.reached = reached;
    }

    /** The store was opened. */
    void begin(ReadBarrier barrier) {
        done = false;
        current = barrier;
        ask(barrier);
    }

    /** The store is closed. */
    void end(ReadBarrier barrier) {
        if (current == barrier) {
            current = null;
        }
    }

    private void ask(ReadBarrier barrier) {
        barrier.linearizable().whenComplete((passed, failure) -> {
            if (current != barrier) {
                return;
            }
            if (failure != null) {
                LATER.execute(() -> ask(barrier));
                return;
            }
            done = true;
            reached.run();
        });
    }

    /** Also true without a barrier: then there is no store that could lag. */
    boolean isDone() {
        return current == null || done;
    }
}
