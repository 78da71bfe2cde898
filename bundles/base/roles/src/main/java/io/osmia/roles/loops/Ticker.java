package io.osmia.roles.loops;

import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.time.Instant;
import org.slf4j.LoggerFactory;

/** Repeats work on a thread of its own, also after a failure. Work that keeps failing becomes a problem of the node. */
public final class Ticker implements AutoCloseable {

    /** One run. An interruption ends the ticker. */
    public interface Work {
        void run() throws InterruptedException;
    }

    /** An exception that can be due to a change of leader or a full disk, which other components report. */
    public interface Temporary {
        boolean isTemporary();
    }

    private final Thread thread;
    private volatile boolean closed;

    /** @param pause before each run */
    public Ticker(String name, Duration pause, Work work) {
        this(Thread.ofVirtual(), name, pause, work);
    }

    /** @param threads platform threads suit work that computes for long */
    public Ticker(Thread.Builder threads, String name, Duration pause, Work work) {
        thread = threads.name(name).start(() -> run(name, pause, work));
    }

    /** Whether that much time lies between two readings of the wall clock. A clock that is set back prolongs no wait. */
    public static boolean hasPassed(Duration time, Instant from, Instant now) {
        return Duration.between(from, now).abs().compareTo(time) >= 0;
    }

    private void run(String name, Duration pause, Work work) {
        LoopFailures failures = new LoopFailures(name);
        try {
            while (!closed) {
                Thread.sleep(pause);
                attempt(name, work, failures);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } finally {
            failures.clear();
        }
    }

    private void attempt(String name, Work work, LoopFailures failures) throws InterruptedException {
        try {
            work.run();
            failures.clear();
        } catch (RuntimeException | LinkageError | StackOverflowError | OutOfMemoryError e) {
            if (closed || (e instanceof Temporary refusal && refusal.isTemporary())) {
                return;
            }
            // Single calls fail at each change of leader.
            if (failures.add(e) == (e instanceof StatusRuntimeException ? LoopFailures.LASTING : 1)) {
                LoggerFactory.getLogger(Ticker.class).error("{}: failed, tries again", name, e);
            }
        }
    }

    /** Closes the ticker, and returns whether its work has ended in that time. */
    public boolean closeWithin(Duration time) throws InterruptedException {
        close();
        return thread.join(time);
    }

    /** Interrupts the work, without waiting for it. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }
}
