package io.osmia.secrets;

import java.io.Serial;

/** A secret driver has failed. The message never contains a secret's value. */
public final class DriverException extends Exception {

    @Serial
    private static final long serialVersionUID = 1L;

    private final String message;

    public DriverException(String message) {
        super(message);
        this.message = message;
    }

    @Override
    public String getMessage() {
        return message;
    }
}
