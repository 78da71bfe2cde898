package io.osmia.ca.internal.server;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.store.StoreException;

/** Maps failures of the CA's services to gRPC errors. */
final class Refusals {

    private Refusals() {}

    static StatusRuntimeException stopped() {
        return Status.ABORTED.withDescription("CA signer is stopped").asRuntimeException();
    }

    static StatusRuntimeException starting() {
        return Status.ABORTED.withDescription("CA signer is still starting").asRuntimeException();
    }

    static StatusRuntimeException invalidArgument() {
        return Status.INVALID_ARGUMENT.withDescription("InvalidArgument").asRuntimeException();
    }

    static StatusRuntimeException notFound() {
        return Status.NOT_FOUND.withDescription("NotFound").asRuntimeException();
    }

    static StatusRuntimeException overloaded(int waiting) {
        return Status.RESOURCE_EXHAUSTED
                .withDescription(waiting + " calls wait for certificates already; ask again later")
                .asRuntimeException();
    }

    /** Failures of the store become UNKNOWN, as SwarmKit's clients expect, except for a full disk or a full cluster. */
    static Throwable of(Throwable failure) {
        if (!(failure instanceof StoreException refused)) {
            return failure;
        }
        Status status =
                switch (refused.reason()) {
                    case NO_SPACE, FULL -> Status.RESOURCE_EXHAUSTED;
                    default -> Status.UNKNOWN;
                };
        return refused.code().on(status).withDescription(refused.getMessage()).asRuntimeException();
    }
}
