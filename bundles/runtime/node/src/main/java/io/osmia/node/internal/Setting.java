package io.osmia.node.internal;

import io.osmia.roles.PluginConfiguration;
import java.nio.file.Path;

/**
 * One setting as the user wrote it.
 *
 * @param line line number in the file, from 1
 * @param key key as written
 * @param text value, without surrounding white space
 * @param source where it comes from, for users
 */
record Setting(Path file, int line, String key, String text, String source) {
    Setting(Path file, int line, String key, String text) {
        this(file, line, key, text, PluginConfiguration.FILE + file);
    }

    /** An error message with the position of the setting and the violated requirement. */
    String wrong(String rule) {
        return file + ": " + key + " " + rule + ", not '" + text + "' (line " + line + ")";
    }

    /** A warning that quotes or a comment have become part of the value. */
    String doubt() {
        return file + ": " + key + " has the value '" + text + "' (line " + line
                + "); leave quotes out, and give a comment a line of its own";
    }
}
