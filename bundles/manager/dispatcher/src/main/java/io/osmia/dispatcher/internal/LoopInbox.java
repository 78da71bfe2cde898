package io.osmia.dispatcher.internal;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes gRPC calls to a loop. It refuses calls after the loop's last message, so that no call waits for an answer that
 * never comes. Thread-safe.
 */
public final class LoopInbox {

    private static final Logger LOG = LoggerFactory.getLogger(LoopInbox.class);

    private final String name;
    private final Consumer<Runnable> loop;
    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    // guarded by lock
    private boolean closed;

    /**
     * @param name of the loop, for the log
     * @param loop runs each message
     */
    public LoopInbox(String name, Consumer<Runnable> loop) {
        this.name = name;
        this.loop = loop;
    }

    /** Passes a message to the loop; false when this is closed. */
    public boolean post(Runnable message) {
        lock.readLock().lock();
        try {
            if (!closed) {
                loop.accept(message);
            }
            return !closed;
        } finally {
            lock.readLock().unlock();
        }
    }

    /**
     * Passes the loop its last message, behind those of earlier calls (rule 6.2.5), and waits for its end, at most 1 s.
     *
     * @param last ends all streams
     */
    public void close(Runnable last) {
        CountDownLatch ended = new CountDownLatch(1);
        lock.writeLock().lock();
        try {
            closed = true;
            loop.accept(() -> {
                last.run();
                ended.countDown();
            });
        } finally {
            lock.writeLock().unlock();
        }
        try {
            if (!ended.await(1, TimeUnit.SECONDS)) {
                LOG.warn("{}: streams were not ended within 1 s", name);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
