package io.osmia.dispatcher.internal;

import io.grpc.stub.StreamObserver;
import io.osmia.wire.osmia.ListEvidenceRequest;
import io.osmia.wire.osmia.ListEvidenceResponse;
import io.osmia.wire.osmia.NodesGrpc;

/** The gRPC side of {@link Evidence}; the dispatcher's loop answers the calls. */
final class EvidenceService extends NodesGrpc.NodesImplBase {

    private final Dispatching dispatching;
    private final DispatcherService calls;

    EvidenceService(Dispatching dispatching, DispatcherService calls) {
        this.dispatching = dispatching;
        this.calls = calls;
    }

    @Override
    public void listEvidence(ListEvidenceRequest request, StreamObserver<ListEvidenceResponse> observer) {
        calls.answer(observer, () -> dispatching.evidence(request.getNodeIdsList(), observer));
    }
}
