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
 * @param withEngine whether the workload ended because its engine stopped; such an end fails no update, and completes no task
 */
public record TaskExit(OptionalInt code, String message, Instant at, boolean withEngine) {

    /** Message for a workload that was killed because it exceeded its memory limit. */
    public static final String OUT_OF_MEMORY = "out of memory";

    /** Message for a workload that was stopped because its health check failed. */
    public static final String UNHEALTHY = "unhealthy container";

    /** Message for a workload that ended with its engine. */
    public static final String ENGINE_STOPPED = "its engine has stopped";

    /** An end that counts as {@link #withEngine} if its message is {@link #ENGINE_STOPPED}. */
    public TaskExit(OptionalInt code, String message, Instant at) {
        this(code, message, at, ENGINE_STOPPED.equals(message));
    }

    /** An end with this exit code, at this moment. */
    public static TaskExit of(int code) {
        return new TaskExit(OptionalInt.of(code), "", Instant.now());
    }
}
