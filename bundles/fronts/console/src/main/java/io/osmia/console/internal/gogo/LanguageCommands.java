package io.osmia.console.internal.gogo;

import io.osmia.shell.process.ExitCode;
import io.osmia.wire.ClientRole;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.felix.gogo.runtime.SyntaxError;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Function;
import org.apache.felix.service.command.Process;
import org.jspecify.annotations.Nullable;

/**
 * The control commands of Gogo's language. They are plain functions, because Gogo's call of a method turns the word 1.10 into
 * 1.1. A condition holds when its value is true, or, without a value, when its last command has succeeded.
 *
 * <p>Felix's commands of these names know no exit codes: a command that succeeds is a false condition there, {@code try} ignores one that
 * fails, and a script goes on after a wrong form. {@code StockGogoTest} compares everything else.
 */
final class LanguageCommands {

    static final String SCOPE = "gogo";

    /** These end with the exit code of their last block. */
    static final Set<String> WITH_EXIT_CODE = Set.of("gogo:each", "gogo:if", "gogo:source", "gogo:try");

    /** With these arguments, a block sees {@code $it}, {@code $1} and {@code $args} of the block around it. */
    private static final @Nullable List<Object> INHERITED = null;

    /** In bytes. */
    private static final int LONGEST_PIPED = 4 << 20;

    private static final String EACH = "each LIST { BODY }";
    private static final String IF = "if { CONDITION } { THEN } [else] [{ OTHERWISE }]";
    private static final String NOT = "not { CONDITION }";
    private static final String SOURCE = "source FILE [ARGUMENT...]";
    private static final String TRY = "try { BODY } [{ OTHERWISE }]";
    private static final String WHILE = "while { CONDITION } { BODY }";
    private static final Pattern UNDER_HEADER = Pattern.compile("-++(?: {2,}+-++)++ *");
    private static final Pattern TIME = Pattern.compile("(\\d{1,9}(?:\\.\\d+)?)(ms|s|m|h|)");

    static final List<GogoCommands.Command> ALL = List.of(
            command(EACH, "runs a block for each element of a list, or each line of a text or a pipe, as $it",
                    LanguageCommands::each),
            command("echo [WORD...]", "prints its arguments", (_, words) -> echo(words)),
            command(IF, "runs a block if a condition holds, and otherwise another", LanguageCommands::branch),
            command(NOT, "is true if a condition does not hold", LanguageCommands::not),
            command("sleep TIME", "waits for some seconds, or a time such as 500ms or 2m", (_, words) -> sleep(words)),
            command(SOURCE, "runs a file of the node in this session", LanguageCommands::source),
            command(TRY, "runs a block, and another if the first one fails", LanguageCommands::attempt),
            command(WHILE, "runs a block as long as a condition holds", LanguageCommands::repeat));

    private LanguageCommands() {}

    private static GogoCommands.Command command(String form, String description, Function body) {
        String name = form.substring(0, form.indexOf(' '));
        return new GogoCommands.Command(SCOPE, name, body, ClientRole.OPERATOR,
                () -> SCOPE + ":" + name + " - " + description + "\n  " + form, _ -> List.of());
    }

    private static @Nullable Object echo(List<Object> words) {
        boolean isList =
                words.size() == 1 && (words.getFirst() instanceof Collection || words.getFirst() instanceof Object[]);
        Process.Utils.current().out().println(joined(isList ? elements(words.getFirst()) : words));
        return null;
    }

    private static String joined(Collection<?> words) {
        return words.stream().map(String::valueOf).collect(Collectors.joining(" "));
    }

    private static @Nullable Object sleep(List<Object> words) throws InterruptedException {
        Matcher time = TIME.matcher(joined(words));
        if (!time.matches()) {
            throw new SyntaxError(0, 0, "'sleep' takes seconds, or a time such as 500ms or 2m");
        }
        long unitMillis = switch (time.group(2)) {
            case "ms" -> 1;
            case "m" -> 60_000;
            case "h" -> 3_600_000;
            default -> 1_000;
        };
        Thread.sleep(Math.round(Double.parseDouble(time.group(1)) * unitMillis));
        return null;
    }

    private static @Nullable Object source(CommandSession session, List<Object> words) throws Exception {
        if (words.isEmpty()) {
            throw new SyntaxError(0, 0, "write '" + SOURCE + "'");
        }
        Console console = RoleProcessor.console(session);
        console.succeeded();
        return ended(session,
                console.files().run(session, String.valueOf(words.getFirst()), words.subList(1, words.size())));
    }

