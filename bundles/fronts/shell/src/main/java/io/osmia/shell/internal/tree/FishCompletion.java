package io.osmia.shell.internal.tree;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Completions for fish, which picocli does not write. */
final class FishCompletion {

    /**
     * A fish function: true if the command line begins with the given words; after {@code =}, only if it has no others. It
     * ignores flags.
     */
    private static final String CONDITION = """
            function __osmia_behind
                set -l words
                for word in (commandline -opc)[2..-1]
                    string match -q -- '-*' $word; or set -a words $word
                end
                if test "$argv[1]" = '='
                    set -e argv[1]
                    test "$words" = "$argv"
                else
                    string match -q -- "$argv *" "$words "
                end
            end
            complete -c osmia -f
            """;

    private final List<String> lines = new ArrayList<>();

    String text(CommandSpec root) {
        add(root, "");
        return CONDITION + String.join("\n", lines) + "\n";
    }

    private void add(CommandSpec command, String words) {
        for (OptionSpec option : command.options()) {
            if (!option.hidden()) {
                lines.add("complete -c osmia -n '__osmia_behind" + words + "'" + names(option)
                        + (option.arity().max() == 0 ? "" : " -r -F") + " -d " + quoted(ManPage.about(option)));
            }
        }
        for (CommandSpec child : ManPage.children(command)) {
            lines.add("complete -c osmia -n '__osmia_behind =" + words + "' -a " + child.name() + " -d "
                    + quoted(ManPage.summary(child)));
            add(child, words + " " + child.name());
        }
    }

    private static String names(OptionSpec option) {
        StringBuilder names = new StringBuilder();
        for (String name : option.names()) {
            names.append(name.startsWith("--") ? " -l " + name.substring(2) : " -s " + name.substring(1));
        }
        return names.toString();
    }

    private static String quoted(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
