package io.osmia.executor.docker.internal;

import com.fasterxml.jackson.databind.JsonNode;
import io.osmia.api.executor.ExecutorTask;
import java.util.Locale;
import java.util.Optional;

/**
 * Detects limits that the engine cannot enforce: it creates the container without them and only adds a warning to its
 * response.
 */
final class DiscardedLimits {

    private DiscardedLimits() {}

    /**
     * @param created the engine's response to the request that created the container
     */
    static Optional<String> limit(JsonNode created, ExecutorTask task) {
        for (JsonNode warning : created.path("Warnings")) {
            String text = warning.asText().toLowerCase(Locale.ROOT);
            // The engine warns about missing swap limits for every memory limit; that only matters if the task has a
            // swap limit.
            boolean swap = text.contains("without swap") && task.resources().swapBytes().orElse(-1) >= 0;
            if (swap || text.contains("discarded")) {
                return Optional.of(warning.asText());
            }
        }
        return Optional.empty();
    }
}
