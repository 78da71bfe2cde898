package io.osmia.client;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;

/** A reference does not stand for exactly one object. The status is NOT_FOUND or INVALID_ARGUMENT, as a manager would answer. */
public final class LookupException extends StatusRuntimeException {

    private static final long serialVersionUID = 1L;

    public enum Reason {
        EMPTY, NOT_FOUND, AMBIGUOUS
    }

    private final Reason reason;
    private final String kind;
    private final String suggestion;

    LookupException(Reason reason, String kind, String message, String suggestion) {
        super((reason == Reason.NOT_FOUND ? Status.NOT_FOUND : Status.INVALID_ARGUMENT).withDescription(message));
        this.reason = reason;
        this.kind = kind;
        this.suggestion = suggestion;
    }

    public Reason reason() {
        return reason;
    }

    /** The kind of object in lower case, such as {@code service}. */
    public String kind() {
        return kind;
    }

    /** A text to append to the description, such as {@code ; did you mean 'web'?}; empty if no name is similar. */
    public String suggestion() {
        return suggestion;
    }
}
