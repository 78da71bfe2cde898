package io.osmia.control.internal.rules;

import com.google.protobuf.Duration;
import com.google.protobuf.util.Durations;
import io.grpc.Status;
import io.osmia.control.Refusal;
import java.util.Optional;

/** Checks of durations. A duration that passes {@link #readable} fits into 64 bits of nanoseconds. */
final class DurationRules {

    private static final long MOST_SECONDS = Long.MAX_VALUE / 1_000_000_000L;

    private DurationRules() {}

    /** Refuses an invalid duration, with the status code of SwarmKit's failed conversion (rule 1.4.2). */
    static Optional<Refusal> readable(Duration duration) {
        return isReadable(duration)
                ? Optional.empty()
                : Optional.of(new Refusal(
                        Status.Code.UNKNOWN,
                        "duration: seconds:" + duration.getSeconds() + " nanos:" + duration.getNanos()
                                + " is out of range"));
    }

    static boolean isReadable(Duration duration) {
        return Durations.isValid(duration) && Math.abs(duration.getSeconds()) < MOST_SECONDS;
    }

    /** Refuses an invalid duration, and a negative duration with this text. */
    static Optional<Refusal> notNegative(Duration duration, String text) {
        return Refusal.first(
                () -> readable(duration), () -> Refusal.when(Durations.isNegative(duration), text));
    }

    static boolean less(Duration duration, Duration bound) {
        return Durations.compare(duration, bound) < 0;
    }

    static boolean isZero(Duration duration) {
        return duration.getSeconds() == 0 && duration.getNanos() == 0;
    }
}
