package io.osmia.transport;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

/**
 * The leader's end of a {@link StandingCall}: it cannot call a node, so it sends its orders on a call that the node keeps open.
 * Thread-safe; sending holds this object's lock.
 *
 * @param <I> from the node
 * @param <O> to the node
 */
public class NodeCall<I, O> implements StreamObserver<I> {

    private final String nodeId = Caller.current().nodeId();
    private final ServerCallStreamObserver<O> call;
    private volatile Runnable unregister = () -> {};
    private boolean over; // guarded by this

    /** Has to be created in the gRPC handler, before the handler returns. */
    public NodeCall(StreamObserver<O> orders) {
        call = (ServerCallStreamObserver<O>) orders;
    }

    final void registered(Runnable removal) {
        unregister = removal;
        call.setOnCancelHandler(() -> end(Status.CANCELLED));
        call.setOnReadyHandler(this::ready);
    }

    public final String nodeId() {
        return nodeId;
    }

    /** False if the call has ended. */
    public final synchronized boolean send(O message) {
        if (!over && !call.isCancelled()) {
            call.onNext(message);
        }
        return !over;
    }

    /** Whether another message can be sent without buffering it. */
    public final boolean isReady() {
        return call.isReady();
    }

    /** Called when the call accepts messages again after it was full. */
    protected void ready() {}

    /** Ends this call, because its node has made another one. */
    protected void displaced() {
        end(Status.ABORTED.withDescription("the node has called again"));
    }

    /** Called once, without a lock; the status is CANCELLED if the node has left. */
    protected void ended(Status why) {}

    @Override
    public void onNext(I message) {}

    @Override
    public final void onError(Throwable cause) {
        end(Status.CANCELLED);
    }

    @Override
    public final void onCompleted() {
        end(Status.CANCELLED);
    }

    final void end(Status why) {
        synchronized (this) {
            if (over) {
                return;
            }
            over = true;
        }
        unregister.run();
        if (!call.isCancelled()) {
            call.onError(why.asException());
        }
        ended(why);
    }
}
