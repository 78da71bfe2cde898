package io.osmia.transport.liveness;

import io.grpc.Status;
import java.io.IOException;

/** The cause of the status of calls whose connection was dead, while their server answers on a new one. */
public final class DeadConnection extends IOException {

    private static final long serialVersionUID = 1L;

    private DeadConnection() {}

    static Status status() {
        return Status.UNAVAILABLE.withCause(new DeadConnection())
                .withDescription(
                        "the connection stopped answering while a new one works, for example because a firewall dropped its state");
    }

    /** Whether the same server can be called again at once. */
    public static boolean caused(Status status) {
        return status.getCause() instanceof DeadConnection;
    }
}
