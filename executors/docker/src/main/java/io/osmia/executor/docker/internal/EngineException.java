package io.osmia.executor.docker.internal;

import io.osmia.api.executor.ExecutorException;
import java.io.Serial;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A call of the engine has failed. */
final class EngineException extends ExecutorException {

    @Serial
    private static final long serialVersionUID = 1L;

    /** Error messages that are due to the engine's current state, not to the task. */
    private static final List<String> PASSING = List.of(
            NetworkHook.REFUSAL.toLowerCase(Locale.ROOT),
            "no space left",
            "shutting down",
            "is starting up",
            "containerd.sock",
            "transport is closing",
            "client connection is closing",
            "context canceled",
            "context deadline exceeded",
            "deadline exceeded",
            "too many open files",
            "resource temporarily unavailable");

    /** The kind of failure. */
    enum Kind {
        /** The connection could not be made or was broken, or the server is not a supported engine. */
        UNREACHABLE,
        /** There was no response in time. */
        TIMEOUT,
        /** This executor was detached. */
        DETACHED,
        /** The engine has refused the request. */
        REFUSED
    }

    private final Kind kind;
    private final int status;

    private EngineException(Kind kind, int status, String message, @Nullable Throwable cause) {
        super(message, kind != Kind.REFUSED || passes(status, message.toLowerCase(Locale.ROOT)));
        initCause(cause);
        this.kind = kind;
        this.status = status;
    }

    static EngineException unreachable(String message, @Nullable Throwable cause) {
        return new EngineException(Kind.UNREACHABLE, 0, message, cause);
    }

    static EngineException timeout(String message) {
        return new EngineException(Kind.TIMEOUT, 0, message, null);
    }

    static EngineException detached() {
        return new EngineException(Kind.DETACHED, 0, "the executor is being replaced", null);
    }

    static EngineException refused(int status, String message) {
        return new EngineException(Kind.REFUSED, status, message, null);
    }

    /** Whether the same request may succeed later. */
    private static boolean passes(int status, String text) {
        if (status == 400 && text.startsWith("client version")) {
            return true; // the engine was replaced by one with another API version
        }
        // A port that is in use is a permanent failure of this task: its replacement may get a node where the port is free.
        return status == 503 || status == 429 || (status >= 500 && PASSING.stream().anyMatch(text::contains));
    }

    /** This failure, with the task and the step in its message. */
    ExecutorException ofTask(String taskId, String doing) {
        return new ExecutorException("docker: task " + taskId + ": cannot " + doing + ": " + getMessage(), temporary(),
                this);
    }

    Kind kind() {
        return kind;
    }

    /** HTTP status of a refusal; otherwise 0. */
    int status() {
        return status;
    }

    boolean notFound() {
        return status == 404;
    }

    boolean conflict() {
        return status == 409;
    }
}
