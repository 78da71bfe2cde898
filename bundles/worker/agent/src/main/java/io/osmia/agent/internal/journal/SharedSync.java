package io.osmia.agent.internal.journal;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/** Group commit: all threads that ask while a sync is under way share the next one. Thread-safe. */
final class SharedSync {

    @FunctionalInterface
    interface Sync {
        void run() throws IOException;
    }

    private final Sync sync;
    private final ReentrantLock syncing = new ReentrantLock();
    private final AtomicLong asked = new AtomicLong();
    private long covered; // guarded by syncing

    SharedSync(Sync sync) {
        this.sync = sync;
    }

    /** Returns after a sync that began after this call has succeeded. */
    void await() throws IOException {
        long own = asked.incrementAndGet();
        syncing.lock();
        try {
            if (covered < own) {
                long all = asked.get();
                sync.run();
                covered = all;
            }
        } finally {
            syncing.unlock();
        }
    }
}
