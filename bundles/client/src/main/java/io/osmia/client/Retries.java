package io.osmia.client;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.transport.Backoff;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.RefusalReason;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The attempts of one operation while the cluster has no leader or the manager is unreachable. For one thread. */
final class Retries {

    private static final Duration FIRST_PAUSE = Duration.ofMillis(50);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

    /** Managers report these with the code UNKNOWN, as SwarmKit does (rule 8.6). */
    private static final Set<RefusalCode> TEMPORARY =
            Set.of(RefusalCode.LEADER_CHANGED, RefusalCode.OUTCOME_UNKNOWN, RefusalCode.STORE_STOPPED);

    private final OsmiaClient client;
    private @Nullable Instant firstFailure;
    private int failures;

    Retries(OsmiaClient client) {
        this.client = client;
    }

    /** Whether the failure is due to the state of a manager and not to the request. */
    static boolean isTemporary(StatusRuntimeException failure) {

        Status.Code code = failure.getStatus().getCode();
        return code == Status.Code.UNAVAILABLE || code == Status.Code.DEADLINE_EXCEEDED
                || (code == Status.Code.UNKNOWN && TEMPORARY.contains(RefusalReason.of(failure).code()));
    }

    <T> T run(Supplier<T> attempt) {
        while (true) {
            try {
                return attempt.get();
            } catch (StatusRuntimeException e) {
                pauseAfter(e);
            }
        }
    }

    /** Waits before the next attempt. Throws the failure if it is not temporary, or the client's retry time is over. */
    void pauseAfter(StatusRuntimeException failure) {
        if (!isTemporary(failure) || client.retryTime().isZero()) {
            throw failure;
        }
        Instant now = client.now();
        if (firstFailure == null) {
            firstFailure = now;
        }
        if (Duration.between(firstFailure, now).compareTo(client.retryTime()) >= 0) {
            throw failure;
        }
        client.sleep(Backoff.doubling(FIRST_PAUSE, ++failures, LONGEST_PAUSE));
    }

    /** Whether an attempt has failed, so that a write may have been committed without an answer. */
    boolean hasRetried() {
        return failures > 0;
    }
}
