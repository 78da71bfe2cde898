package io.osmia.console.internal.gogo;

import io.osmia.shell.ExitCode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.felix.gogo.runtime.SyntaxError;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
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

    private static final String EACH = "each LIST { BODY }";
    private static final String IF = "if { CONDITION } { THEN } [else] [{ OTHERWISE }]";
    private static final String NOT = "not { CONDITION }";
    private static final String TRY = "try { BODY } [{ OTHERWISE }]";
    private static final String WHILE = "while { CONDITION } { BODY }";

    @Descriptor("prints its arguments")
    public void echo(Object[] words) {
        Process.Utils.current().out()
                .println(Arrays.stream(words).map(String::valueOf).collect(Collectors.joining(" ")));
    }

    /** Returns the results; null if there are none. */
    @Descriptor("runs a block for each element of a list, or each line of a text, as $it")
    public @Nullable Object each(CommandSession session, @Nullable Object list, @Descriptor(EACH) Object[] words)
            throws Exception {
        Function body = blocks(Arrays.asList(words), 1, 1, EACH).getFirst();
        Collection<?> elements = elements(list);
        Console console = RoleProcessor.console(session);
        // A filter that leaves nothing has the code 1, which is no failure of the loop.
        if (!elements.isEmpty() || console.lastCode() == ExitCode.REFUSED) {
            console.succeeded();
        }
        List<Object> results = new ArrayList<>();
        for (Object element : elements) {
            @Nullable Object result = body.execute(session, List.of(element));
            if (result != null) {
                results.add(result);
            }
        }
        return ended(session, results.isEmpty() ? null : results);
    }

    private static Collection<?> elements(@Nullable Object list) {
        return switch (list) {
            case Collection<?> some -> some;
            case Object[] some -> Arrays.asList(some);
            case CharSequence text -> text.toString().lines().filter(line -> !line.isBlank()).toList();
            case null, default -> throw new SyntaxError(0, 0,
                    "'each' needs a list, such as [web db] or (service ls | get name)");
        };
    }

    @Descriptor("runs a block if a condition holds, and otherwise another")
    public @Nullable Object _if(CommandSession session, @Descriptor(IF) Object[] words) throws Exception {
        List<Object> given = new ArrayList<>(Arrays.asList(words));
        if (given.size() == 4 && "else".equals(given.get(2))) {
            given.remove(2);
        }
        List<Function> blocks = blocks(given, 2, 3, IF);
        int branch = holds(session, blocks.getFirst()) ? 1 : 2;
        return ended(session, branch < blocks.size() ? blocks.get(branch).execute(session, List.of()) : null);
    }

    @Descriptor("is true if a condition does not hold")
    public boolean not(CommandSession session, @Descriptor(NOT) Object[] words) throws Exception {
        return !holds(session, blocks(Arrays.asList(words), 1, 1, NOT).getFirst());
    }

    @Descriptor("runs a block as long as a condition holds")
    public void _while(CommandSession session, @Descriptor(WHILE) Object[] words) throws Exception {
        List<Function> blocks = blocks(Arrays.asList(words), 2, 2, WHILE);
        while (!Thread.currentThread().isInterrupted() && holds(session, blocks.getFirst())) {
            blocks.getLast().execute(session, List.of());
        }
    }

    @Descriptor("runs a block, and another if the first one fails")
    public @Nullable Object _try(CommandSession session, @Descriptor(TRY) Object[] words) throws Exception {
        List<Function> blocks = blocks(Arrays.asList(words), 1, 2, TRY);
        Console console = RoleProcessor.console(session);
        console.succeeded();
        @Nullable Object result = blocks.getFirst().execute(session, List.of());
        if (console.lastCode() != ExitCode.DONE && blocks.size() == 2) {
            console.succeeded();
            result = blocks.getLast().execute(session, List.of());
        }
        return ended(session, result);
    }

    /** A wrong form is a syntax error, because the following lines of a script may have been meant as the body. */
    private static List<Function> blocks(List<Object> words, int least, int most, String form) {
        if (words.size() < least || words.size() > most || !words.stream().allMatch(Function.class::isInstance)) {
            throw new SyntaxError(0, 0, "write '" + form + "', with a blank after each { and no line break before it");
        }
        return words.stream().map(Function.class::cast).toList();
    }

    /** Shows the failure of a block without a value to a following {@code &&} or {@code ||}. */
    private static @Nullable Object ended(CommandSession session, @Nullable Object result) {
        if (result == null) {
            Process.Utils.current().error(RoleProcessor.console(session).lastCode());
        }
        return result;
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
