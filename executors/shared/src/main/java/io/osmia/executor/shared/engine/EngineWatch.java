package io.osmia.executor.shared.engine;

import io.osmia.api.executor.ExecutorException;
import io.osmia.executor.shared.Pause;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows whether an engine is available. One thread connects and reads the events of all containers; another checks meanwhile that
 * the engine still answers, because one that hangs neither sends events nor ends connections.
 */
public abstract class EngineWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(EngineWatch.class);
    private static final State REPLACED = new State(false, "the executor is being replaced");

    /**
     * @param available whether the engine answers
     * @param why why it does not
     */
    public record State(boolean available, String why) {}

    /** Work that lasts as long as the connection to the engine. */
    protected interface Loop {
        void run() throws ExecutorException, InterruptedException;
    }

    private final String kind;
    private final ContainerEvents containerEvents;
    private final Thread thread;
    private final CountDownLatch first = new CountDownLatch(1);
    private volatile boolean closed;
    private volatile State state;

    /** Whether the engine was available during the current attempt; only accessed by the watch's thread. */
    private boolean reached;

    /**
     * @param atFirst why the engine is unavailable until the first attempt has ended
     * @param shortest pause before an attempt to connect; it doubles after each failure, up to {@code longest}
     */
    protected EngineWatch(String kind, String atFirst, ContainerEvents containerEvents, Duration shortest,
            Duration longest) {
        this.kind = kind;
        this.state = new State(false, atFirst);
        this.containerEvents = containerEvents;
        this.thread =
                Thread.ofVirtual().name(kind + "-watch").unstarted(() -> run(shortest.toMillis(), longest.toMillis()));
    }

    /** Connects to the engine and calls {@link #follow}. The message of its exception tells users why the engine is unavailable. */
    protected abstract void connect() throws ExecutorException, InterruptedException;

    /** Ends all calls of the engine, and refuses further ones. */
    protected abstract void closeClient();

    /** Call it at the end of the constructor. */
    protected final void start() {
        thread.start();
    }

    public final State state() {
        return state;
    }

    /** Waits until the first attempt to reach the engine has ended. An interrupt ends the wait and stays set. */
    public final void awaitFirst(Duration bound) {
        try {
            boolean ignored = first.await(bound.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run(long shortest, long longest) {
        long pause = shortest;
        try {
            while (!closed) {
                attempt();
                pause = reached ? shortest : Math.min(longest, 2 * pause);
                Pause.sleep(Duration.ofMillis(pause));
            }
        } catch (InterruptedException e) {
            LOG.debug("watch of {} ended", kind);
        }
    }

    private void attempt() throws InterruptedException {
        reached = false;
        try {
            connect();
        } catch (ExecutorException e) {
            if (!reached || state.available()) { // otherwise a check has given the reason already
                lost(String.valueOf(e.getMessage()));
            }
        } catch (RuntimeException e) { // for example, a certificate file that is still being written
            String why = kind + " engine: " + e;
            if (!why.equals(state.why())) {
                LOG.warn("{} engine cannot be reached, it is tried again", kind, e);
            }
            lost(why);
        }
    }

    /**
     * Reports the engine as available, and reads its events until they end.
     *
     * @param engine its name, version and address, for the log
     * @param checks runs meanwhile on another thread, and throws when the engine does not answer
     * @param abort ends {@code events} after that
     */
    protected final void follow(String engine, Loop events, Loop checks, Runnable abort)
            throws ExecutorException, InterruptedException {
        LOG.info("{} is available", engine);
        reached = true;
        change(new State(true, ""));
        Thread checking = Thread.ofVirtual().name(kind + "-check").start(() -> {
            try {
                checks.run();
            } catch (ExecutorException e) {
                lost(String.valueOf(e.getMessage()));
                abort.run();
            } catch (InterruptedException e) {
                LOG.debug("checks of {} ended", kind);
            }
        });
        try {
            events.run();
        } finally {
            checking.interrupt();
        }
    }

    private void lost(String why) {
        if (state.available() && !closed) {
            LOG.warn("{} engine is unavailable; its containers are left as they are: {}", kind, why);
        }
        change(new State(false, why));
    }

    /** Wakes all waiting threads too, since they may have missed an event. */
    private synchronized void change(State next) {
        state = closed ? REPLACED : next;
        first.countDown();
        containerEvents.wakeAll();
    }

    /** Closes the engine's client, wakes all waiting threads, and ends the watch. */
    @Override
    public final void close() {
        closed = true;
        closeClient();
        thread.interrupt();
        change(REPLACED);
        try {
            thread.join(Duration.ofMillis(400));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
