package io.osmia.console.internal.gogo;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Tab completion for a line of Gogo. It completes the first word of a command itself, and asks the shell for later words. */
final class LineCompletion {

    private static final Set<String> SEPARATORS = Set.of("|", ";", "&&", "||", "{", "(");

    private final Console console;

    LineCompletion(Console console) {
        this.console = console;
    }

    /**
     * @param before the complete words before the cursor
     * @param begun the beginning of the word at the cursor
     */
    List<String> after(List<String> before, String begun) {
        List<String> words = new ArrayList<>();
        for (String word : before) {
            if (SEPARATORS.contains(word)) {
                words.clear();
            } else if (word.startsWith("(")) {
                words.clear();
                words.add(word.substring(1));
            } else {
                words.add(word);
            }
        }
        List<String> all =
                words.isEmpty() || words.equals(List.of("help")) ? commands() : arguments(words, begun);
        return all.stream().filter(word -> word.startsWith(begun)).distinct().toList();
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
