package io.osmia.transport.liveness;

import java.net.SocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Pings a silent connection, and closes it if the server answers on a new one but not on this one (rule 8.11.1). A slow server answers on
 * neither, so it gets no further TLS handshake. Call all methods on the connection's event loop.
 */
public final class ConnectionWatch {

    /** A ping waits behind the data before it. With one after so many bytes, the answers keep coming during a slow upload. */
    public static final int BYTES_PER_PING = 32 << 10;

    private static final Duration QUIET = Duration.ofSeconds(2);
    private static final Duration PING_TIMEOUT = Duration.ofMillis(1_500);
    private static final Duration PROBE_PAUSE = Duration.ofMillis(500);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);

    /** A congested link gets this many times as long as its recent answers took. */
    private static final int SLOW_ANSWERS = 8;

    /** The watched connection. Its methods are called on its event loop. */
    public interface Connection {

        /** Sends something that the server has to answer. */
        void ping();

        /** Gives later calls a new connection, if that is possible while this one is open. */
        void bypass();

        /**
         * Closes the socket at once, and drops the data that it has not delivered.
         *
         * @param serverAnswers whether a new connection has worked
         */
        void abort(boolean serverAnswers);
    }

    private final Connection connection;
    private final SocketAddress server;
    private final ConnectionUse use;
    private final ScheduledExecutorService loop;

    private long lastRead = System.nanoTime();
    private boolean awaitsAnswer;
    /** The longest wait for the answer to a ping. It shrinks with each quicker one. */
    private Duration slowAnswer = Duration.ZERO;
    private long bytesSincePing;
    private boolean stopped;
    private @Nullable Future<?> step;

    public ConnectionWatch(Connection connection, SocketAddress server, ConnectionUse use,
            ScheduledExecutorService loop) {
        this.connection = connection;
        this.server = server;
        this.use = use;
        this.loop = loop;
        after(QUIET, this::pingIfQuiet);
    }

    /** Any data from the server count as an answer. */
    public void received() {
        if (awaitsAnswer) {
            awaitsAnswer = false;
            slowAnswer = Collections.max(List.of(silence().minus(QUIET), slowAnswer.multipliedBy(3).dividedBy(4)));
            after(QUIET, this::pingIfQuiet);
        }
        lastRead = System.nanoTime();
    }

    public void written(int bytes) {
        bytesSincePing += bytes;
    }

    /** Call it only between two frames, since it may send a ping. */
    public void beforeFlush() {
        if (bytesSincePing >= BYTES_PER_PING) {
            bytesSincePing = 0;
            connection.ping();
        }
    }

    public void stop() {
        stopped = true;
        cancelStep();
    }

    private void pingIfQuiet() {
        Duration left = QUIET.minus(silence());
        if (left.isPositive()) {
            after(left, this::pingIfQuiet);
            return;
        }
        awaitsAnswer = true;
        after(PING_TIMEOUT, this::probe);
        connection.ping();
    }

    private void probe() {
        long readBefore = lastRead;
        // A virtual thread could wait behind those that hang on a disk.
        Executor thread = Thread.ofPlatform().daemon().name("connection-probe")::start;
        CompletableFuture.supplyAsync(() -> PortProbe.isAnswered(server, PROBE_TIMEOUT), thread)
                .thenAcceptAsync(answers -> {
                    if (lastRead == readBefore && !stopped) {
                        probed(answers);
                    }
                }, loop);
    }

    private void probed(boolean answers) {
        if (answers) {
            after(use.graceAfter(silence().plus(slowAnswer.multipliedBy(SLOW_ANSWERS))), () -> connection.abort(true));
            connection.bypass();
        } else if (silence().compareTo(use.longestOutage()) >= 0) {
            connection.abort(false);
        } else {
            after(PROBE_PAUSE, this::probe);
        }
    }

    private Duration silence() {
        return Duration.ofNanos(System.nanoTime() - lastRead);
    }

    /** Replaces the pending step. */
    private void after(Duration delay, Runnable next) {
        cancelStep();
        step = loop.schedule(next, delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void cancelStep() {
        if (step != null) {
            step.cancel(false);
        }
    }
}
