package io.osmia.client.trial;

import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.osmia.wire.osmia.TrialRequest;
import io.osmia.wire.osmia.TrialResponse;
import io.osmia.wire.osmia.TrialsGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The leader applies requests to a copy of its state, which it then discards. Only it knows all rules, the plugins, and the ports
 * of other services. For one thread.
 */
public final class Trial implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    /** Limits of the requests that are sent before their answers are read. A manager limits the memory of each caller. */
    private static final int BATCH_REQUESTS = 64;
    private static final int BATCH_BYTES = 256 << 10;

    private final Channel channel;
    private @Nullable BlockingClientCall<TrialRequest, TrialResponse> call;
    private boolean unsupported;
    private boolean halfClosed;

    public Trial(Channel channel) {
        this.channel = channel;
    }

    /** Empty if the manager runs SwarmKit, which has no trials. */
    public Optional<TrialResponse> run(TrialRequest request) {
        return runAll(List.of(request), false).map(List::getFirst);
    }

    /**
     * As {@link #run} for each request, but without a round trip for each.
     *
     * @param last whether no request will follow, which saves the round trip of {@link #close}
     */
    public Optional<List<TrialResponse>> runAll(List<TrialRequest> requests, boolean last) {
        if (unsupported) {
            return Optional.empty();
        }
        if (call == null) {
            call = TrialsGrpc.newBlockingV2Stub(channel).withDeadlineAfter(TIMEOUT).run();
        }
        try {
            return Optional.of(exchange(call, requests, last));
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

    private List<TrialResponse> exchange(BlockingClientCall<TrialRequest, TrialResponse> open,
            List<TrialRequest> requests, boolean last) throws StatusException, InterruptedException {
        List<TrialResponse> responses = new ArrayList<>();
        int unanswered = 0;
        int bytes = 0;
        for (TrialRequest request : requests) {
            if (unanswered == BATCH_REQUESTS || bytes >= BATCH_BYTES) {
                responses.addAll(read(open, unanswered));
                unanswered = 0;
                bytes = 0;
            }
            open.write(request);
            unanswered++;
            bytes += request.getSerializedSize();
        }
        if (last) {
            halfClose(open);
        }
        responses.addAll(read(open, unanswered));
        return responses;
    }

    private static List<TrialResponse> read(BlockingClientCall<TrialRequest, TrialResponse> open, int count)
            throws StatusException, InterruptedException {
        List<TrialResponse> responses = new ArrayList<>();
        while (responses.size() < count) {
            responses.add(Optional.ofNullable(open.read()).orElseThrow(
                    () -> Status.UNAVAILABLE.withDescription("the leader ended the check; try again")
                            .asRuntimeException()));
        }
        return responses;
    }

    private void halfClose(BlockingClientCall<TrialRequest, TrialResponse> open) {
        if (!halfClosed) {
            halfClosed = true;
            open.halfClose();
        }
    }

    /** Waits for the regular end of the call, so that the audit record does not show it as cancelled. */
    @Override
    public void close() {
        try {
            if (call != null) {
                halfClose(call);
                call.read();
            }
        } catch (StatusException e) {
            // Either run() has reported the failure, or all answers have arrived.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
