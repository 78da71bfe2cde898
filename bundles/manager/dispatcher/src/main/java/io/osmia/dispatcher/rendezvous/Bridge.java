package io.osmia.dispatcher.rendezvous;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Connects the call of a client with that of the node, once the node answers. */
final class Bridge<I, O> {

    private final Protocol<I, O> protocol;
    private final ServerCallStreamObserver<O> client;
    private final I start;
    private final String nodeId;
    private final Runnable ended;
    // the following are guarded by this
    private @Nullable ServerCallStreamObserver<I> node;
    private @Nullable Relay<I> input;
    private @Nullable Relay<O> output;
    private boolean inputEnded;
    private boolean over;

    /**
     * @param start the first message of the client
     * @param ended called when both calls have ended
     */
    Bridge(Protocol<I, O> protocol, ServerCallStreamObserver<O> client, I start, String nodeId, Runnable ended) {
        this.protocol = protocol;
        this.client = client;
        this.start = start;
        this.nodeId = nodeId;
        this.ended = ended;
    }

    String nodeId() {
        return nodeId;
    }

    /** Connects the node's call; false if the bridge has ended or has a node's call already. */
    synchronized boolean answered(ServerCallStreamObserver<I> call) {
        if (over || node != null) {
            return false;
        }
        node = call;
        input = new Relay<>(client, call);
        output = new Relay<>(call, client);
        input.pass(start);
        if (inputEnded) {
            call.onNext(protocol.endOfInput());
        }
        call.request(1);
        return true;
    }

    synchronized boolean isAnswered() {
        return node != null;
    }

    synchronized void fromClient(I message) {
        if (!over && input != null) {
            protocol.onInput(start, message);
            input.pass(message);
        }
    }

    synchronized void inputEnds() {
        inputEnded = true;
        if (!over && node != null) {
            node.onNext(protocol.endOfInput());
        }
    }

    synchronized void fromNode(O message) {
        if (over || output == null) {
            return;
        }
        protocol.onOutput(start, message);
        Optional<Status> failure = protocol.failure(message);
        if (failure.isPresent()) {
            end(failure.get());
            return;
        }
        output.pass(message);
        if (protocol.isLast(message)) {
            end(Status.OK);
        }
    }

    synchronized void clientReady() {
        if (output != null) {
            output.ready();
        }
    }

    synchronized void nodeReady() {
        if (input != null) {
            input.ready();
        }
    }

    void nodeLost() {
        end(protocol.lost(nodeId));
    }

    /** Ends both calls. The node ends its work when its call ends. */
    synchronized void end(Status why) {
        if (over) {
            return;
        }
        over = true;
        ended.run();
        if (!client.isCancelled()) {
            if (why.isOk()) {
                client.onCompleted();
            } else {
                client.onError(why.asException());
            }
        }
        if (node != null && !node.isCancelled()) {
            node.onCompleted();
        }
    }
}
