package io.osmia.console.internal.gogo;

import io.osmia.wire.ClientRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Tab completion for a line of Gogo. It completes the first word of a command itself, and asks the shell for later words. */
final class LineCompletion {

    private static final Set<String> SEPARATORS = Set.of("|", ";", "&&", "||");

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
            } else {
                words.add(word);
            }
        }
        List<String> all =
                words.isEmpty() || words.equals(List.of("help")) ? commands(words.isEmpty()) : arguments(words, begun);
        return all.stream().filter(word -> word.startsWith(begun)).distinct().toList();
    }

    private List<String> commands(boolean withBuiltIn) {
        Set<String> found = new TreeSet<>(withBuiltIn ? RemoteTerminals.BUILT_IN : List.of());
        for (GogoCommands.Command command : console.commands().all()) {
            ClientRole role = command.role();
            if (role != null && console.role().may(role)) {
                found.add(command.function());
                found.add(command.name());
            }
        }
        return List.copyOf(found);
    }

    private List<String> arguments(List<String> words, String begun) {
        if (words.getFirst().equals("help")) {
            words.removeFirst();
        }
        words.set(0, words.getFirst().substring(words.getFirst().indexOf(':') + 1));
        return console.shell().completions(words, begun);
    }
}
