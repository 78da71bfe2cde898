package io.osmia.csi;

import io.grpc.Status;
import java.io.IOException;
import java.io.Serial;
import java.util.Set;

/** A storage driver is unavailable or has refused a request. The message names the driver. */
public final class DriverException extends IOException {

    @Serial
    private static final long serialVersionUID = 1L;

    /** Status codes of CreateVolume which mean that no volume was created and that a retry is useless. */
    private static final Set<Status.Code> FINAL =
            Set.of(Status.Code.INVALID_ARGUMENT, Status.Code.OUT_OF_RANGE, Status.Code.ALREADY_EXISTS);

    private final Status.Code code;

    public DriverException(Status.Code code, String message) {
        super(message);
        this.code = code;
    }

    /** Whether CreateVolume has failed permanently, without creating storage. */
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
