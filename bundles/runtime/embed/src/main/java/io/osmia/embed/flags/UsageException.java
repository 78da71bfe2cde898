package io.osmia.embed.flags;

import java.io.Serial;

/** The command line is invalid. The message names the invalid part and says what to do. */
public final class UsageException extends Exception {

    @Serial
    private static final long serialVersionUID = 1L;

    public UsageException(String message) {
        super(message);
    }
}
