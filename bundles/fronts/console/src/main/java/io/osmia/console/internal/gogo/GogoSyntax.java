package io.osmia.console.internal.gogo;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.felix.gogo.runtime.EOFError;
import org.apache.felix.gogo.runtime.Parser;
import org.apache.felix.gogo.runtime.SyntaxError;
import org.apache.felix.gogo.runtime.Token;
import org.apache.felix.gogo.runtime.Tokenizer;

/** Decides where a statement ends, for scripts and terminals alike, and rewrites what Gogo would read differently from a Unix shell. */
final class GogoSyntax {

    private static final String BYTE_ORDER_MARK = "\ufeff";
    private static final String LINE_END = "\n";
    /** Gogo takes a missing command beside one of these for a command that succeeds. */
    private static final Set<String> CONNECTORS = Set.of("|", "|&", "&&", "||");
    private static final Set<String> BEFORE_COMMAND = Set.of(LINE_END, ";", "&", "{", "(");
    private static final Set<String> AFTER_COMMAND = Set.of(";", "&", "}", ")");
    private static final Set<String> COMPARISONS = Set.of("<", ">");
    private static final Set<String> HERE_DOCUMENT = Set.of("<<", "<<-");
    /** Group 1 is the sign after a number, outside single quotes, expressions and variables. */
    private static final Pattern PERCENTAGE = Pattern.compile("'[^']*'|%\\([^)]*\\)|\\$\\{[^}]*}|(?<=\\d)(%)");

    private GogoSyntax() {}

    /** Whether the next line belongs to this text. A block with an error goes on too: its other lines must not run by themselves. */
    static boolean continues(String typed) {
        String text = unixText(typed);
        try {
            tokens(text);
            return false;
        } catch (SyntaxError e) {
            return isEarlyEnd(e) || hasOpenBracket(text);
        }
    }

    /**
     * The text for Gogo; empty if it has only blanks and comments.
     *
     * @param literalPercentages whether to escape the sign in {@code 50%}, with which Gogo would begin an expression
     * @throws SyntaxError also if the text is unfinished
     */
    static String program(String typed, boolean literalPercentages) {
        String text = unixText(typed);
        StringBuilder program = new StringBuilder();
        String previous = LINE_END;
        String command = "";
        int end = 0;
        for (Token token : tokens(text)) {
            String word = token.toString();
            command = expectsCommand(previous) ? word : command;
            if (command.equals("where") && COMPARISONS.contains(word)) {
                word = "'" + word + "'"; // Gogo would take it for a redirection
            }
            // Gogo would take such a line end for an empty command; parentheses would capture only its output.
            if (!word.equals(LINE_END) || !expectsCommand(previous)) {
                program.append(between(previous, text.substring(end, token.start())));
                program.append(literalPercentages ? withLiteralPercentages(word) : word);
                previous = word;
            }
            end = token.start() + token.length();
        }
        return program.isEmpty() ? "" : program + between(previous, text.substring(end));
    }

    /** The error in the words of a user; Gogo calls the end of the text EOT. */
    static String explain(SyntaxError error) {
        if (!(error instanceof EOFError end) || !isEarlyEnd(end)) {
            return String.valueOf(error.getMessage());
        }
        return switch (end.repair()) {
            case "0", " " -> "it ends in the middle of a command";
            case "foo\n" -> "the here-document has no lines";
            default -> "the closing " + end.repair().strip() + " is missing";
        };
    }

    private static String unixText(String text) {
        return text.substring(text.startsWith(BYTE_ORDER_MARK) ? 1 : 0).replace("\r\n", LINE_END);
    }

    private static List<Token> tokens(String text) {
        Parser parser = new Parser(new NumberedText(text));
        try {
            parser.program();
        } catch (StackOverflowError e) {
            throw new SyntaxError(0, 0, "its brackets are nested too deeply");
        }
        checkConnectors(parser.tokens());
        return parser.tokens();
    }

    private static void checkConnectors(List<Token> tokens) {
        String previous = LINE_END;
        for (Token token : tokens) {
            String word = token.toString();
            boolean connected = CONNECTORS.contains(previous);
            if (CONNECTORS.contains(word) ? expectsCommand(previous) : connected && AFTER_COMMAND.contains(word)) {
                throw new SyntaxError(token.line(), token.column(), "a command is missing before '" + word + "'");
            }
            if (!connected || !word.equals(LINE_END)) {
                previous = word;
            }
        }
        if (CONNECTORS.contains(previous)) {
            throw new EOFError(0, 0, "a command is missing", "command", "0");
        }
    }

    private static boolean expectsCommand(String previous) {
        return CONNECTORS.contains(previous) || BEFORE_COMMAND.contains(previous);
    }

    /** Gogo also throws an EOFError for two mistakes that no further line can repair. */
    static boolean isEarlyEnd(SyntaxError error) {
        return error instanceof EOFError end && !end.missing().equals("redir")
                && !String.valueOf(end.getMessage()).startsWith("unexpected token");
    }

    private static boolean hasOpenBracket(String text) {
        int blocks = 0;
        int parentheses = 0;
        try {
            Tokenizer tokenizer = new Tokenizer(new NumberedText(text));
            for (Token token = tokenizer.next(); token != null; token = tokenizer.next()) {
                switch (token.toString()) {
                    case "{" -> blocks++;
                    case "}" -> blocks = Math.max(0, blocks - 1);
                    case "(" -> parentheses++;
                    case ")" -> parentheses = Math.max(0, parentheses - 1);
                    default -> {}
                }
            }
        } catch (SyntaxError e) {
            return isEarlyEnd(e) || blocks + parentheses > 0;
        }
        return blocks + parentheses > 0;
    }

    /** The text between two tokens has blanks, comments, empty lines, or a here-document. */
    private static String between(String previous, String text) {
        if (expectsCommand(previous)) {
            return " ";
        }
        // Gogo drops the line end after a here-document, and would take the next line for arguments.
        return HERE_DOCUMENT.contains(previous) ? text + LINE_END : text;
    }

    private static String withLiteralPercentages(String word) {
        return PERCENTAGE.matcher(word).replaceAll(match -> match.group(1) == null ? "$0" : "\\\\%");
    }

    /** Gogo counts the lines before each token anew, which is too slow for a text that is parsed again after each line. */
    private static final class NumberedText extends Token {

        private final int[] lineAt;

        NumberedText(String text) {
            super(text);
            lineAt = new int[text.length() + 1];
            for (int i = 0; i < text.length(); i++) {
                lineAt[i + 1] = lineAt[i] + (text.charAt(i) == '\n' ? 1 : 0);
            }
        }

        @Override
        public Token subSequence(int from, int to) {
            return new Token(ch, from, to - from, lineAt[from], 0);
        }
    }
}
