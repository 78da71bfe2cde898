package io.osmia.api.executor;

import java.time.Instant;
import java.util.OptionalInt;

/**
 * The end of a workload.
 *
 * @param code exit code 0 to 255, 128+n for death by signal n; empty when it cannot be determined
 * @param message additional information, e.g. {@code out of memory} when the memory limit was exceeded, {@code
 *     unhealthy container}, {@code exit status unknown}; empty otherwise
 * @param at time of the end, as precisely as it is known
 */
public record TaskExit(OptionalInt code, String message, Instant at) {

    /** Message for a workload that was killed because it exceeded its memory limit. */
    public static final String OUT_OF_MEMORY = "out of memory";

    /** Message for a workload that was stopped because its health check failed. */
    public static final String UNHEALTHY = "unhealthy container";

    /** Message for a workload that ended with its engine. Such an end fails no update, and completes no task. */
    public static final String ENGINE_STOPPED = "its engine has stopped";

    /** An end with this exit code, at this moment. */
    public static TaskExit of(int code) {
        return new TaskExit(OptionalInt.of(code), "", Instant.now());
    }
}
