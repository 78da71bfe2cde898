package io.osmia.orchestrator.internal.update;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A slot that is being updated.
 *
 * @param task id of its new task
 * @param since start of the update delay; null while the new task is not ready
 */
record SlotProgress(String task, @Nullable Instant since) {}
