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

    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    /** Limits the shortening of one pause, since some loops measure time by counting their runs. */
    private static final long LONGEST_SHIFT = SECOND / 5;

    private final Thread thread;
    private volatile boolean closed;

    /** @param pause before each run; see {@link #aligned} */
    public Ticker(String name, Duration pause, Work work) {
        this(Thread.ofVirtual(), name, pause, work);
    }

    /** @param threads platform threads suit work that computes for long */
    public Ticker(Thread.Builder threads, String name, Duration pause, Work work) {
        thread = threads.name(name).start(() -> run(name, pause, work));
    }

    /**
     * Shortens a pause of whole seconds a little, so that after a few runs all loops of the process wake at the same moment. Waking a
     * carrier thread costs an idle node more than most of their work does.
     */
    public static Duration aligned(Duration pause) {
        return aligned(pause, System.nanoTime());
    }

    static Duration aligned(Duration pause, long nanoTime) {
        if (pause.isZero() || pause.getNano() != 0) {
            return pause;
        }
        return pause.minusNanos(Math.min(Math.floorMod(nanoTime, SECOND), LONGEST_SHIFT));
    }

    /** Whether that much time lies between two readings of the wall clock. A clock that is set back prolongs no wait. */
    public static boolean hasPassed(Duration time, Instant from, Instant now) {
        return Duration.between(from, now).abs().compareTo(time) >= 0;
    }

    private void run(String name, Duration pause, Work work) {
        LoopFailures failures = new LoopFailures(name);
        try {
            while (!closed) {
                Thread.sleep(aligned(pause));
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
            // A failed gRPC call is logged only when it keeps failing, since single calls fail at each change of leader.
            if (failures.add(e) == (e instanceof StatusRuntimeException ? LoopFailures.LASTING : 1)) {
                LoggerFactory.getLogger(Ticker.class).error("the periodic job {} has failed, and runs again at its"
                        + " next interval", name, e);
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
