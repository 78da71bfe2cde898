package io.osmia.executor.docker.internal;

import io.osmia.api.executor.ExecutorException;
import java.util.List;
import java.util.Locale;

/** Decides what a failure of the engine means for a task: retry or permanent failure. */
final class EngineFailures {

    /** Error messages that are due to the engine's current state, not to the task. */
    private static final List<String> PASSING = List.of(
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

    private EngineFailures() {}

    static ExecutorException of(String taskId, String doing, EngineException e) {
        return new ExecutorException(
                "docker: task " + taskId + ": cannot " + doing + ": " + e.getMessage(), temporary(e), e);
    }

    static boolean temporary(EngineException e) {
        if (e.kind() != EngineException.Kind.REFUSED) {
            return true;
        }
        if (e.status() == 503 || e.status() == 429) {
            return true;
        }
        String text = String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT);
        if (e.status() == 400 && text.startsWith("client version")) {
            return true; // the engine was replaced by one with another API version
        }
        // A port that is in use is a permanent failure of this task: its replacement may get a node where the port is
        // free.
        return e.status() >= 500 && PASSING.stream().anyMatch(text::contains);
    }
}
