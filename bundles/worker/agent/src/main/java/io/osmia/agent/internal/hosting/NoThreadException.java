package io.osmia.agent.internal.hosting;

import io.osmia.api.executor.ExecutorException;
import java.io.Serial;

/** The system could not create a thread to call an executor. This is not the executor's fault, and may be temporary. */
public final class NoThreadException extends ExecutorException {

    @Serial
    private static final long serialVersionUID = 1L;

    NoThreadException(OutOfMemoryError cause) {
        super(
                "this node cannot start a thread for it, trying again; raise the limit of processes (TasksMax) of its"
                        + " service: " + cause.getMessage(),
                true,
                cause);
    }
}
