package io.osmia.wire;

import com.google.protobuf.Timestamp;
import java.time.Duration;
import java.time.Instant;

/**
 * Converts between protobuf's and Java's times. Values out of range are clamped, so that an invalid number from a
 * client or a worker cannot stop a control loop.
 */
public final class Times {

    /** The range of a protobuf timestamp: the years 1 to 9999. */
    private static final long FIRST_SECOND = -62_135_596_800L;

    private static final long LAST_SECOND = 253_402_300_799L;
    private static final long MOST_SECONDS = 315_576_000_000L;

    private Times() {}

    public static Instant of(Timestamp time) {
        return Instant.ofEpochSecond(Math.clamp(time.getSeconds(), FIRST_SECOND, LAST_SECOND), time.getNanos());
    }

    public static Timestamp of(Instant time) {
        return Timestamp.newBuilder()
                .setSeconds(time.getEpochSecond())
                .setNanos(time.getNano())
                .build();
    }

    public static Duration of(com.google.protobuf.Duration time) {
        return Duration.ofSeconds(Math.clamp(time.getSeconds(), -MOST_SECONDS, MOST_SECONDS), time.getNanos());
    }

    public static com.google.protobuf.Duration of(Duration time) {
        return com.google.protobuf.Duration.newBuilder()
                .setSeconds(time.getSeconds())
                .setNanos(time.getNano())
                .build();
    }
}
