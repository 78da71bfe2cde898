package io.osmia.control.internal.machines;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.Context;
import io.grpc.stub.ServerCallStreamObserver;
import io.osmia.model.NodeCondition;
import io.osmia.transport.Caller;
import io.osmia.wire.osmia.MachineQuery;
import io.osmia.wire.osmia.MachineReport;
import io.osmia.wire.osmia.NodeSpace;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class MachineCallTest {

    private static final class Silent extends ServerCallStreamObserver<MachineQuery> {

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public boolean isReady() {
            return false;
        }

        @Override
        public void setOnCancelHandler(Runnable handler) {}

        @Override
        public void setCompression(String name) {}

        @Override
        public void setOnReadyHandler(Runnable handler) {}

        @Override
        public void disableAutoInboundFlowControl() {}

        @Override
        public void request(int count) {}

        @Override
        public void setMessageCompression(boolean on) {}

        @Override
        public void onNext(MachineQuery query) {}

        @Override
        public void onError(Throwable cause) {}

        @Override
        public void onCompleted() {}
    }

    @Test
    void fiveMissedMeasurementsAreAConditionUntilTheNextAnswer() throws Exception {
        MachineCall call = Context.current().withValue(Caller.KEY, new Caller("n", "swarm-worker", "c", "", false))
                .call(() -> new MachineCall(new Silent(), () -> Instant.EPOCH, () -> {}));
        for (int query = 1; query <= 5; query++) {
            assertThat(call.conditions()).isEmpty();
            call.measure();
            call.onNext(MachineReport.newBuilder().setQueryId(query).setError("it did not answer").build());
        }
        assertThat(call.conditions().orElseThrow()).containsOnlyKeys(NodeCondition.UNMEASURED.label());

        call.measure();
        call.onNext(MachineReport.newBuilder().setQueryId(6).setSpace(NodeSpace.getDefaultInstance()).build());
        assertThat(call.conditions().orElseThrow()).isEmpty();
    }
}
