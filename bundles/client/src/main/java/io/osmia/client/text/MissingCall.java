package io.osmia.client.text;

import io.grpc.Status;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.RefusalReason;

/** The message of commands, the dashboard and the Docker API for a call that the manager does not have. */
public final class MissingCall {

    private MissingCall() {}

    /** {@return the status with cause and remedy if its call is unknown; otherwise the same status} */
    public static Status explained(Status status) {
        if (status.getCode() != Status.Code.UNIMPLEMENTED
                || RefusalReason.of(status).code() != RefusalCode.UNKNOWN_METHOD) {
            return status;
        }
        return status.withDescription("the manager or its leader does not have this call (" + status.getDescription()
                + "): it runs SwarmKit or the previous release of Osmia; upgrade the managers");
    }
}
