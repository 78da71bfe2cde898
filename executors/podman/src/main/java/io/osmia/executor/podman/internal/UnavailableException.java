package io.osmia.executor.podman.internal;

import io.osmia.api.executor.ExecutorException;
import java.io.Serial;

/** Podman did not answer, or this executor is being replaced. The result is unknown, and the call can be repeated. */
final class UnavailableException extends ExecutorException {

    @Serial
    private static final long serialVersionUID = 1L;

    UnavailableException(String why) {
        super(why, true);
    }

    UnavailableException(String why, Throwable cause) {
        super(why, true, cause);
    }
}
