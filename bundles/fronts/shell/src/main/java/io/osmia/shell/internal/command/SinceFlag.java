package io.osmia.shell.internal.command;

import io.osmia.client.text.PointInTime;
import java.time.Instant;
import java.time.ZoneId;

/** The option {@code --since}. */
public final class SinceFlag {
    private SinceFlag() {}

    /** Parses a time, or a duration before now. A time without a zone is local time. */
    public static Instant parse(String value, Instant now) {
        try {
            return PointInTime.parse(value, now, ZoneId.systemDefault());
        } catch (IllegalArgumentException e) {
            throw Failure.usage("--since: " + e.getMessage());
        }
    }
}
