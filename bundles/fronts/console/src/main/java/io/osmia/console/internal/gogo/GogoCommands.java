package io.osmia.console.internal.gogo;

import io.osmia.wire.ClientRole;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.apache.felix.service.command.Function;
import org.jspecify.annotations.Nullable;

/** The Gogo commands that are registered at this moment, by any bundle. */
interface GogoCommands {

    /** Any scope. */
    String ANY = "*";

    /**
     * @param role the lowest role that may run the command; null if no role may
     * @param arguments the completions of an argument, by its position from 0
     */
    record Command(String scope, String function, Function body, @Nullable ClientRole role, Supplier<String> help,
            IntFunction<List<String>> arguments) {

        /** A command without help and completions of its own. */
        Command(String scope, String function, Function body, @Nullable ClientRole role) {
            this(scope, function, body, role, () -> "", position -> List.of());
        }

        /** Otherwise the command line has its help and completions. */
        boolean isOnlyInGogo() {
            return !scope.equals(RegisteredCommands.SCOPE);
        }

        /** Somebody who types "info" or "list" does not mean a component. */
        boolean needsScope() {
            return scope.equals("scr");
        }

        String name() {
            return scope + ":" + function;
        }
    }

    /** The commands of the scope {@code osmia} first, then the others; both by name. */
    List<Command> all();

    /** Finds a command as it is typed, with or without its scope. */
    default Optional<Command> find(String word) {
        int colon = word.indexOf(':');
        return find(colon < 0 ? ANY : word.substring(0, colon), word.substring(colon + 1));
    }

    /** Finds a command by name. For the scope {@link #ANY}, the first match in {@link #all} counts. */
    default Optional<Command> find(String scope, String function) {
        return all().stream()
                .filter(command -> scope.equals(ANY) ? !command.needsScope() : command.scope().equals(scope))
                .filter(command -> command.function().equals(function))
                .findFirst();
    }
}
