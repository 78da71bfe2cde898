package io.osmia.embed;

import java.io.Serial;

/** A node cannot start, or has ended. The message is the one that {@code osmia node} prints: the problem, and what to do. */
public final class NodeException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    NodeException(String message) {
        super(message);
    }

    NodeException(String message, Throwable cause) {
        super(message, cause);
    }
}
