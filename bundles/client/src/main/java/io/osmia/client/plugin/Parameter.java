package io.osmia.client.plugin;

import java.util.List;
import java.util.Objects;

/**
 * An argument or a flag of a command. The methods of {@link Syntax} create them.
 *
 * @param name {@code NAME} for an argument, {@code --name} for a flag
 * @param kind how many values it takes
 * @param label stands for the value in the help
 * @param description a sentence for the help
 * @param choices the allowed values; empty if any is allowed
 */
public record Parameter(String name, Kind kind, String label, String description, List<String> choices) {

    /** The forms of parameters. */
    public enum Kind {
        /** Exactly one word. */
        ARGUMENT,
        /** The remaining words. */
        ARGUMENTS,
        /** A flag without a value. */
        FLAG,
        /** A flag with a value. */
        OPTION,
        /** A flag that names a text file. */
        FILE
    }

    /** Throws {@link IllegalArgumentException} if the name does not fit the kind. */
    public Parameter {
        boolean argument = kind == Kind.ARGUMENT || kind == Kind.ARGUMENTS;
        if (!name.matches(argument ? "[A-Z][A-Z0-9_=-]*" : "--[a-z][a-z0-9-]*")) {
            throw new IllegalArgumentException(
                    "'" + name + "' is not a name such as " + (argument ? "NAME" : "--name"));
        }
        if (name.matches("--(help|version|socket|host|tls|certificates)")) {
            throw new IllegalArgumentException(name + " is a flag of all commands; choose another name");
        }
        Objects.requireNonNull(label, "label");
        Objects.requireNonNull(description, "description");
        choices = List.copyOf(choices);
        if (!choices.stream().allMatch(choice -> choice.matches("[\\w.:/+-]+"))) {
            throw new IllegalArgumentException("the choices of " + name + " must be plain words: " + choices);
        }
    }
}
