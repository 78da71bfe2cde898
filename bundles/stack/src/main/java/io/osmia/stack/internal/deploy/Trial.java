package io.osmia.stack.internal.deploy;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.osmia.client.OsmiaClient;
import io.osmia.stack.Change;
import io.osmia.stack.StackException;
import io.osmia.stack.internal.yaml.Findings;
import io.osmia.wire.osmia.TrialRequest;
import io.osmia.wire.osmia.TrialResponse;
import io.osmia.wire.osmia.TrialsGrpc;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The leader applies requests to a copy of its state. Only it knows all rules, the plugins, and the ports of other services. */
final class Trial implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final OsmiaClient client;
    private @Nullable BlockingClientCall<TrialRequest, TrialResponse> call;
    private boolean unsupported;

    Trial(OsmiaClient client) {
        this.client = client;
    }

    /** Empty if the manager has no trials: SwarmKit, or an older version. */
    Optional<TrialResponse> run(TrialRequest request) {
        if (unsupported) {
            return Optional.empty();
        }
        if (call == null) {
            call = TrialsGrpc.newBlockingV2Stub(client.channel()).withDeadlineAfter(TIMEOUT).run();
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

    /** Adds the refusals to the findings. A service that refers to a refused object is not tried. */
    void check(List<Change> changes, Findings findings) {
        CreatedIds ids = new CreatedIds();
        for (Change change : changes) {
            if (!ids.knowsReferencesOf(change)) {
                continue;
            }
            Optional<TrialResponse> response = run(ids.request(change));
            if (response.isEmpty()) {
                findings.warn(
                        "this manager cannot check the changes beforehand, so a refusal may leave the stack half deployed");
                return;
            }
            String refusal = response.get().getRefusal();
            if (refusal.isEmpty()) {
                ids.put(change, response.get().getId());
            } else if (!refusal.equals(Writer.STALE_VERSION)) {
                findings.add(new StackException((change.origin().isEmpty() ? "" : change.origin() + ": ") + "cannot "
                        + change + ": " + refusal));
            }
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
