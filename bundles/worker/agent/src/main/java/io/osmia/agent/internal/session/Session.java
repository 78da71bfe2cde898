package io.osmia.agent.internal.session;

import io.grpc.Channel;
import io.grpc.Status;
import io.osmia.agent.internal.task.Worker;
import io.osmia.roles.loops.RunningTime;
import io.osmia.transport.Backoff;
import io.osmia.wire.swarmkit.AssignmentsMessage;
import io.osmia.wire.swarmkit.AssignmentsRequest;
import io.osmia.wire.swarmkit.DispatcherGrpc;
import io.osmia.wire.swarmkit.HeartbeatRequest;
import io.osmia.wire.swarmkit.HeartbeatResponse;
import io.osmia.wire.swarmkit.NodeDescription;
import io.osmia.wire.swarmkit.SessionMessage;
import io.osmia.wire.swarmkit.SessionRequest;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One session with one manager: registers, sends heartbeats, follows assignments and reports status, until any of these
 * fails (rule 6.11). One thread runs it; everything else comes in as a {@link SessionEvent}.
 */
final class Session {

    private static final Logger LOG = LoggerFactory.getLogger(Session.class);
    private static final Duration DESCRIBE_EVERY = Duration.ofSeconds(20);
    /** An engine that went away is often back within seconds, so the pause starts here after a change, and doubles. */
    private static final Duration DESCRIBE_SOON = Duration.ofMillis(500);

    private final DispatcherGrpc.DispatcherStub dispatcher;
    private final Worker worker;
    private final Reporter reporter;
    private final NodeDescriber describer;
    private final Consumer<SessionMessage> messages;
    private final Runnable registered;
    private final CallTimeout timeout;
    private final CallWatch heartbeat;
    private final ReportSender reports;
    private final BlockingQueue<SessionEvent> inbox = new LinkedBlockingQueue<>();

    // Only accessed by the session's thread.
    private String sessionId;
    private NodeDescription described = NodeDescription.getDefaultInstance();
    private @Nullable ResponseObserver<SessionRequest, SessionMessage> sessionStream;
    private @Nullable ResponseObserver<AssignmentsRequest, AssignmentsMessage> assignmentStream;
    private int streams;
    private int currentSession;
    private int currentAssignments;
    private boolean open;
    private boolean taken;
    private String results = "";
    /** In running time. Heartbeats are due in real time, since the manager counts that. */
    private long initiateBy;
    private long beatAt = Long.MAX_VALUE;
    private long describeAt;
    private Duration describePause = DESCRIBE_EVERY;

    /**
     * @param formerId id of the previous session, or empty (rule 6.11.4)
     * @param messages receives every session message
     * @param registered called once, when the manager has accepted this node
     */
    Session(
            Channel channel,
            String formerId,
            CallTimeout timeout,
            Worker worker,
            Reporter reporter,
            NodeDescriber describer,
            Consumer<SessionMessage> messages,
            Runnable registered) {
        this.dispatcher = DispatcherGrpc.newStub(channel)
                // A complete assignment may exceed gRPC's default limit for the size of a message.
                .withMaxInboundMessageSize(Integer.MAX_VALUE);
        this.sessionId = formerId;
        this.timeout = timeout;
        this.heartbeat = new CallWatch("heartbeat", timeout);
        this.reports = new ReportSender(dispatcher, reporter, timeout, inbox::add);
        this.worker = worker;
        this.reporter = reporter;
        this.describer = describer;
        this.messages = messages;
        this.registered = registered;
    }

    /** Queues an event for the session's thread. Thread-safe. */
    void post(SessionEvent event) {
        inbox.add(event);
    }

    String sessionId() {
        return sessionId;
    }

