package io.osmia.agent.internal.session;

import io.grpc.Status;
import io.osmia.roles.loops.RunningTime;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.RefusalReason;
import io.osmia.wire.swarmkit.DispatcherGrpc;
import io.osmia.wire.swarmkit.TaskStatus;
import io.osmia.wire.swarmkit.UpdateTaskStatusRequest;
import io.osmia.wire.swarmkit.UpdateTaskStatusResponse;
import io.osmia.wire.swarmkit.UpdateVolumeStatusRequest;
import io.osmia.wire.swarmkit.UpdateVolumeStatusResponse;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the statuses of a {@link Reporter} in one session, one batch at a time. Only used by the session's thread. */
final class ReportSender {

    private static final Logger LOG = LoggerFactory.getLogger(ReportSender.class);

    private final DispatcherGrpc.DispatcherStub dispatcher;
    private final Reporter reporter;
    private final CallTimeout timeout;
    private final CallWatch call;
    private final Consumer<SessionEvent> events;

    private boolean sending;
    /** Whether a batch waits for the end of {@link Reporter#pause}. */
    private boolean pausing;
    /** How many statuses are still to be sent alone. */
    private int singly;

    /** @param events gets the outcomes of the calls, on gRPC's threads */
    ReportSender(DispatcherGrpc.DispatcherStub dispatcher, Reporter reporter, CallTimeout timeout,
            Consumer<SessionEvent> events) {
        this.dispatcher = dispatcher;
        this.reporter = reporter;
        this.timeout = timeout;
        this.call = new CallWatch("status report", timeout);
        this.events = events;
    }

    /** Nanoseconds until {@link #send} is due without a further event. */
    long untilDue() {
        return pausing ? restOfPause() : Long.MAX_VALUE;
    }

    private long restOfPause() {
        return reporter.pause().minus(call.elapsed()).toNanos();
    }

    void heardManager() {
        call.heardManager();
    }

    void send(String sessionId) {
        sendVolumes(sessionId);
        pausing = !sending && restOfPause() > 0;
        if (sending || pausing) {
            return;
        }
        Map<String, TaskStatus> batch = singly > 0 ? reporter.take(1) : reporter.take();
        if (batch.isEmpty()) {
            singly = 0;
            return;
        }
        singly = Math.max(0, singly - 1);
        sending = true;
        call.begin();
        UpdateTaskStatusRequest.Builder request = UpdateTaskStatusRequest.newBuilder().setSessionId(sessionId);
        batch.forEach((id, status) -> request.addUpdatesBuilder().setTaskId(id).setStatus(status));
        withDeadline().updateTaskStatus(request.build(),
                new ResponseObserver<UpdateTaskStatusRequest, UpdateTaskStatusResponse>(response -> {},
                        status -> events.accept(status.isOk() ? new SessionEvent.Reported()
                                : new SessionEvent.NotReported(batch, status))));
    }

    private void sendVolumes(String sessionId) {
        Set<String> volumes = reporter.takeVolumes();
        if (volumes.isEmpty()) {
            return;
        }
        UpdateVolumeStatusRequest.Builder request = UpdateVolumeStatusRequest.newBuilder().setSessionId(sessionId);
        volumes.forEach(id -> request.addUpdatesBuilder().setId(id).setUnpublished(true));
        withDeadline().updateVolumeStatus(request.build(),
                new ResponseObserver<UpdateVolumeStatusRequest, UpdateVolumeStatusResponse>(response -> {}, status -> {
                    if (!status.isOk()) {
                        events.accept(new SessionEvent.Failed(0, "volume report", status));
                    }
                }));
    }

    private DispatcherGrpc.DispatcherStub withDeadline() {
        return dispatcher.withDeadlineAfter(RunningTime.stretch(timeout.ofOtherCalls()));
    }

    void arrived() {
        sending = false;
    }

    void failed(Map<String, TaskStatus> batch, Status status) throws SessionEndedException {
        sending = false;
        if (status.getCode() == Status.Code.NOT_FOUND && RefusalReason.of(status).code() != RefusalCode.NO_SESSION) {
            LOG.warn("the manager does not know tasks {} any more, so their status reports are dropped",
                    batch.keySet());
        } else if (status.getCode() == Status.Code.PERMISSION_DENIED
                && RefusalReason.of(status).code() == RefusalCode.FOREIGN_TASK) {
            refused(batch);
        } else {
            reporter.giveBack(batch);
            call.endSessionUnlessSlow(status, timeout.ofOtherCalls());
        }
    }

    /**
     * The manager refuses a batch when one of its tasks belongs to another node (rule 6.7.1). Sends each status alone,
     * and drops the one that is refused.
     */
    private void refused(Map<String, TaskStatus> batch) {
        if (batch.size() == 1) {
            LOG.warn("the manager has tasks {} on another node, their status is not reported", batch.keySet());
        } else {
            reporter.giveBack(batch);
            singly = batch.size();
        }
    }
}
