package io.osmia.volumes;

import io.grpc.Status;
import java.io.IOException;
import java.io.Serial;
import java.util.Set;

/** A storage driver is not there, or has refused something. The message names the driver. */
public final class DriverException extends IOException {

    @Serial
    private static final long serialVersionUID = 1L;

    /** The codes with which a driver says of a new volume that it will never make it, and has not done so. */
    private static final Set<Status.Code> FINAL =
            Set.of(Status.Code.INVALID_ARGUMENT, Status.Code.OUT_OF_RANGE, Status.Code.ALREADY_EXISTS);

    private final Status.Code code;

    public DriverException(Status.Code code, String message) {
        super(message);
        this.code = code;
    }

    /** Whether the same request for a new volume can never succeed, and nothing is left of it. */
    public boolean neverMade() {
        return FINAL.contains(code);
    }

    /** Whether the driver is not installed, does not run or is not ready. */
    public boolean unavailable() {
        return code == Status.Code.UNAVAILABLE;
    }

    /** Whether the driver does not know the volume. */
    public boolean notFound() {
        return code == Status.Code.NOT_FOUND;
    }
}