    /** Returns the results; null if there are none. */
    private static @Nullable Object each(CommandSession session, List<Object> words)
            throws Exception {
        Console console = RoleProcessor.console(session);
        boolean piped = words.size() == 1 && !console.currentStage().isFirst();
        Function body = blocks(words.stream().skip(piped ? 0 : 1).toList(), 1, 1, EACH).getFirst();
        Collection<?> elements = elements(piped ? pipedText() : words.getFirst());
        // A filter that leaves nothing has the code 1, which is no failure of the loop.
        if (piped || !elements.isEmpty() || console.lastCode() == ExitCode.REFUSED) {
            console.succeeded();
        }
        List<Object> results = new ArrayList<>();
        for (Object element : elements) {
            @Nullable Object result = body.execute(session, Collections.singletonList(element));
            if (result != null) {
                results.add(result);
            }
        }
        return ended(session, results.isEmpty() ? null : results);
    }

    /** Reads to the end before the first round, because a command of the block could take lines away. */
    private static String pipedText() throws IOException {
        byte[] text = Process.Utils.current().in().readNBytes(LONGEST_PIPED + 1);
        if (text.length > LONGEST_PIPED) {
            throw new LineRefusal(ExitCode.REFUSED,
                    "'each' takes " + (LONGEST_PIPED >> 20) + " MiB from a pipe; put 'grep' or 'head' before it");
        }
        return new String(text, StandardCharsets.UTF_8);
    }

    private static Collection<?> elements(@Nullable Object list) {
        return switch (list) {
            case Collection<?> some -> some;
            case Object[] some -> Arrays.asList(some);
            case CharSequence text -> withoutHeader(text.toString().lines().filter(line -> !line.isBlank()).toList());
            case null, default -> throw new SyntaxError(0, 0,
                    "'each' needs a list, such as [web db] or (service ls | get name)");
        };
    }

    private static List<String> withoutHeader(List<String> lines) {
        boolean isTable = lines.size() >= 2 && UNDER_HEADER.matcher(lines.get(1)).matches();
        return isTable ? lines.subList(2, lines.size()) : lines;
    }

    private static @Nullable Object branch(CommandSession session, List<Object> words) throws Exception {
        List<Object> given = new ArrayList<>(words);
        if (given.size() == 4 && "else".equals(String.valueOf(given.get(2)))) {
            given.remove(2);
        }
        List<Function> blocks = blocks(given, 2, 3, IF);
        int branch = holds(session, blocks.getFirst()) ? 1 : 2;
        return ended(session, branch < blocks.size() ? blocks.get(branch).execute(session, INHERITED) : null);
    }

    private static @Nullable Object not(CommandSession session, List<Object> words) throws Exception {
        return !holds(session, blocks(words, 1, 1, NOT).getFirst());
    }

    private static @Nullable Object repeat(CommandSession session, List<Object> words) throws Exception {
        List<Function> blocks = blocks(words, 2, 2, WHILE);
        while (!Thread.currentThread().isInterrupted() && holds(session, blocks.getFirst())) {
            blocks.getLast().execute(session, INHERITED);
        }
        return null;
    }

    private static @Nullable Object attempt(CommandSession session, List<Object> words) throws Exception {
        List<Function> blocks = blocks(words, 1, 2, TRY);
        Console console = RoleProcessor.console(session);
        console.succeeded();
        @Nullable Object result = blocks.getFirst().execute(session, INHERITED);
        if (console.lastCode() != ExitCode.DONE && blocks.size() == 2) {
            console.succeeded();
            result = blocks.getLast().execute(session, INHERITED);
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
        long before = console.commandsRun();
        @Nullable Object result = condition.execute(session, INHERITED);
        // A variable that is not set has no value either, but runs no command.
        boolean holds =
                result == null ? console.commandsRun() > before && console.lastCode() == ExitCode.DONE : isTrue(result);
        console.succeeded();
        return holds;
    }

    private static boolean isTrue(Object result) {
        return switch (result) {
            case Boolean said -> said;
            case Number number -> number.doubleValue() != 0;
            case Collection<?> some -> !some.isEmpty();
            default -> !List.of("", "0", "false").contains(result.toString());
        };
    }
}
