package io.osmia.plugins.internal.jar;

import java.io.Serial;

/** A file is not a plugin, or is not completely written yet; the message says why. */
public final class NotAPlugin extends Exception {

    @Serial
    private static final long serialVersionUID = 1L;

    private final boolean temporary;

    NotAPlugin(String message) {
        this(message, false);
    }

    NotAPlugin(String message, boolean temporary) {
        super(message);
        this.temporary = temporary;
    }

    /** Whether the cause lies outside of the file, such as a full disk or a missing permission, so that a retry may succeed. */
    public boolean isTemporary() {
        return temporary;
    }
}
