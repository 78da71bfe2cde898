package io.osmia.ca.internal;

import io.osmia.ca.CaException;
import java.io.Serial;

/** No trusted root has signed the certificate. */
public final class UnknownAuthorityException extends CaException {

    @Serial
    private static final long serialVersionUID = 1L;

    UnknownAuthorityException(String message) {
        super(message);
    }
}
