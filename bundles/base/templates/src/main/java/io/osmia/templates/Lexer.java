package io.osmia.templates;

import io.osmia.templates.Token.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a template into tokens, without comments and without the space that trim markers take away. */
final class Lexer {

    private static final String OPENING = "{{";
    private static final String CLOSING = "}}";
    private static final String SPACE = " \t\r\n";
    private static final Pattern NAME = Pattern.compile("[\\p{L}_][\\p{L}\\p{Nd}_]*");
    private static final Pattern NUMBER =
            Pattern.compile("[+-]?(0[xX][0-9a-fA-F_]+|[0-9][0-9_]*(\\.[0-9]*)?([eE][+-]?[0-9]+)?|\\.[0-9]+)");
    private static final Pattern SYMBOL = Pattern.compile(":=|[=|(),]");

    private final String text;
    private final List<Token> tokens = new ArrayList<>();
    private int at;
    private boolean trims;

    private Lexer(String text) {
        this.text = text;
    }

    static List<Token> tokens(String text) {
        Lexer lexer = new Lexer(text);
        while (lexer.at < text.length()) {
            lexer.text();
        }
        lexer.add(Type.END, "", text.length(), false);
        return lexer.tokens;
    }

    private void add(Type type, String content, int start, boolean spaced) {
        tokens.add(new Token(type, content, start, spaced));
    }

    /** Reads the text up to the next action, and then that action. */
    private void text() {
        int opening = text.indexOf(OPENING, at);
        int start = trims ? skipSpace(at, opening < 0 ? text.length() : opening) : at;
        int end = opening < 0 ? text.length() : opening;
        trims = false;
        if (opening < 0) {
            plain(start, end);
            at = end;
            return;
        }
        at = opening + OPENING.length();
        if (text.startsWith("-", at) && isSpace(at + 1)) {
            at += 2;
            while (end > start && isSpace(end - 1)) {
                end--;
            }
        }
        plain(start, end);
        if (text.startsWith("/*", at)) {
            comment(opening);
        } else {
            action(opening);
        }
    }

    private void plain(int start, int end) {
        if (start < end) {
            add(Type.TEXT, text.substring(start, end), start, false);
        }
    }

    private int skipSpace(int from, int to) {
        int index = from;
        while (index < to && isSpace(index)) {
            index++;
        }
        return index;
    }

    private boolean isSpace(int index) {
        return index < text.length() && SPACE.indexOf(text.charAt(index)) >= 0;
    }

    private void comment(int opening) {
        int end = text.indexOf("*/", at + 2);
        if (end < 0) {
            throw new Fault(opening, "a comment is not closed");
        }
        at = end + 2;
        if (!closes()) {
            throw new Fault(opening, "a comment has to be alone between its braces");
        }
    }

    /** Consumes the closing braces of the action, if they come next. */
    private boolean closes() {
        if (isSpace(at) && text.startsWith("-" + CLOSING, at + 1)) {
            trims = true;
            at += 2 + CLOSING.length();
            return true;
        }
        if (text.startsWith(CLOSING, at)) {
            at += CLOSING.length();
            return true;
        }
        return false;
    }

    private void action(int opening) {
        add(Type.OPEN, OPENING, opening, false);
        while (true) {
            int before = at;
            if (closes()) {
                add(Type.CLOSE, CLOSING, before, false);
                return;
            }
            at = skipSpace(at, text.length());
            if (at >= text.length()) {
                throw new Fault(opening, "this {{ has no closing }}");
            }
            // The last space may belong to a trim marker.
            if (at > before && text.startsWith("-" + CLOSING, at)) {
                at--;
                continue;
            }
            if (!text.startsWith(CLOSING, at)) {
                token(at > before);
            }
        }
    }

    private void token(boolean spaced) {
        char first = text.charAt(at);
        int start = at;
        if (first == '"' || first == '\'') {
            String value = Quoted.value(text, at);
            at = Quoted.end(text, at);
            add(first == '"' ? Type.STRING : Type.CHARACTER, value, start, spaced);
        } else if (first == '`') {
            int end = text.indexOf('`', at + 1);
            if (end < 0) {
                throw new Fault(start, "a string is not closed");
            }
            add(Type.STRING, text.substring(at + 1, end), start, spaced);
            at = end + 1;
        } else if (!matches(NUMBER, Type.NUMBER, "", spaced) && !matches(SYMBOL, Type.SYMBOL, "", spaced)
                && !matches(NAME, Type.WORD, "", spaced)) {
            named(first, spaced);
        }
    }

    /** Reads a token that begins with a dot or a dollar sign. */
    private void named(char first, boolean spaced) {
        int start = at++;
        if (first == '.') {
            if (!matches(NAME, Type.FIELD, ".", spaced)) {
                add(Type.DOT, ".", start, spaced);
            }
        } else if (first != '$') {
            throw new Fault(start, "this character is not allowed between {{ and }}", text.substring(start, start + 1));
        } else if (!matches(NAME, Type.VARIABLE, "$", spaced)) {
            add(Type.VARIABLE, "$", start, spaced);
        }
    }

    /** @param prefix the part of the token that was read already */
    private boolean matches(Pattern pattern, Type type, String prefix, boolean spaced) {
        Matcher matcher = pattern.matcher(text).region(at, text.length());
        if (!matcher.lookingAt()) {
            return false;
        }
        add(type, prefix + matcher.group(), at - prefix.length(), spaced);
        at = matcher.end();
        return true;
    }
}
