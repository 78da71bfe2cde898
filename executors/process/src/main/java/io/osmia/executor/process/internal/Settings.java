package io.osmia.executor.process.internal;

import java.util.Set;

/**
 * The administrator's settings.
 *
 * @param enabled whether services may run programs of this machine
 * @param users users that a service may request; {@code *} for all
 * @param mode how processes run
 * @param logMaxBytes maximum size of each output file of a task, in bytes; 0 for no limit
 * @param fault error in the settings; empty when there is none
 */
record Settings(boolean enabled, Set<String> users, Mode mode, long logMaxBytes, String fault) {

    /** How processes run. */
    enum Mode {
        /** Processes run isolated if this machine supports isolation, and plain otherwise. */
        AUTO,
        /** Processes have access to the files and processes of the machine. */
        PLAIN,
        /** Processes run in their own namespaces. */
        ISOLATED
    }

    /** The defaults for a node that allows processes. */
    static final Settings DEFAULT = new Settings(true, Set.of(), Mode.PLAIN, 64 << 20, "");

    Settings {
        users = Set.copyOf(users);
        if (logMaxBytes < 0) {
            throw new IllegalArgumentException("log.max.bytes is " + logMaxBytes + "; 0 or more is needed");
        }
    }

    /** Finds a mode by its name. */
    static Mode mode(String name) {
        return switch (name) {
            case "auto" -> Mode.AUTO;
            case "plain" -> Mode.PLAIN;
            case "isolated" -> Mode.ISOLATED;
            default ->
                throw new IllegalArgumentException("mode is '" + name + "'; it has to be auto, plain or isolated");
        };
    }
}