    /**
     * Runs the session until it ends; returns normally when it was asked to stop.
     *
     * @param initiation the timeout for the first message
     */
    void run(Duration initiation) throws SessionEndedException, InterruptedException {
        initiateBy = RunningTime.nanos() + initiation.toNanos();
        describeAt = System.nanoTime() + DESCRIBE_EVERY.toNanos();
        announce(describer.describe());
        while (true) {
            SessionEvent event = inbox.poll(untilNext(), TimeUnit.NANOSECONDS);
            if (event instanceof SessionEvent.Stop) {
                return;
            }
            if (event != null) {
                handle(event);
            }
            onTime(System.nanoTime());
        }
    }

    /** Call it after {@link #run}, since the connection can outlast the session. */
    void cancelStreams() {
        if (sessionStream != null) {
            sessionStream.cancel();
        }
        if (assignmentStream != null) {
            assignmentStream.cancel();
        }
    }

    private long untilNext() {
        long now = System.nanoTime();
        if (!open) {
            return initiateBy - RunningTime.nanos();
        }
        long next = Math.min(beatAt == Long.MAX_VALUE ? Long.MAX_VALUE : beatAt - now, describeAt - now);
        return Math.min(next, reports.untilDue());
    }

    private void onTime(long now) throws SessionEndedException {
        if (!open) {
            if (RunningTime.nanos() - initiateBy >= 0) {
                throw new SessionEndedException("session initiation timed out");
            }
            return;
        }
        if (beatAt != Long.MAX_VALUE && now - beatAt >= 0) {
            beat();
        }
        if (reports.untilDue() <= 0) {
            report();
        }
        if (now - describeAt >= 0) {
            // A description that the manager has not acknowledged within this period may be lost, so it is sent again.
            describeAgain(!taken);
        }
    }

    private void handle(SessionEvent event) throws SessionEndedException {
        if (event instanceof SessionEvent.Assigned || event instanceof SessionEvent.HeartbeatAnswered
                || event instanceof SessionEvent.Reported) {
            heartbeat.heardManager();
            reports.heardManager();
        }
        switch (event) {
            case SessionEvent.Told(int stream, SessionMessage message) when stream == currentSession -> told(message);
            case SessionEvent.Assigned(int stream, AssignmentsMessage message) when stream == currentAssignments ->
                assigned(message);
            case SessionEvent.HeartbeatAnswered(HeartbeatResponse response) ->
                heartbeatAnswered(nanos(response.getPeriod()));
            case SessionEvent.HeartbeatFailed(Status status) -> {
                heartbeat.endSessionUnlessSlow(status, timeout.ofHeartbeat());
                beat();
            }
            case SessionEvent.Reported() -> {
                reports.arrived();
                report();
            }
            case SessionEvent.NotReported(var batch, Status status) -> {
                reports.failed(batch, status);
                report();
            }
            case SessionEvent.ReportsWait() -> report();
            case SessionEvent.DescriptionMayDiffer() -> describeAgain(false);
            case SessionEvent.Leave(String why) -> throw new SessionEndedException(why);
            case SessionEvent.Failed(int stream, String what, Status status) when counts(stream) ->
                throw new SessionEndedException(what, status);
            default -> {
                // The event belongs to a stream that was replaced.
            }
        }
    }

    private boolean counts(int stream) {
        return stream == 0 || stream == currentSession || stream == currentAssignments;
    }

    private static long nanos(com.google.protobuf.Duration duration) {
        return TimeUnit.SECONDS.toNanos(duration.getSeconds()) + duration.getNanos();
    }

    /**
     * Opens the session stream, or reopens it with a new description. A manager that knows the session keeps it (rule
     * 6.4.1), so assignments and heartbeats continue.
     */
    private void announce(NodeDescription description) {
        described = description;
        taken = false;
        ResponseObserver<SessionRequest, SessionMessage> former = sessionStream;
        int stream = ++streams;
        currentSession = stream;
        ResponseObserver<SessionRequest, SessionMessage> inbound = new ResponseObserver<>(
                message -> post(new SessionEvent.Told(stream, message)),
                status -> post(new SessionEvent.Failed(stream, "session", status)));
        sessionStream = inbound;
        dispatcher.session(
                SessionRequest.newBuilder()
                        .setSessionId(sessionId)
                        .setDescription(description)
                        .build(),
                inbound);
        if (former != null) {
            former.cancel();
        }
    }

