package io.osmia.raft.internal.ratis;

import io.osmia.raft.internal.disk.RatisField;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Ends the thread in which Ratis writes the log. When idle, that thread only checks once a second whether the log is
 * closed, which would delay every close.
 */
public final class LogWriter {

    private static final Duration LOOK_EVERY = Duration.ofMillis(10);

    private final Object writer;
    private final ExecutorService thread;
    private final ReentrantLock lock;
    private final Condition work;

    /** @throws ReflectiveOperationException when this version of Ratis writes the log in another way */
    public LogWriter(RaftLog log) throws ReflectiveOperationException {
        writer = RatisField.LOG_WORKER.read(log);
        thread = (ExecutorService) RatisField.WORKER_THREAD.read(writer);
        Object queue = RatisField.WORKER_QUEUE.read(writer);
        lock = (ReentrantLock) RatisField.QUEUE_LOCK.read(queue);
        work = (Condition) RatisField.QUEUE_NOT_EMPTY.read(queue);
    }

    /** Ends the thread as soon as its log is closed. Returns when it has ended, or when the closing thread has. */
    void endWith(Thread closer) {
        try {
            while (!ended() && !closer.join(LOOK_EVERY)) {
                endIfIdle();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // closing then takes up to a second longer
        }
    }

    public boolean ended() {
        return thread.isTerminated();
    }

    /** Ends the thread if its log is closed and it waits for work. An interrupt while it writes would close the file. */
    public void endIfIdle() {
        lock.lock();
        try {
            if (RatisField.WORKER_RUNNING.read(writer).equals(false) && lock.hasWaiters(work)) {
                thread.shutdownNow();
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e); // RatisFieldTest ensures that the field exists
        } finally {
            lock.unlock();
        }
    }
}
