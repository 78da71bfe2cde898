package io.osmia.itests.manual;

import io.osmia.client.connect.NotReachableException;
import io.osmia.itests.harness.Distribution;
import io.osmia.shell.internal.addon.AddedCommands;
import io.osmia.shell.internal.command.CommandContext;
import io.osmia.shell.internal.tree.CommandTree;
import io.osmia.shell.process.Surroundings;
import java.io.IOException;
import java.io.InputStream;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Finds the commands and flags in a text that the program {@code osmia} does not have. Values are not checked. */
final class CommandCheck {

    /** A quoted value, unless it contains a command. */
    private static final Pattern QUOTED = Pattern.compile("'[^'\n]*'|\"(?!\\$\\()[^\"\n]*\"");
    /** {@code osmia} at a place where a shell expects a program; group 1 has its arguments. */
    private static final Pattern CALL = Pattern.compile(
            "(?m)(?:^|[|;&($]|\\b(?:sudo|until|if|do|\\w+=\\S*) ) *(?:\\S*/bin/)?osmia ([^|;&()<>#\n]+)");
    private static final Pattern FLAG = Pattern.compile("(?<![\\w-])--?[a-z][a-z-]*");

    private final CommandSpec root = commands();
    /** The launcher parses the flags that start a node, so the command tree lacks them. */
    private final List<String> nodeFlags;

    CommandCheck() throws IOException, InterruptedException {
        nodeFlags = flags(Distribution.osmia("node", "--help").out()).toList();
    }

    /** The command {@code osmia}, with the commands of the shipped plugins. */
    private static CommandSpec commands() {
        Surroundings none = new Surroundings(InputStream.nullInputStream(), System.out, System.err, Map.of(), "",
                InstantSource.system(), pause -> {}, place -> {
                    throw new NotReachableException("this test asks no node");
                });
        return CommandTree
                .of(none, CommandContext.COMMAND_LINE.with(AddedCommands.shippedIn(Distribution.HOME)), "--help").root()
                .getCommandSpec();
    }

    /** The unknown words in the calls of {@code osmia} in a script. */
    Stream<String> inScript(String script) {
        return CALL.matcher(QUOTED.matcher(script.replace("\\\n", " ")).replaceAll("VALUE"))
                .results()
                .flatMap(call -> inCall(List.of(call.group(1).strip().split(" +"))));
    }

    /** The unknown words in inline code, which may also be a flag alone, or a command without {@code osmia}. */
    Stream<String> inSpan(String span) {
        String[] words = span.split("[ =]", -1);
        if (words[0].matches("--[a-z-]+")) {
            return nodeFlags.contains(words[0]) || anyCommandHas(root, words[0]) ? Stream.of() : Stream.of(words[0]);
        }
        CommandLine group = words.length > 1 ? root.subcommands().get(words[0]) : null;
        return inScript(group != null && group.getSubcommands().containsKey(words[1]) ? "osmia " + span : span);
    }

    private Stream<String> inCall(List<String> words) {
        if (words.size() > 1 && words.getFirst().equals("node") && words.get(1).startsWith("-")) {
            return flags(String.join(" ", words)).filter(flag -> !nodeFlags.contains(flag))
                    .map(flag -> "osmia node " + flag);
        }
        List<String> unknown = new ArrayList<>();
        CommandSpec command = root;
        Deque<String> rest = new ArrayDeque<>(words);
        while (!rest.isEmpty()) {
            String word = rest.pop();
            if (word.matches("--?[a-zA-Z].*")) {
                for (String flag : names(word)) {
                    OptionSpec option = command.optionsMap().get(flag);
                    if (option == null) {
                        unknown.add(command.qualifiedName() + " " + flag);
                    } else if (option.arity().min() > 0 && !word.contains("=")) {
                        rest.poll();
                    }
                }
            } else if (command.subcommands().containsKey(word)) {
                command = command.subcommands().get(word).getCommandSpec();
            } else if (!command.subcommands().isEmpty() && word.matches("(?!help$)[a-z-]+")) {
                return Stream.of(command.qualifiedName() + " " + word);
            } else if (command.parser().stopAtPositional()) {
                break;
            }
        }
        return unknown.stream();
    }

    /** The flags in one word: {@code -it} has two. */
    private static List<String> names(String word) {
        String name = word.replaceFirst("=.*", "");
        return name.startsWith("--") ? List.of(name) : name.chars().skip(1).mapToObj(c -> "-" + (char) c).toList();
    }

    private static Stream<String> flags(String text) {
        return FLAG.matcher(text).results().map(MatchResult::group);
    }

    private static boolean anyCommandHas(CommandSpec command, String flag) {
        return command.optionsMap().containsKey(flag)
                || command.subcommands().values().stream().anyMatch(sub -> anyCommandHas(sub.getCommandSpec(), flag));
    }
}
