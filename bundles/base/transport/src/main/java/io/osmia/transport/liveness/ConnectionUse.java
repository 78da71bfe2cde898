package io.osmia.transport.liveness;

import java.time.Duration;

/** The purpose of a connection, which decides how long a {@link ConnectionWatch} waits for it (rule 8.11.2). */
public enum ConnectionUse {
    /** Raft repeats its messages, and needs a new connection before a follower gives up its leader (rule 8.1.3). */
    RAFT(Duration.ofSeconds(2), Duration.ofSeconds(2), Duration.ofSeconds(30)),

    /** A forwarded write cannot be repeated, so TCP gets the time for one more retransmission. */
    FORWARDING(Duration.ofSeconds(4), Duration.ofSeconds(4), Duration.ofSeconds(30)),

    /** A client that knows further managers. */
    CLIENT_OF_SEVERAL(Duration.ofSeconds(4), Duration.ofSeconds(30), Duration.ofSeconds(30)),

    /** A client without another manager. The times are those of Linux, so a terminal survives each outage that TCP survives. */
    CLIENT_OF_ONE(Duration.ofSeconds(4), Duration.ofMinutes(2), Duration.ofMinutes(15));

    private final Duration shortestGrace;
    private final Duration longestGrace;
    private final Duration longestOutage;

    ConnectionUse(Duration shortestGrace, Duration longestGrace, Duration longestOutage) {
        this.shortestGrace = shortestGrace;
        this.longestGrace = longestGrace;
        this.longestOutage = longestOutage;
    }

    /**
     * The wait for a silent connection after a new one has worked. TCP doubles its pauses, so its next retransmission can take as long as
     * the silence so far.
     */
    Duration graceAfter(Duration silence) {
        return Duration.ofNanos(Math.clamp(silence.toNanos(), shortestGrace.toNanos(), longestGrace.toNanos()));
    }

    /** The wait for a silent connection while new ones do not work either. */
    Duration longestOutage() {
        return longestOutage;
    }
}
