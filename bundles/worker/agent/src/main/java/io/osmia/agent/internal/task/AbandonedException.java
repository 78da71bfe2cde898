package io.osmia.agent.internal.task;

import io.osmia.agent.internal.hosting.ExecutorCall;
import java.io.Serial;

/** A call of an executor was interrupted and did not return in time; nobody waits for it any more. */
final class AbandonedException extends CancelledException {

    @Serial
    private static final long serialVersionUID = 1L;

    private final transient ExecutorCall<?> call;

    AbandonedException(ExecutorCall<?> call) {
        this.call = call;
    }

    ExecutorCall<?> call() {
        return call;
    }
}
