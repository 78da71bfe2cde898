package io.osmia.console.internal.gogo;

import io.osmia.shell.ExitCode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Function;
import org.apache.felix.service.command.Process;
import org.jspecify.annotations.Nullable;

/**
 * The control commands of Gogo's language. Gogo calls the public methods by name, with an underscore before Java
 * keywords. A condition holds when its value is true, or, without a value, when its last command has succeeded.
 */
public final class LanguageCommands {

    static final String SCOPE = "gogo";

    static final List<String> NAMES = List.of("each", "echo", "if", "not", "try", "while");

    /** Prints the arguments. */
    public void echo(Object[] words) {
        Process.Utils.current().out()
                .println(Arrays.stream(words).map(String::valueOf).collect(Collectors.joining(" ")));
    }

    /** Runs a closure with each element as {@code $it}. Returns the results; null if there are none. */
    public @Nullable List<Object> each(CommandSession session, Collection<Object> elements, Function body)
            throws Exception {
        List<Object> results = new ArrayList<>();
        for (Object element : elements) {
            @Nullable Object result = body.execute(session, List.of(element));
            if (result != null) {
                results.add(result);
            }
        }
        return results.isEmpty() ? null : results;
    }

    /** {@code if { condition } { then } { else }}. */
    public @Nullable Object _if(CommandSession session, Function condition, Function[] branches) throws Exception {
        int branch = holds(session, condition) ? 0 : 1;
        return branch < branches.length ? branches[branch].execute(session, List.of()) : null;
    }

    /** Whether a condition does not hold. */
    public boolean not(CommandSession session, Function condition) throws Exception {
        return !holds(session, condition);
    }

    /** Runs a closure as long as a condition holds. */
    public void _while(CommandSession session, Function condition, Function body) throws Exception {
        while (!Thread.currentThread().isInterrupted() && holds(session, condition)) {
            body.execute(session, List.of());
        }
    }

    /** Runs a closure, and the second one if the first one fails. */
    public @Nullable Object _try(CommandSession session, Function body, Function[] otherwise) throws Exception {
        Console console = RoleProcessor.console(session);
        console.succeeded();
        @Nullable Object result = body.execute(session, List.of());
        if (console.lastCode() == ExitCode.DONE || otherwise.length == 0) {
            return result;
        }
        console.succeeded();
        return otherwise[0].execute(session, List.of());
    }

    private static boolean holds(CommandSession session, Function condition) throws Exception {
        Console console = RoleProcessor.console(session);
        console.succeeded();
        @Nullable Object result = condition.execute(session, List.of());
        boolean holds = result == null ? console.lastCode() == ExitCode.DONE : isTrue(result);
        console.succeeded();
        return holds;
    }

    private static boolean isTrue(Object result) {
        return switch (result) {
            case Boolean said -> said;
            case Number number -> number.doubleValue() != 0;
            case Collection<?> some -> !some.isEmpty();
            default -> !result.toString().isEmpty();
        };
    }
}
