package io.osmia.executor.podman.internal;

import io.osmia.api.executor.ExecutorException;
import java.io.Serial;

/** Podman did not answer, or this executor is being replaced. The result is unknown, and the call can be repeated. */
final class UnavailableException extends ExecutorException {

    @Serial
    private static final long serialVersionUID = 1L;

    private final String why;

    UnavailableException(String why) {
        super(why, true);
        this.why = why;
    }

    UnavailableException(String why, Throwable cause) {
        super(why, true, cause);
        this.why = why;
    }

    /** The message of this exception. */
    String why() {
        return why;
    }
}
