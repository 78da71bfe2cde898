package io.osmia.importer.internal;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.osmia.wire.osmia.TrialRequest;
import io.osmia.wire.osmia.TrialResponse;
import io.osmia.wire.osmia.TrialsGrpc;
import java.time.Duration;

/** A call of {@code osmia.v1.Trials}: the leader applies requests to a copy of the state, which it then discards. */
public final class Trial implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final BlockingClientCall<TrialRequest, TrialResponse> call;

    public Trial(Channel channel) {
        call = TrialsGrpc.newBlockingV2Stub(channel).withDeadlineAfter(TIMEOUT).run();
    }

    /** @param request one of the requests in {@link TrialRequest} */
    TrialResponse run(Message request) {
        FieldDescriptor field = TrialRequest.getDescriptor().getFields().stream()
                .filter(change -> change.getMessageType().equals(request.getDescriptorForType()))
                .findFirst()
                .orElseThrow();
        try {
            call.write(TrialRequest.newBuilder().setField(field, request).build());
            TrialResponse response = call.read();
            if (response == null) {
                throw Status.UNAVAILABLE.withDescription("the leader ended the check; try again").asRuntimeException();
            }
            return response;
        } catch (StatusException e) {
            throw e.getStatus().getCode() == Status.Code.UNIMPLEMENTED ? tooOld() : e.getStatus().asRuntimeException();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Status.CANCELLED.withCause(e).asRuntimeException();
        }
    }

    private static RuntimeException tooOld() {
        return Status.FAILED_PRECONDITION
                .withDescription("the manager or its leader is too old to check an import; upgrade the managers first")
                .asRuntimeException();
    }

    /** Waits for the regular end of the call, so that the audit record does not show it as cancelled. */
    @Override
    public void close() {
        try {
            call.halfClose();
            call.read();
        } catch (StatusException e) {
            // Either run() has reported the failure, or all answers have arrived.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
