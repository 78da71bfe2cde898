package io.osmia.dispatcher.internal.execs;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.osmia.wire.osmia.ExecInput;
import io.osmia.wire.osmia.ExecOutput;
import io.osmia.wire.osmia.ExecOutput.OutputCase;
import org.jspecify.annotations.Nullable;

/** Connects the two calls of one exec: that of the client, and that of the node once the node answers. */
final class ExecBridge {

    private final ServerCallStreamObserver<ExecOutput> client;
    private final ExecInput start;
    private final String nodeId;
    private final Runnable ended;
    // the following are guarded by this
    private @Nullable ServerCallStreamObserver<ExecInput> node;
    private @Nullable Relay<ExecInput> input;
    private @Nullable Relay<ExecOutput> output;
    private boolean inputEnded;
    private boolean over;

    /**
     * @param start the first message of the client
     * @param ended called when both calls have ended
     */
    ExecBridge(ServerCallStreamObserver<ExecOutput> client, ExecInput start, String nodeId, Runnable ended) {
        this.client = client;
        this.start = start;
        this.nodeId = nodeId;
        this.ended = ended;
    }

    String nodeId() {
        return nodeId;
    }

    /** Connects the node's call; false if the exec has ended or has a node's call already. */
    synchronized boolean answered(ServerCallStreamObserver<ExecInput> call) {
        if (over || node != null) {
            return false;
        }
        node = call;
        input = new Relay<>(client, call);
        output = new Relay<>(call, client);
        input.pass(start);
        if (inputEnded) {
            call.onNext(ExecInput.newBuilder().setEnd(true).build());
        }
        call.request(1);
        return true;
    }

    /** Ends the exec if the node has not answered within its time limit. */
    synchronized void late() {
        if (node == null) {
            end(Status.UNAVAILABLE.withDescription("node " + nodeId + " does not answer; try again"));
        }
    }

    synchronized void fromClient(ExecInput message) {
        if (!over && input != null) {
            input.pass(message);
        }
    }

    synchronized void inputEnds() {
        inputEnded = true;
        if (!over && node != null) {
            node.onNext(ExecInput.newBuilder().setEnd(true).build());
        }
    }

    synchronized void fromNode(ExecOutput message) {
        if (over || output == null) {
            return;
        }
        if (message.getOutputCase() == OutputCase.REFUSAL) {
            end(Status.FAILED_PRECONDITION.withDescription(message.getRefusal()));
            return;
        }
        output.pass(message);
        if (message.getOutputCase() == OutputCase.EXIT_CODE) {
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

    /** Ends both calls. The node ends the program when its call ends. */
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
