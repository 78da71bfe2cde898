package io.osmia.console.internal.gogo;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Tab completion for a line of Gogo. It completes the first word of a command itself, and asks the shell for later words. */
final class LineCompletion {

    private static final Set<String> SEPARATORS = Set.of(";", "&&", "||", "{", "(");
    private static final Set<String> TAKE_COLUMNS = Set.of("where", "get", "sort");

    private final Console console;

    LineCompletion(Console console) {
        this.console = console;
    }

    /**
     * @param before the complete words before the cursor
     * @param begun the beginning of the word at the cursor
     */
    List<String> after(List<String> before, String begun) {
        List<List<String>> pipe = lastPipe(before);
        List<String> words = pipe.removeLast();
        List<String> all;
        if (words.isEmpty() || words.equals(List.of("help"))) {
            all = commands();
        } else if (TAKE_COLUMNS.contains(words.getFirst()) && !pipe.isEmpty() && !begun.startsWith("-")) {
            String ending = words.getFirst().equals("where") ? "=" : "";
            all = columns(pipe).stream().map(column -> column + ending).toList();
        } else {
            all = arguments(words, begun);
        }
        return all.stream().filter(word -> word.startsWith(begun)).distinct().toList();
    }

    /** The words of each command in the pipe at the cursor, without {@code osmia} before them. */
    private static List<List<String>> lastPipe(List<String> before) {
        List<List<String>> pipe = new ArrayList<>(List.of(new ArrayList<>()));
        for (String word : before) {
            if (SEPARATORS.contains(word) || word.startsWith("(")) {
                pipe.clear();
                pipe.add(new ArrayList<>());
            }
            String bare = pipe.getLast().isEmpty() ? word.replaceFirst("^[(]?(osmia(:|$))?", "") : word;
            if (word.equals("|")) {
                pipe.add(new ArrayList<>());
            } else if (!SEPARATORS.contains(word) && !bare.isEmpty()) {
                pipe.getLast().add(bare);
            }
        }
        return pipe;
    }

    /** The columns of the table that comes out of these commands. */
    private List<String> columns(List<List<String>> pipe) {
        for (List<String> command : pipe.reversed()) {
            String name = command.isEmpty() ? "" : command.getFirst();
            if (name.equals("get")) {
                return command.subList(1, command.size());
            }
            if (!TAKE_COLUMNS.contains(name)) {
                return console.shell().columns(command);
            }
        }
        return List.of();
    }

    private List<String> commands() {
        Set<String> found = new TreeSet<>();
        for (GogoCommands.Command command : console.allowedCommands()) {
            found.add(command.name());
            if (!command.needsScope()) {
                found.add(command.function());
            }
        }
        return List.copyOf(found);
    }

    private List<String> arguments(List<String> words, String begun) {
        if (words.getFirst().equals("help")) {
            words.removeFirst();
        }
        Optional<GogoCommands.Command> ofGogo =
                console.commands().find(words.getFirst()).filter(GogoCommands.Command::isOnlyInGogo);
        if (ofGogo.isPresent()) {
            return console.mayRun(ofGogo.get()) ? ofGogo.get().arguments().apply(words.size() - 1) : List.of();
        }
        words.set(0, words.getFirst().substring(words.getFirst().indexOf(':') + 1));
        return console.shell().completions(words, begun);
    }
}
