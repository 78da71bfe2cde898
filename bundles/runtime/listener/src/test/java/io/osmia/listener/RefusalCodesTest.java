package io.osmia.listener;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.osmia.listener.services.ListenerKind;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.RefusalReason;
import io.osmia.wire.swarmkit.ControlGrpc;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.CreateServiceResponse;
import org.junit.jupiter.api.Test;

class RefusalCodesTest extends TwoManagers {

    @Test
    void theReasonOfARefusalReachesTheClientOfAFollower() {
        RefusalReason reason = RefusalCode.PORT_IN_USE.about("web");
        leader.services.removeService(leader.services.offers(ListenerKind.LOCAL).getFirst().service());
        leader.offer(new ControlGrpc.ControlImplBase() {
            @Override
            public void createService(CreateServiceRequest request, StreamObserver<CreateServiceResponse> answer) {
                answer.onError(reason.on(Status.INVALID_ARGUMENT.withDescription("any text")).asException());
            }
        });

        assertThatThrownBy(
                () -> control(follower.plain("localhost")).createService(CreateServiceRequest.getDefaultInstance()))
                .hasMessage("INVALID_ARGUMENT: any text").extracting(RefusalReason::of).isEqualTo(reason);
    }
}
