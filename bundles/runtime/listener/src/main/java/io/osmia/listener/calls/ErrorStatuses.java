package io.osmia.listener.calls;

import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.osmia.store.StoreException;
import io.osmia.text.ErrorText;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The only place where exceptions become gRPC statuses. Unexpected exceptions are logged here, once. */
final class ErrorStatuses {

    private static final Logger LOG = LoggerFactory.getLogger(ErrorStatuses.class);

    private ErrorStatuses() {}

    static Status shortened(Status status) {
        String text = status.getDescription();
        return text == null ? status : status.withDescription(ErrorText.shortened(text));
    }

    /** The status for an exception that a handler threw. */
    static Status status(Throwable thrown, MethodDescriptor<?, ?> method) {
        return switch (thrown) {
            case StatusRuntimeException e -> status(e.getStatus(), method);
            case StatusException e -> status(e.getStatus(), method);
            case StoreException e -> of(e);
            case CompletionException e when e.getCause() != null -> status(e.getCause(), method);
            case ExecutionException e when e.getCause() != null -> status(e.getCause(), method);
            default -> unforeseen(thrown, method);
        };
    }

    /**
     * gRPC turns an exception that is passed to an observer into UNKNOWN without a description. This method looks at
     * the cause instead.
     */
    static Status status(Status status, MethodDescriptor<?, ?> method) {
        Throwable cause = status.getCause();
        boolean wordless = status.getCode() == Status.Code.UNKNOWN && status.getDescription() == null;
        return wordless && cause != null ? status(cause, method) : status;
    }

    /** Refusals of the store are reported to users as plain text (rules 1.1.5, 8.6.5). */
    private static Status of(StoreException refusal) {
        Status status =
                switch (refusal.reason()) {
                    case NO_SPACE, FULL -> Status.RESOURCE_EXHAUSTED;
                    case STOPPED, OUTCOME_UNKNOWN -> Status.UNAVAILABLE;
                    default -> Status.UNKNOWN;
                };
        return refusal.code().on(status.withDescription(refusal.getMessage()));
    }

    private static Status unforeseen(Throwable thrown, MethodDescriptor<?, ?> method) {
        LOG.error("{} failed with an unexpected error", method.getFullMethodName(), thrown);
        return Status.INTERNAL.withDescription(
                method.getFullMethodName() + " failed on an internal error; the log of this node has the details");
    }
}
