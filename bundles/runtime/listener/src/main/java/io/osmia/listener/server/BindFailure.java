package io.osmia.listener.server;

import java.io.IOException;
import java.io.Serial;

/** A listener cannot be bound. The message tells the operator the problem, the address and what to do. */
public final class BindFailure extends IOException {

    @Serial
    private static final long serialVersionUID = 1L;

    public BindFailure(String message) {
        super(message);
    }

    public BindFailure(String message, Throwable cause) {
        super(message, cause);
    }
}
