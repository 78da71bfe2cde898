package io.osmia.agent.internal.session;

import io.osmia.agent.internal.session.SpareConnections.Spare;
import io.osmia.roles.loops.RunningTime;
import io.osmia.text.HostPort;
import io.osmia.transport.liveness.PortProbe;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches a connection while a session waits for its first message, since no heartbeats are sent yet (rule 6.11.16). A firewall that
 * restarts forgets all connections, and a wait for the timeout on each of them would use up the node's grace period.
 */
public final class AttemptWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AttemptWatch.class);
    private static final Duration ANSWER = Duration.ofMillis(750);
    /** A handshake takes several turns in the queue of a busy manager, and a further one would make that queue longer. */
    private static final Duration ANSWER_AFTER_HANDSHAKE = Duration.ofSeconds(2);
    /** TCP repeats the first packet of a connection only after 1 s. */
    private static final Duration NEW_CONNECTION = Duration.ofMillis(1500);
    private static final Duration PAUSE = Duration.ofSeconds(2);

    private final Spare connection;
    private final Thread thread;

    /** Closes the connection if it is silent while its manager answers on a new one. */
    public AttemptWatch(Spare connection) {
        this.connection = connection;
        this.thread = Thread.ofVirtual().name("agent-attempt-watch").start(() -> {
            try {
                while (!isDead()) {
                    Thread.sleep(PAUSE);
                }
                LOG.info("the connection to the manager at {} does not answer, and is replaced",
                        connection.remote().address());
                connection.channel().shutdownNow();
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private boolean isDead() throws InterruptedException {
        Duration wait = connection.isConnected() ? ANSWER : ANSWER_AFTER_HANDSHAKE;
        CountDownLatch answer = new CountDownLatch(1);
        connection.ping(_ -> answer.countDown());
        if (arrives(answer, wait)) {
            return false;
        }
        HostPort manager = HostPort.parse(connection.remote().address());
        return PortProbe.isAnswered(new InetSocketAddress(manager.host(), manager.port()), NEW_CONNECTION)
                && !arrives(answer, wait);
    }

    private static boolean arrives(CountDownLatch answer, Duration wait) throws InterruptedException {
        return answer.await(RunningTime.stretch(wait).toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
