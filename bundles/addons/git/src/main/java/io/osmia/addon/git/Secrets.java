package io.osmia.addon.git;

import io.osmia.api.program.Program;
import io.osmia.client.plugin.ControllerContext;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Reads the secrets that a source names, and keeps their values out of messages. */
final class Secrets {

    /** Shorter values, such as a number of replicas, occur in each message by chance. */
    private static final int SHORTEST_HIDDEN = 6;
    private static final int LONGEST_MESSAGE = 900;

    private Secrets() {}

    /** Empty for the empty name. */
    static String read(ControllerContext context, String name, Consumer<String> warnings) {
        if (name.isEmpty()) {
            return "";
        }
        try {
            return context.secretText(name, warning -> warnings.accept("secret " + name + ", " + warning))
                    .orElseThrow(() -> new GitException(
                            "secret " + name
                                    + " does not exist, or has a driver; create one with 'osmia secret create'"))
                    .strip();
        } catch (IllegalArgumentException e) {
            throw new GitException("secret " + name + ", " + e.getMessage() + "; then create the secret again");
        }
    }

    /** The variables of a secret in the syntax of {@code .env}; none for the empty name. */
    static Map<String, String> variables(ControllerContext context, String name, Consumer<String> warnings) {
        String text = read(context, name, warnings);
        String start = "secret " + name + ", ";
        try {
            return context.variables(text, warning -> warnings.accept(start + warning));
        } catch (IllegalArgumentException e) {
            throw new GitException(start + e.getMessage() + ", and create the secret again");
        }
    }

    /** The message without the values, and short enough to store. */
    static String hidden(String message, Collection<String> values) {
        return shortened(Program.hide(message, distinctive(values)));
    }

    static List<String> distinctive(Collection<String> values) {
        return values.stream().filter(value -> value.length() >= SHORTEST_HIDDEN).toList();
    }

    static String shortened(String text) {
        return text.length() > LONGEST_MESSAGE ? text.substring(0, LONGEST_MESSAGE) + "..." : text;
    }
}
