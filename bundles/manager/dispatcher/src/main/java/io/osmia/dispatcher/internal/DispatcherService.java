package io.osmia.dispatcher.internal;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.osmia.roles.Clock;
import io.osmia.transport.Caller;
import io.osmia.wire.swarmkit.AssignmentsMessage;
import io.osmia.wire.swarmkit.AssignmentsRequest;
import io.osmia.wire.swarmkit.DispatcherGrpc;
import io.osmia.wire.swarmkit.HeartbeatRequest;
import io.osmia.wire.swarmkit.HeartbeatResponse;
import io.osmia.wire.swarmkit.SessionMessage;
import io.osmia.wire.swarmkit.SessionRequest;
import io.osmia.wire.swarmkit.TasksMessage;
import io.osmia.wire.swarmkit.TasksRequest;
import io.osmia.wire.swarmkit.UpdateTaskStatusRequest;
import io.osmia.wire.swarmkit.UpdateTaskStatusResponse;
import io.osmia.wire.swarmkit.UpdateVolumeStatusRequest;
import io.osmia.wire.swarmkit.UpdateVolumeStatusResponse;
import java.util.function.Consumer;

/** The gRPC side of the dispatcher: passes every call to the loop as a message. */
final class DispatcherService extends DispatcherGrpc.DispatcherImplBase {

    private final Dispatching dispatching;
    private final Consumer<Runnable> loop;
    private final Clock clock;
    private final LoopInbox inbox;

    /**
     * @param clock the clock of the loop
     */
    DispatcherService(Dispatching dispatching, Consumer<Runnable> loop, Clock clock) {
        this.dispatching = dispatching;
        this.loop = loop;
        this.clock = clock;
        this.inbox = new LoopInbox("dispatcher", loop);
    }

    /** Refuses new calls, and waits until the dispatcher has ended its streams. */
    void stop() {
        inbox.close(dispatching::stop);
    }

    private void post(StreamObserver<?> answer, Runnable message) {
        if (!inbox.post(message)) {
            answer.onError(Dispatching.STOPPED.asRuntimeException());
        }
    }

    /**
     * With a cancel handler, gRPC drops the answer to a client that has cancelled; without one it would throw on the
     * loop's thread.
     */
    void answer(StreamObserver<?> observer, Runnable message) {
        ((ServerCallStreamObserver<?>) observer).setOnCancelHandler(() -> {});
        post(observer, message);
    }

    private <T> void stream(StreamObserver<T> observer, Consumer<Sink<T>> open) {
        // An empty message is enough when the client becomes ready: after each message the loop sends what is waiting.
        Sink<T> sink = new CallSink<>(
                observer,
                () -> loop.accept(() -> {}),
                gone -> loop.accept(() -> dispatching.cancelled(gone, clock.now())));
        post(observer, () -> open.accept(sink));
    }

    @Override
    public void session(SessionRequest request, StreamObserver<SessionMessage> observer) {
        if (!CallerCheck.known(observer)) {
            return;
        }
        Caller caller = Caller.current();
        stream(observer, sink -> dispatching.session(caller, request, sink, clock.now()));
    }

    @Override
    public void heartbeat(HeartbeatRequest request, StreamObserver<HeartbeatResponse> observer) {
        if (!CallerCheck.known(observer)) {
            return;
        }
        Caller caller = Caller.current();
        answer(observer, () -> dispatching.heartbeat(caller, request.getSessionId(), observer, clock.now()));
    }

    @Override
    public void updateTaskStatus(
            UpdateTaskStatusRequest request, StreamObserver<UpdateTaskStatusResponse> observer) {
        if (!CallerCheck.known(observer)) {
            return;
        }
        Caller caller = Caller.current();
        answer(
                observer,
                () -> dispatching.taskStatus(caller, request.getSessionId(), request.getUpdatesList(), observer));
    }

    @Override
    public void updateVolumeStatus(
            UpdateVolumeStatusRequest request, StreamObserver<UpdateVolumeStatusResponse> observer) {
        if (!CallerCheck.known(observer)) {
            return;
        }
        Caller caller = Caller.current();
        answer(
                observer,
                () -> dispatching.volumeStatus(caller, request.getSessionId(), request.getUpdatesList(), observer));
    }

    @Override
    public void assignments(AssignmentsRequest request, StreamObserver<AssignmentsMessage> observer) {
        if (!CallerCheck.known(observer)) {
            return;
        }
        Caller caller = Caller.current();
        stream(observer, sink -> dispatching.assignments(caller, request.getSessionId(), sink));
    }

    @Override
    public void tasks(TasksRequest request, StreamObserver<TasksMessage> observer) {
        if (!CallerCheck.known(observer)) {
            return;
        }
        Caller caller = Caller.current();
        stream(observer, sink -> dispatching.tasks(caller, request.getSessionId(), sink));
    }
}
