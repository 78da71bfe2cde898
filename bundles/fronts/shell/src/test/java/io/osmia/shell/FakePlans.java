package io.osmia.shell;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.osmia.wire.osmia.GetPlanRequest;
import io.osmia.wire.osmia.GetPlanResponse;
import io.osmia.wire.osmia.PlansGrpc;
import org.jspecify.annotations.Nullable;

/** Records the last request for a plan. Without an answer it behaves as a SwarmKit manager. */
final class FakePlans extends PlansGrpc.PlansImplBase {

    volatile GetPlanRequest asked = GetPlanRequest.getDefaultInstance();
    volatile @Nullable GetPlanResponse answer;

    @Override
    public void getPlan(GetPlanRequest request, StreamObserver<GetPlanResponse> response) {
        asked = request;
        if (answer == null) {
            response.onError(Status.UNIMPLEMENTED.withDescription("Method not found: osmia.v1.Plans/GetPlan")
                    .asRuntimeException());
            return;
        }
        response.onNext(answer);
        response.onCompleted();
    }
}
