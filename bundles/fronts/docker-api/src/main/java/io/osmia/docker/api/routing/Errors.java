package io.osmia.docker.api.routing;

import com.google.common.base.CaseFormat;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.LookupException;
import io.osmia.client.text.MissingCall;
import io.osmia.http.HttpException;
import io.osmia.transport.memory.MemoryRefusal;
import io.osmia.wire.RefusalReason;
import java.util.Objects;

/** Docker's statuses and texts for failed gRPC calls. Clients recognize some errors by their text. */
public final class Errors {

    private Errors() {}

    public static HttpException of(StatusRuntimeException failure) {
        if (failure.getCause() instanceof MemoryRefusal refusal) {
            return new HttpException(refusal);
        }
        Status status = explained(failure);
        return new HttpException(httpStatus(status.getCode()),
                failure instanceof LookupException ? String.valueOf(status.getDescription()) : text(status));
    }

    /** For a failed request to an engine, whose errors clients print as they are. */
    public static HttpException plain(StatusRuntimeException failure) {
        Status status = explained(failure);
        return new HttpException(httpStatus(status.getCode()),
                Objects.requireNonNullElse(status.getDescription(), text(status)));
    }

    private static Status explained(StatusRuntimeException failure) {
        return MissingCall.explained(RefusalReason.of(failure).on(failure.getStatus()));
    }

    /** The text that Go's gRPC gives an error. */
    public static String text(Status status) {
        return "rpc error: code = " + CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.UPPER_CAMEL, status.getCode().name())
                + " desc = " + Objects.requireNonNullElse(status.getDescription(), "");
    }

    private static int httpStatus(Status.Code code) {
        return switch (code) {
            case INVALID_ARGUMENT, FAILED_PRECONDITION, OUT_OF_RANGE -> 400;
            case UNAUTHENTICATED -> 401;
            case PERMISSION_DENIED -> 403;
            case NOT_FOUND -> 404;
            case ALREADY_EXISTS -> 409;
            case UNIMPLEMENTED -> 501;
            case UNAVAILABLE -> 503;
            default -> 500;
        };
    }

    public static HttpException notAManager() {
        return new HttpException(503, "This node is not a swarm manager. Worker nodes can't be used to view or modify"
                + " cluster state. Please run this command on a manager node or promote the current node to a manager.");
    }
}
