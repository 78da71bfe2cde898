package io.osmia.console.internal.gogo;

import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Function;
import org.apache.felix.service.command.Process;
import org.jspecify.annotations.Nullable;

/** A command of the command line, or a group of them, as a command of Gogo. */
record OsmiaCommand(String name) implements Function {

    @Override
    public @Nullable Object execute(CommandSession session, List<Object> words) {
        String[] all = new String[words.size() + 1];
        all[0] = name;
        for (int i = 0; i < words.size(); i++) {
            all[i + 1] = String.valueOf(words.get(i));
        }
        Console console = RoleProcessor.console(session);
        if (name.equals("help")) {
            help(console, all);
        } else {
            console.run(all);
        }
        return null;
    }

    private static void help(Console console, String[] words) {
        PrintStream out = Process.Utils.current().out();
        Optional<String> ofGogo = words.length == 2 ? GogoHelp.about(words[1], console.commands()) : Optional.empty();
        ofGogo.ifPresentOrElse(out::println, () -> console.run(words));
        if (words.length == 1) {
            out.println(GogoHelp.list(console.allowedCommands()));
        }
    }
}
