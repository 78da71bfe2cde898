package io.osmia.client.trial;

import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.osmia.wire.osmia.TrialRequest;
import io.osmia.wire.osmia.TrialResponse;
import io.osmia.wire.osmia.TrialsGrpc;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The leader applies requests to a copy of its state, which it then discards. Only it knows all rules, the plugins, and the ports
 * of other services. For one thread.
 */
public final class Trial implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final Channel channel;
    private @Nullable BlockingClientCall<TrialRequest, TrialResponse> call;
    private boolean unsupported;

    public Trial(Channel channel) {
        this.channel = channel;
    }

    /** Empty if the manager has no trials: SwarmKit, or an older version. */
    public Optional<TrialResponse> run(TrialRequest request) {
        if (unsupported) {
            return Optional.empty();
        }
        if (call == null) {
            call = TrialsGrpc.newBlockingV2Stub(channel).withDeadlineAfter(TIMEOUT).run();
        }
        try {
            call.write(request);
            return Optional.of(Optional.ofNullable(call.read()).orElseThrow(
                    () -> Status.UNAVAILABLE.withDescription("the leader ended the check; try again")
                            .asRuntimeException()));
        } catch (StatusException e) {
            unsupported = e.getStatus().getCode() == Status.Code.UNIMPLEMENTED;
            if (!unsupported) {
                throw e.getStatus().asRuntimeException();
            }
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Status.CANCELLED.withCause(e).asRuntimeException();
        }
    }

    /** Waits for the regular end of the call, so that the audit record does not show it as cancelled. */
    @Override
    public void close() {
        try {
            if (call != null) {
                call.halfClose();
                call.read();
            }
        } catch (StatusException e) {
            // Either run() has reported the failure, or all answers have arrived.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
