package io.osmia.console.internal.gogo;

import io.osmia.shell.process.ExitCode;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.felix.gogo.runtime.Parser;
import org.apache.felix.gogo.runtime.Parser.Executable;
import org.apache.felix.gogo.runtime.Parser.Operator;
import org.apache.felix.gogo.runtime.Parser.Pipeline;
import org.apache.felix.gogo.runtime.Parser.Program;
import org.apache.felix.gogo.runtime.Parser.Statement;
import org.apache.felix.gogo.runtime.Token;

/**
 * The subset of Gogo's language that viewers may use: commands with literal words, in pipes and sequences. Variables,
 * closures and method calls are refused, because they give access to every object of the node.
 */
final class ViewerSyntax {

    private static final Set<String> OPERATORS = Set.of("|", ";", "&&", "||", "\n");

    /** Characters that have a meaning in Gogo, except between single quotes. */
    private static final String SPECIAL = "$%`(){}[]<>&~\\";

    /** Each command of a pipe has a thread and buffers. */
    private static final int LONGEST_PIPE = 16;

    private ViewerSyntax() {}

    /**
     * @param isCommand whether a word names a command; Gogo would treat any other first word as a value, and call its
     *     methods
     * @return the parsed line; run it instead of the text, so that it is not parsed again
     * @throws LineRefusal if the line uses more of the language
     */
    static Program parse(CharSequence line, Predicate<String> isCommand) {
        Program program = new Parser(line).program();
        program.tokens().forEach(part -> check(part, isCommand));
        return program;
    }

    private static void check(Executable part, Predicate<String> isCommand) {
        switch (part) {
            case Pipeline pipeline when pipeline.tokens().size() > 2 * LONGEST_PIPE -> throw new LineRefusal(
                    ExitCode.REFUSED, "a viewer's pipe can have " + LONGEST_PIPE + " commands; use fewer");
            case Pipeline pipeline -> pipeline.tokens().forEach(inner -> check(inner, isCommand));
            case Operator operator -> require(OPERATORS.contains(operator.toString()), operator);
            case Statement statement -> {
                statement.redirections().forEach(token -> require(false, token));
                words(statement.tokens(), isCommand);
            }
            default -> require(false, part);
        }
    }

    private static void words(List<Token> tokens, Predicate<String> isCommand) {
        for (int i = 0; i < tokens.size(); i++) {
            Token token = tokens.get(i);
            // Sequences, closures and arrays have classes of their own.
            require(token.getClass() == Token.class && isWord(token), token);
            require(i != 1 || !token.toString().equals("="), token);
        }
        if (!tokens.isEmpty() && !isCommand.test(tokens.getFirst().toString())) {
            throw new LineRefusal(ExitCode.USAGE, "there is no command '" + tokens.getFirst() + "'; 'help' lists them");
        }
    }

    private static boolean isWord(Token token) {
        boolean quoted = false;
        for (int i = 0; i < token.length(); i++) {
            char c = token.charAt(i);
            if (c == '\'') {
                quoted = !quoted;
            } else if (!quoted && SPECIAL.indexOf(c) >= 0) {
                return false;
            }
        }
        return true;
    }

    private static void require(boolean plain, Token token) {
        if (!plain) {
            throw new LineRefusal(ExitCode.REFUSED,
                    "'" + token
                            + "' needs the role operator: a viewer can only run commands and pipes; put special"
                            + " characters between single quotes");
        }
    }
}
