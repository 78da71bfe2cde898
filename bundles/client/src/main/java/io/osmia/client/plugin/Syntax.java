package io.osmia.client.plugin;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * A command with its parameters, or a group of commands. Help and completion are made from it. Immutable; the methods throw
 * {@link IllegalArgumentException} for a name that is invalid or taken.
 *
 * {@snippet :
 * Syntax.group("site", "Manage web sites.",
 *         Syntax.command("add", "Add a site.", this::add).argument("NAME", "Its name.").flag("--draft", "Hide it."),
 *         Syntax.command("ls", "List the sites.", this::list).listing());
 * }
 */
public final class Syntax {

    /** The work of a command. Its thread is interrupted when the user leaves. */
    @ConsumerType
    @FunctionalInterface
    public interface Action {

        /** Runs the command. Exceptions other than {@link CommandException} and those of the client are faults of the plugin. */
        void run(Invocation call) throws Exception;
    }

    private final String name;
    private final String description;
    private final List<Parameter> parameters;
    private final List<Syntax> subcommands;
    private final Action action;

    private Syntax(String name, String description, List<Parameter> parameters, List<Syntax> subcommands,
            Action action) {
        if (!name.matches("[a-z][a-z0-9-]{0,62}")) {
            throw new IllegalArgumentException(
                    "the name '" + name + "' must consist of lower-case letters, digits and hyphens");
        }
        Set<String> names = new HashSet<>();
        Stream.concat(parameters.stream().map(Parameter::name), subcommands.stream().map(Syntax::name))
                .forEach(part -> {
                    if (!names.add(part)) {
                        throw new IllegalArgumentException(name + " has " + part + " twice");
                    }
                });
        this.name = name;
        this.description = Objects.requireNonNull(description, "description");
        this.parameters = parameters;
        this.subcommands = subcommands;
        this.action = Objects.requireNonNull(action, "action");
    }

    /** {@return a command without parameters} */
    public static Syntax command(String name, String description, Action action) {
        return new Syntax(name, description, List.of(), List.of(), action);
    }

    /** {@return a group of commands} */
    public static Syntax group(String name, String description, Syntax... subcommands) {
        return new Syntax(name, description, List.of(), List.of(subcommands), call -> {
            throw new CommandException(name + " needs a subcommand", 2);
        });
    }

    /** Adds a required argument. The shell completes one that is called {@code SERVICE}, {@code NODE} or like another kind. */
    public Syntax argument(String argument, String help) {
        return with(new Parameter(argument, Parameter.Kind.ARGUMENT, argument, help, List.of()));
    }

    /** Adds a last argument that takes any number of words, also none. */
    public Syntax arguments(String argument, String help) {
        return with(new Parameter(argument, Parameter.Kind.ARGUMENTS, argument, help, List.of()));
    }

    /** Adds a flag without a value. */
    public Syntax flag(String flag, String help) {
        return with(new Parameter(flag, Parameter.Kind.FLAG, "", help, List.of()));
    }

    /** Adds a flag with a value, which may be repeated. If choices are given, the value has to be one of them. */
    public Syntax option(String flag, String label, String help, String... choices) {
        return with(new Parameter(flag, Parameter.Kind.OPTION, label, help, List.of(choices)));
    }

    /** Adds a flag that names a text file of the user, or {@code -} for standard input. Its value is the content. */
    public Syntax file(String flag, String help) {
        return with(new Parameter(flag, Parameter.Kind.FILE, "FILE", help, List.of()));
    }

    /** Adds {@code --quiet} and {@code --format}, which print the first column of a table, or JSON. */
    public Syntax listing() {
        return flag("--quiet", "Print only the first column.")
                .option("--format", "table|json", "Output format: table (default) or json.", "table", "json");
    }

    private Syntax with(Parameter parameter) {
        if (!subcommands.isEmpty()) {
            throw new IllegalArgumentException("the group " + name + " cannot have " + parameter.name());
        }
        return new Syntax(name, description, Stream.concat(parameters.stream(), Stream.of(parameter)).toList(),
                subcommands, action);
    }

    /** {@return the word that users type} */
    public String name() {
        return name;
    }

    /** {@return the sentence for the help} */
    public String description() {
        return description;
    }

    /** {@return the parameters in their order; none for a group} */
    public List<Parameter> parameters() {
        return parameters;
    }

    /** {@return the commands of a group} */
    public List<Syntax> subcommands() {
        return subcommands;
    }

    /** {@return the work of a command} */
    public Action action() {
        return action;
    }
}
