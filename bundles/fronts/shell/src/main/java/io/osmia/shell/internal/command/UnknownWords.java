package io.osmia.shell.internal.command;

import io.osmia.shell.internal.text.DockerWords;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/** Words the error for unknown commands and flags, with a suggestion. */
final class UnknownWords {

    private UnknownWords() {}

    /** @param words the unmatched words, at least one; they include the values of unknown flags */
    static String in(CommandSpec command, List<String> words) {
        String first = words.getFirst();
        if (isFlag(first)) {
            return flags(command, words);
        }
        if (!command.subcommands().isEmpty()) {
            return "'" + command.qualifiedName() + "' has no command '" + first + "'"
                    + DockerWords.question(first, command.subcommands().keySet());
        }
        return "'" + command.qualifiedName() + "' takes no '" + first + "'";
    }

    private static boolean isFlag(String word) {
        return word.startsWith("-");
    }

    private static String flags(CommandSpec command, List<String> words) {
        List<String> known = command.options().stream()
                .filter(option -> !option.hidden())
                .flatMap(option -> Stream.of(option.names()))
                .filter(name -> name.startsWith("--"))
                .toList();
        List<String> unknown = words.stream()
                .filter(UnknownWords::isFlag)
                .map(word -> word.split("=", 2)[0])
                .distinct()
                .toList();
        List<String> meant = unknown.stream().flatMap(flag -> DockerWords.meant(flag, known).stream()).toList();
        return (unknown.size() == 1 ? "Unknown option: " : "Unknown options: ") + quoted(unknown)
                + (meant.isEmpty() ? "" : "; did you mean " + quoted(meant) + "?");
    }

    private static String quoted(List<String> words) {
        return "'" + String.join("', '", words) + "'";
    }
}
