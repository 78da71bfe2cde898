package io.osmia.dispatcher.internal;

import java.time.Duration;

/**
 * The dispatcher's times and limits (rule 6.1).
 *
 * @param heartbeat heartbeat period when the cluster sets none
 * @param epsilon each period varies by a random amount in [-epsilon, +epsilon)
 * @param grace how many periods of silence make a READY node DOWN
 * @param graceUnknown how many periods of silence make an UNKNOWN node DOWN
 * @param registrations how many registrations of one node are accepted within the window
 * @param registrationWindow the count restarts when the last accepted registration is older than this
 * @param orphanAfter how long a node has to be DOWN before its tasks are ORPHANED
 * @param quiet longest delay of a write or message while many of them arrive
 * @param writesAtOnce how many queued writes are written without waiting
 * @param changesAtOnce how many assignment changes are sent without waiting
 */
public record Timing(
        Duration heartbeat,
        Duration epsilon,
        int grace,
        int graceUnknown,
        int registrations,
        Duration registrationWindow,
        Duration orphanAfter,
        Duration quiet,
        int writesAtOnce,
        int changesAtOnce) {

    public static final Timing DEFAULT = new Timing(
            Duration.ofSeconds(5),
            Duration.ofMillis(500),
            3,
            6,
            3,
            Duration.ofSeconds(8),
            Duration.ofHours(24),
            Duration.ofMillis(100),
            10_000,
            100);
}