    /**
     * Announces a changed description. Two concurrent calls could be reordered and leave the manager with the older
     * one, so this waits until the manager has answered the previous announcement.
     *
     * @param anyway whether to announce it even if it is unchanged or the previous one is unanswered
     */
    private void describeAgain(boolean anyway) {
        if (!taken && !anyway) {
            return;
        }
        describeAt = System.nanoTime() + DESCRIBE_EVERY.toNanos();
        NodeDescription description = describer.describe();
        if (open && (anyway || !description.equals(described))) {
            LOG.info("the node's description changed, announcing it");
            announce(description);
            describePause = DESCRIBE_SOON;
        } else {
            describeAt = System.nanoTime() + describePause.toNanos();
            describePause = Backoff.next(describePause, DESCRIBE_EVERY);
        }
    }

    private void told(SessionMessage message) throws SessionEndedException {
        boolean another = open && !message.getSessionId().equals(sessionId);
        sessionId = message.getSessionId();
        if (another) {
            // The next session resumes this new id, which saves another registration.
            throw new SessionEndedException("the manager began another session");
        }
        messages.accept(message);
        boolean first = !taken;
        taken = true;
        if (!open) {
            open = true;
            registered.run();
            reporter.repeat(worker.statuses());
            followAssignments();
            beat();
            report();
        }
        if (first) {
            // Sends changes that happened meanwhile.
            describeAgain(false);
        }
    }

    private void followAssignments() {
        ResponseObserver<AssignmentsRequest, AssignmentsMessage> former = assignmentStream;
        if (former != null) {
            former.cancel();
        }
        results = "";
        int stream = ++streams;
        currentAssignments = stream;
        ResponseObserver<AssignmentsRequest, AssignmentsMessage> inbound = new ResponseObserver<>(
                message -> post(new SessionEvent.Assigned(stream, message)),
                status -> post(new SessionEvent.Failed(stream, "assignments", status)));
        assignmentStream = inbound;
        dispatcher.assignments(
                AssignmentsRequest.newBuilder().setSessionId(sessionId).build(), inbound);
    }

    private void assigned(AssignmentsMessage message) {
        boolean gap = !message.getAppliesTo().equals(results);
        results = message.getResultsIn();
        switch (message.getType()) {
            case COMPLETE -> worker.assign(message.getChangesList());
            case INCREMENTAL -> worker.update(message.getChangesList());
            default -> LOG.warn("the manager sent task assignments of the unknown type {}; this node ignores them",
                    message.getTypeValue());
        }
        if (gap) {
            LOG.warn("missed an update of this node's tasks (the received one leads from {} to {}); asking the manager"
                    + " for the whole list", message.getAppliesTo(), results);
            followAssignments();
        }
    }

    private void heartbeatAnswered(long period) {
        beatAt = System.nanoTime() + period;
        timeout.answered(heartbeat.elapsed(), Duration.ofNanos(period));
    }

    private void beat() {
        // No heartbeat is due until the response gives the next period.
        beatAt = Long.MAX_VALUE;
        heartbeat.begin();
        dispatcher
                .withDeadlineAfter(RunningTime.stretch(timeout.ofHeartbeat()))
                .heartbeat(
                        HeartbeatRequest.newBuilder().setSessionId(sessionId).build(),
                        new ResponseObserver<HeartbeatRequest, HeartbeatResponse>(
                                response -> post(new SessionEvent.HeartbeatAnswered(response)),
                                status -> {
                                    if (!status.isOk()) {
                                        post(new SessionEvent.HeartbeatFailed(status));
                                    }
                                }));
    }

    private void report() {
        if (open) {
            reports.send(sessionId);
        }
    }
}
