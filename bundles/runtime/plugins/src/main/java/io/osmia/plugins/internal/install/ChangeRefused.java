package io.osmia.plugins.internal.install;

import java.io.Serial;

/** A change of plugins was refused; the message says why, and what to do. */
public final class ChangeRefused extends Exception {

    @Serial
    private static final long serialVersionUID = 1L;

    private final boolean unknown;

    private ChangeRefused(String message, boolean unknown) {
        super(message);
        this.unknown = unknown;
    }

    public static ChangeRefused because(String why) {
        return new ChangeRefused(why, false);
    }

    /** There is no plugin of that name. */
    static ChangeRefused unknown(String name) {
        return new ChangeRefused("plugin " + name + " not found", true);
    }

    public boolean isUnknown() {
        return unknown;
    }
}
