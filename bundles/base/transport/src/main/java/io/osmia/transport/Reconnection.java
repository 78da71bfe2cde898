package io.osmia.transport;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Optional;

/** Waits for the other end of a transfer whose connection has broken. */
public final class Reconnection {

    /** How long a transfer waits. It covers the restart of a switch or a router, and the election after it. */
    public static final Duration LIMIT = Duration.ofMinutes(3);

    private static final Duration PAUSE = Duration.ofSeconds(1);

    @FunctionalInterface
    public interface Attempt<T> {
        T make() throws StatusException, InterruptedException;
    }

    private Reconnection() {}

    /** Whether a lost connection or a change of the leader can cause the status. */
    public static boolean isOutage(Status status) {
        return switch (status.getCode()) {
            case UNAVAILABLE, DEADLINE_EXCEEDED, ABORTED -> true;
            case UNKNOWN -> true; // SwarmKit's code for a cluster without a leader
            default -> false;
        };
    }

    /**
     * Repeats the attempt while the failure is an outage. Empty after any other failure, after {@link #LIMIT}, after an interrupt, which
     * stays set, or once the gRPC context has ended.
     */
    public static <T> Optional<T> after(Status failure, Attempt<T> attempt) {
        long end = System.nanoTime() + LIMIT.toNanos();
        Status last = failure;
        while (isOutage(last) && end - System.nanoTime() > 0 && !Context.current().isCancelled()) {
            try {
                Thread.sleep(PAUSE);
                return Optional.of(attempt.make());
            } catch (StatusException | StatusRuntimeException e) {
                last = Status.fromThrowable(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                break;
            }
        }
        return Optional.empty();
    }
}
