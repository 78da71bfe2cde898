package io.osmia.agent.internal.session;

import io.grpc.ManagedChannel;
import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.agent.internal.hosting.InstalledExecutor;
import io.osmia.agent.internal.session.SpareConnections.Spare;
import io.osmia.agent.internal.task.Worker;
import io.osmia.roles.Channels;
import io.osmia.roles.Remotes.Remote;
import io.osmia.roles.loops.RunningTime;
import io.osmia.roles.loops.Threads;
import io.osmia.roles.loops.Ticker;
import io.osmia.transport.Backoff;
import io.osmia.wire.swarmkit.SessionMessage;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Always keeps one session with some manager open, on a thread of its own (rules 6.11.2 to 6.11.4). */
final class Sessions implements ExecutorRegistry.Listener, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Sessions.class);
    private static final Duration CLOSING = Duration.ofSeconds(2);
    /** For later attempts on an existing connection: the managers are probably busy with other workers. */
    private static final Duration LONG_INITIATION = Duration.ofSeconds(20);

    /**
     * Back-off between sessions: the upper bound of the random wait starts at this value, and becomes twice its former
     * value plus this with each failure (rule 6.11.3).
     */
    private static final Duration STEP = Duration.ofMillis(100);

    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(8);
    /** Longest time between two renewals of the spare connections. The shortest is half of it, and lets the other workers return first. */
    private static final Duration RENEWAL = Duration.ofMinutes(1);

    /** Failures after which all connections are replaced: an address may lead to another manager by now. */
    private static final int REUSES = 10;

    private static final int TROUBLES = 100;
    private static final String REMOVED = "removed";

    /**
     * The receivers of session events.
     *
     * @param message receives every session message
     * @param untrusted receives the reason when a joining node does not trust the manager it was given (rule 6.11.13)
     * @param links told of the connection while a session uses it
     */
    record Receivers(Consumer<SessionMessage> message, Consumer<String> untrusted, ConnectionListeners links) {}

    private final String nodeId;
    private final ManagerChooser managers;
    private final Worker worker;
    private final Reporter reporter;
    private final NodeDescriber describer;
    private final SpareConnections spares;
    private final Receivers receivers;
    private final Backoff backoff;
    private final CallTimeout timeout = new CallTimeout();
    private final Thread thread;
    private final Semaphore nudges = new Semaphore(0);
    private volatile boolean closed;
    private volatile @Nullable Running current;

    /* Only accessed by the thread. */
    private int failures;
    private String sessionId = "";
    private boolean everRegistered;
    private @Nullable Ticker renewing;
    /**
     * Problems that were logged since the last successful session. Each is logged once, however many managers are
     * tried.
     */
    private final Set<String> said = new HashSet<>();

    private record Running(Session session, Remote remote) {}

    Sessions(
            String nodeId,
            ManagerChooser managers,
            Worker worker,
            Reporter reporter,
            NodeDescriber describer,
            Channels channels,
            Receivers receivers,
            RandomGenerator random) {
        this.nodeId = nodeId;
        this.managers = managers;
        this.worker = worker;
        this.reporter = reporter;
        this.describer = describer;
        this.spares = new SpareConnections(channels);
        this.receivers = receivers;
        this.backoff = new Backoff(STEP.negated(), STEP.multipliedBy(2), LONGEST_PAUSE, random);
        // A heartbeat must not queue behind the virtual threads of tasks and calls.
        this.thread = Thread.ofPlatform().daemon().name("agent-session").unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    /** There is status to report. */
    void reportsWait() {
        post(new SessionEvent.ReportsWait());
    }

    /** The node's certificate or trusted root changed; its description contains both (rule 6.11.9). */
    void credentialsChanged() {
        spares.clear();
        descriptionMayDiffer();
    }

    void descriptionMayDiffer() {
        post(new SessionEvent.DescriptionMayDiffer());
    }

    /** The manager on this node accepts connections: try it at once. A session with another manager continues. */
    void managerHere(String selfAddress) {
        managers.own(selfAddress);
        spares.clear();
        nudges.release();
    }

    /** The manager on this node accepts no more connections. */
    void managerGone() {
        managers.own(null);
        Running running = current;
        if (running != null && !managers.serves(running.remote())) {
            running.session().post(new SessionEvent.Leave("this node's own manager stops"));
        }
    }

    @Override
    public void arrived(InstalledExecutor executor) {
        descriptionMayDiffer();
    }

    @Override
    public void departed(InstalledExecutor executor) {
        descriptionMayDiffer();
    }

    private void post(SessionEvent event) {
        Running running = current;
        if (running != null) {
            running.session().post(event);
        }
    }

    private void run() {
        try {
            while (!closed) {
                if (nudges.tryAcquire(backoff.after(failures).toNanos(), TimeUnit.NANOSECONDS)) {
                    nudges.drainPermits();
                    failures = 0;
                }
                if (!closed) {
                    session();
                }
            }
        } catch (InterruptedException e) {
            // The session did not end within the time limit of close.
            LOG.warn("the session with the manager did not close in time, and was interrupted");
        }
    }

    private void session() throws InterruptedException {
        Optional<Spare> spare = spares.take();
        Optional<Remote> selected = spare.map(Spare::remote).or(managers::next);
        if (selected.isEmpty()) {
            trouble("no remote hosts provided");
            failures++;
            return;
        }
        Remote remote = selected.get();
        try {
            with(spare.orElseGet(() -> spares.to(remote)));
        } catch (SessionEndedException e) {
            failed(remote, e);
        } catch (RuntimeException e) {
            LOG.error("the session with {} failed, another one is opened", remote.address(), e);
            failures++;
        }
    }

    private void with(Spare connection) throws SessionEndedException, InterruptedException {
        Remote remote = connection.remote();
        ManagedChannel channel = connection.channel();
        AttemptWatch watch = new AttemptWatch(connection);
        Session session = new Session(
                channel, sessionId, timeout, worker, reporter, describer, message -> heard(message, remote),
                () -> {
                    watch.close();
                    registered(remote, channel);
                });
        try (watch) {
            current = new Running(session, remote);
            if (!closed && managers.serves(remote)) {
                session.run(connection.isConnected() && failures > 1 ? LONG_INITIATION : timeout.ofOtherCalls());
            }
        } finally {
            current = null;
            if (renewing != null) {
                renewing.close();
            }
            receivers.links().down(channel);
            sessionId = session.sessionId();
            managers.ended(remote);
            session.cancelStreams();
            spares.giveBack(connection);
            if (channel.isShutdown() && !channel.awaitTermination(1, TimeUnit.SECONDS)) {
                LOG.warn("the connection to {} is still closing", remote.address());
            }
        }
    }

    private void heard(SessionMessage message, Remote remote) {
        managers.heard(message, remote);
        receivers.message().accept(message);
    }

    private void registered(Remote remote, ManagedChannel channel) {
        receivers.links().up(channel);
        said.clear();
        everRegistered = true;
        spares.registered();
        LOG.info("session with {} at {}", named(remote), remote.address());
        failures = 0;
        renewing = new Ticker("agent-spare-connections", RENEWAL.dividedBy(2), () -> {
            Thread.sleep(ThreadLocalRandom.current().nextLong(RENEWAL.toMillis() / 2));
            if (!RunningTime.isStarved()) {
                spares.renew(managers.alternatives(remote));
            }
        });
    }

    /** Names a manager for the log. The manager of {@code --join-addr} has no known id yet. */
    private static String named(Remote remote) {
        return remote.nodeId().isEmpty() ? "the manager" : "manager " + remote.nodeId();
    }

    private void failed(Remote remote, SessionEndedException e) {
        failures++;
        if (failures % REUSES == 0) {
            spares.clear();
        } else if (e.timedOut()) {
            spares.doubtAllButOne();
        }
        @Nullable String distrust = e.distrust();
        if (distrust != null && !everRegistered && remote.nodeId().isEmpty()) {
            receivers.untrusted().accept("node " + nodeId + " does not trust the manager at " + remote.address() + ": "
                    + distrust
                    + "; check the address and the token to join with; if this node is in another cluster, it has to"
                    + " leave that first ('osmia node leave')");
        }
        if (e.removed()) {
            if (said.add(REMOVED)) {
                LOG.error(
                        "node {} was removed from the cluster, its managers refuse it ({}); its tasks keep running until"
                                + " 'osmia node leave' stops them",
                        nodeId, e.why());
            }
        } else {
            trouble(e.why());
        }
    }

    private void trouble(String why) {
        if (said.size() < TROUBLES && said.add(why)) {
            LOG.info("no session with a manager, trying again: {}", why);
        }
    }

    /** Ends the session and waits for its end, at most 2 s. */
    @Override
    public void close() {
        closed = true;
        spares.close();
        nudges.release();
        post(new SessionEvent.Stop());
        if (Threads.outlasts(thread, CLOSING)) {
            thread.interrupt();
            LOG.warn("the session with the manager is still closing");
        }
    }
}
