package io.osmia.shell.internal.tree;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The man page of one command, in the language of {@code man(7)}. */
final class ManPage {

    private final CommandSpec command;
    private final List<String> lines = new ArrayList<>();

    ManPage(CommandSpec command) {
        this.command = command;
    }

    /** {@code osmia-service-create} for {@code osmia service create}. */
    static String name(CommandSpec command) {
        return command.qualifiedName("-");
    }

    String text() {
        String name = name(command);
        lines.add(".TH " + name.toUpperCase(Locale.ROOT) + " 1 \"\" Osmia Osmia");
        lines.add(".nh"); // no hyphenation: a hyphen would look like a part of a flag or its value
        lines.add(".ad l");
        section("NAME");
        lines.add(plain(name) + " \\- " + plain(summary(command)));
        section("SYNOPSIS");
        lines.add(plain(new Help(command, Help.defaultColorScheme(Help.Ansi.OFF)).abbreviatedSynopsis().strip()));
        List<String> description = sentences(command.usageMessage().description());
        if (description.size() > 1) {
            section("DESCRIPTION");
            description.forEach(this::paragraph);
        }
        arguments();
        commands();
        notes();
        seeAlso();
        return String.join("\n", lines) + "\n";
    }

    private void section(String title) {
        lines.add(".SH " + title);
    }

    private void paragraph(String text) {
        lines.add(".PP");
        lines.add(plain(text));
    }

    private void entry(String term, String text) {
        lines.add(".TP");
        lines.add(term);
        lines.add(plain(text));
    }

    private void arguments() {
        List<PositionalParamSpec> positional =
                command.positionalParameters().stream().filter(parameter -> !parameter.hidden()).toList();
        List<OptionSpec> options = command.options().stream().filter(option -> !option.hidden()).toList();
        if (!positional.isEmpty()) {
            section("ARGUMENTS");
            positional.forEach(parameter -> entry(italic(parameter.paramLabel()), about(parameter)));
        }
        if (!options.isEmpty()) {
            section("OPTIONS");
            options.forEach(option -> entry(flag(option), about(option)));
        }
    }

    private static String flag(OptionSpec option) {
        String names = String.join(", ", Stream.of(option.names()).map(ManPage::bold).toList());
        if (option.arity().max() == 0) {
            return names;
        }
        String value = italic(option.paramLabel());
        return names + (option.arity().min() == 0 ? "[=" + value + "]" : " " + value);
    }

    private void commands() {
        List<CommandSpec> children = children(command);
        if (!children.isEmpty()) {
            section("COMMANDS");
            children.forEach(child -> entry(bold(name(child)) + "(1)", summary(child)));
        }
    }

    /** The subcommands, without hidden ones and aliases. */
    static List<CommandSpec> children(CommandSpec command) {
        return new LinkedHashSet<>(command.subcommands().values()).stream()
                .map(CommandLine::getCommandSpec)
                .filter(child -> !child.usageMessage().hidden())
                .toList();
    }

    private void notes() {
        List<String> footer = sentences(command.usageMessage().footer());
        if (!footer.isEmpty()) {
            section("NOTES");
            footer.forEach(this::paragraph);
        }
    }

    private void seeAlso() {
        CommandSpec parent = command.parent();
        if (parent != null) {
            section("SEE ALSO");
            lines.add(bold(name(parent)) + "(1)");
        }
    }

    /** The first line of the command's description, without its full stop. */
    static String summary(CommandSpec command) {
        List<String> description = sentences(command.usageMessage().description());
        String first = description.isEmpty() ? command.name() : description.getFirst();
        return first.endsWith(".") ? first.substring(0, first.length() - 1) : first;
    }

    static String about(ArgSpec argument) {
        return String.join(" ", argument.description()).strip();
    }

    /** Resolves format specifiers such as %n, which picocli only does for the descriptions of flags. */
    private static List<String> sentences(String... texts) {
        return Stream.of(texts)
                .map(text -> text.formatted().strip())
                .filter(text -> !text.isEmpty())
                .toList();
    }

    private static String bold(String text) {
        return "\\fB" + plain(text) + "\\fR";
    }

    private static String italic(String text) {
        return "\\fI" + plain(text) + "\\fR";
    }

    /** Escapes text for roff, so that hyphens can be copied and no line becomes a request. */
    private static String plain(String text) {
        String escaped = text.replace("\\", "\\e").replace("-", "\\-").replace("\n", " ");
        return escaped.startsWith(".") || escaped.startsWith("'") ? "\\&" + escaped : escaped;
    }
}
