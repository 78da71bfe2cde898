package io.osmia.ca.internal.server;

import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.osmia.wire.swarmkit.IssuanceStatus;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeCertificateStatusResponse;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** A call that waits for the result of a node's certificate request. It is answered once, by any thread. */
final class StatusCall {

    private final String nodeId;
    private final StreamObserver<NodeCertificateStatusResponse> caller;
    private final Consumer<StatusCall> ended;
    private final AtomicBoolean over = new AtomicBoolean();

    /**
     * @param ended called once, before the answer is sent; also when the client has cancelled
     */
    StatusCall(String nodeId, StreamObserver<NodeCertificateStatusResponse> caller, Consumer<StatusCall> ended) {
        this.nodeId = nodeId;
        this.caller = caller;
        this.ended = ended;
    }

    String nodeId() {
        return nodeId;
    }

    /** Whether the state of the node's request is final (rule 7.7.6). */
    static boolean isFinal(Node node) {
        return switch (node.getCertificate().getStatus().getState()) {
            case ISSUED, FAILED, ROTATE -> true;
            default -> false;
        };
    }

    void answer(Node node) {
        if (end()) {
            IssuanceStatus status = node.getCertificate().getStatus();
            caller.onNext(NodeCertificateStatusResponse.newBuilder()
                    .setStatus(status)
                    .setCertificate(node.getCertificate())
                    .build());
            caller.onCompleted();
        }
    }

    void refuse(StatusRuntimeException refusal) {
        if (end()) {
            caller.onError(refusal);
        }
    }

    /** The client has cancelled; nothing is sent any more. */
    void forget() {
        end();
    }

    private boolean end() {
        boolean first = over.compareAndSet(false, true);
        if (first) {
            ended.accept(this);
        }
        return first;
    }
}
