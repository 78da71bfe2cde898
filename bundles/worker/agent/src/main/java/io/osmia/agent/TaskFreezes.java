package io.osmia.agent;

import io.osmia.api.executor.ExecutorException;
import java.time.Duration;
import java.util.List;

/** Pauses tasks of this node for a backup (rule 6.14.14). Thread-safe. */
public interface TaskFreezes {

    /** @throws ExecutorException when the executor of one of the tasks cannot pause it */
    void requireSupport(List<String> taskIds) throws ExecutorException;

    /**
     * Returns when none of the tasks runs. After a failure all continue.
     *
     * @param pauseId names the pause for {@link #thaw}
     * @param limit after this time the tasks continue in any case
     */
    void freeze(String pauseId, List<String> taskIds, Duration limit) throws ExecutorException, InterruptedException;

    /**
     * Lets the tasks continue, and returns the length of the pause.
     *
     * @throws ExecutorException when one of them may have run before this call
     */
    Duration thaw(String pauseId) throws ExecutorException, InterruptedException;
}
