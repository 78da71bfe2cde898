package io.osmia.shell.internal.pages;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Reads the flags of {@code osmia node} from its help text, because that command belongs to the launcher. */
final class NodeFlags {

    private static final Pattern FLAG =
            Pattern.compile("^ +(?<name>--[a-z-]+)(?: (?<argument>\\S+))?(?:, -h)? {2,}(?<what>\\S.*)$");

    private NodeFlags() {}

    /** Adds the flags that the command lacks. A deeply indented line continues the description before it. */
    static void addTo(CommandSpec node, List<String> help) {
        for (String line : String.join("\n", help).replaceAll("\n {20,}", "  ").split("\n")) {
            Matcher flag = FLAG.matcher(line);
            if (flag.matches() && node.findOption(flag.group("name")) == null) {
                node.addOption(option(flag));
            }
        }
    }

    private static OptionSpec option(Matcher flag) {
        OptionSpec.Builder option = OptionSpec.builder(flag.group("name")).description(sentence(flag.group("what")));
        String argument = flag.group("argument");
        return argument == null
                ? option.arity("0").type(boolean.class).build()
                : option.arity("1").type(String.class).paramLabel(argument).build();
    }

    private static String sentence(String what) {
        String escaped = what.replaceAll(" +", " ").replace("%", "%%");
        return Character.toUpperCase(escaped.charAt(0)) + escaped.substring(1) + ".";
    }
}
