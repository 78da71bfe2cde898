package io.osmia.raft;

import java.io.Serial;
import java.nio.file.Path;

/** The node cannot start from its state on disk. The message names the file and the cause; nothing was changed. */
public class StateException extends RuntimeException {

    /** The end of a message about missing raft state: the remedies that an operator has. */
    public static final String WAYS_BACK =
            "keep this directory, whose backups/ may be the last ones. With a new one, join again if the other managers have a"
                    + " leader; otherwise copy the whole state directory again while its node is stopped, or restore a backup ('osmia"
                    + " cluster restore')";

    @Serial
    private static final long serialVersionUID = 1L;

    /** @param why without the file's name, e.g. {@code is of format 2, this version reads up to 1} */
    public StateException(Path file, String why) {
        super(file + ": " + why);
    }

    /**
     * @param flag of the command line that is at fault
     * @param why without the flag's name
     */
    public StateException(String flag, String why) {
        super(flag + " " + why);
    }

    public StateException(Path file, String why, Throwable cause) {
        super(file + ": " + why, cause);
    }
}
