package io.osmia.scheduler.internal.filter;

import io.osmia.model.ExecutorNeed;
import io.osmia.wire.swarmkit.TaskSpec;
import java.util.HashMap;
import java.util.Map;

/** Remembers which executor an image needs: to parse its name takes longer than to place a task. Used by one thread at a time. */
public final class ExecutorNeeds {
    /** Far more than a cluster has images. */
    private static final int REMEMBERED = 10_000;

    private final Map<String, ExecutorNeed> byImage = new HashMap<>();

    public ExecutorNeed of(TaskSpec spec) {
        if (spec.hasGeneric() || spec.hasAttachment()) {
            return ExecutorNeed.of(spec);
        }
        if (byImage.size() > REMEMBERED) {
            byImage.clear();
        }
        return byImage.computeIfAbsent(spec.getContainer().getImage(), image -> ExecutorNeed.of(spec));
    }
}
