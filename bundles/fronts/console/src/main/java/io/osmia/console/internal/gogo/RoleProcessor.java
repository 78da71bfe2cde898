package io.osmia.console.internal.gogo;

import io.osmia.shell.process.ExitCode;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.felix.gogo.runtime.CommandProcessorImpl;
import org.apache.felix.gogo.runtime.CommandSessionImpl;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Function;
import org.jspecify.annotations.Nullable;

/**
 * The Gogo processor of one session. It looks commands up at each use, and checks the session's role before they run.
 */
final class RoleProcessor extends CommandProcessorImpl {

    private final Console console;

    RoleProcessor(Console console) {
        this.console = console;
    }

    /** The console that the session belongs to. */
    static Console console(CommandSession session) {
        if (session instanceof CommandSessionImpl own && own.processor() instanceof RoleProcessor processor) {
            return processor.console;
        }
        throw new LineRefusal(ExitCode.REFUSED,
                "this command only runs in Osmia's own shell; use 'osmia shell' or SSH");
    }

    @Override
    public Set<String> getCommands() {
        Set<String> names = new TreeSet<>();
        console.commands().all().forEach(command -> names.add(command.name()));
        return names;
    }

    @Override
    protected @Nullable Function getCommand(String name, @Nullable Object path) {
        int colon = name.indexOf(':');
        if (colon < 0) {
            return null;
        }
        String wanted = name.toLowerCase(Locale.ROOT);
        return console.commands().find(wanted.substring(0, colon), wanted.substring(colon + 1))
                .map(this::guarded)
                .orElse(null);
    }

    private Function guarded(GogoCommands.Command command) {
        return (session, words) -> {
            Optional<String> refusal = console.shell().refusal(command.name(), command.role());
            if (refusal.isPresent()) {
                console.refused(refusal.get());
                return null;
            }
            return console.call(command, words);
        };
    }

    /** Refuses redirections, because they would access files of the node's machine with the node's rights. */
    @Override
    public Path redirect(CommandSessionImpl session, Path path, int mode) {
        throw new LineRefusal(ExitCode.REFUSED,
                "a shell of the node reads and writes no files; redirect outside, as in:"
                        + " osmia shell 'service ls' > FILE");
    }
}
