package io.osmia.dispatcher.internal;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.osmia.transport.Caller;

/** Checks that a call comes from an identified node. */
public final class CallerCheck {

    private static final Status NONE =
            Status.PERMISSION_DENIED.withDescription("Permission denied: no client certificates in request");

    private CallerCheck() {}

    /**
     * Refuses a call without a node id, and returns false then. The listeners admit no caller without a certificate;
     * this is a second check, because everything here relies on the identity (rule 6.3.1).
     */
    public static boolean known(StreamObserver<?> observer) {
        if (Caller.current().nodeId().isEmpty()) {
            observer.onError(NONE.asRuntimeException());
            return false;
        }
        return true;
    }
}
