package io.osmia.importer;

import java.io.IOException;
import java.io.Serial;

/** A swarm directory is incomplete, damaged or locked. The message names the file and the cause, and says what to do. */
public final class UnreadableSwarmException extends IOException {

    @Serial
    private static final long serialVersionUID = 1L;

    public UnreadableSwarmException(String message) {
        super(message);
    }

    /** An error that a new copy may cure. */
    public static UnreadableSwarmException badCopy(String cause) {
        return new UnreadableSwarmException(cause + "; copy the whole directory again, or that of another manager");
    }
}
