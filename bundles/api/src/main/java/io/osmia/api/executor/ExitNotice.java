package io.osmia.api.executor;

import java.util.concurrent.CompletionStage;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Optional interface of a {@link TaskController} that can tell when its workload has ended. Without it, each running task keeps a
 * thread of the node in {@link TaskController#await}.
 */
@ConsumerType
public interface ExitNotice {

    /**
     * The node calls {@link TaskController#await} only after the returned stage has completed, normally or exceptionally. It has
     * to complete at the latest when the workload has ended, and may do so earlier. Called at most once for a controller, while
     * the task is RUNNING. Must not block.
     */
    CompletionStage<?> exitNotice();
}
