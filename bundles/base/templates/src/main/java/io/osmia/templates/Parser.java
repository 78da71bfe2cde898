package io.osmia.templates;

import io.osmia.templates.Expression.Call;
import io.osmia.templates.Expression.Constant;
import io.osmia.templates.Expression.Dot;
import io.osmia.templates.Expression.Path;
import io.osmia.templates.Expression.Variable;
import io.osmia.templates.Statement.Assign;
import io.osmia.templates.Statement.Block;
import io.osmia.templates.Statement.Kind;
import io.osmia.templates.Statement.Print;
import io.osmia.templates.Statement.Text;
import io.osmia.templates.Token.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Parses a template into statements. */
final class Parser {

    /** Maximum combined nesting depth of blocks, parentheses and pipelines. */
    private static final int DEEPEST = 100;

    private static final Set<String> NOT_SUPPORTED = Set.of("define", "template", "block", "break", "continue");

    private final List<Token> tokens;
    private int index;
    private int depth;

    private Parser(List<Token> tokens) {
        this.tokens = tokens;
    }

    static List<Statement> parse(String text) {
        Parser parser = new Parser(Lexer.tokens(text));
        List<Statement> statements = parser.statements();
        Token last = parser.peek();
        if (last.type() != Type.END) {
            throw new Fault(last.at(), "this keyword has no matching if, with or range", last.text());
        }
        return statements;
    }

    private Token peek() {
        return tokens.get(index);
    }

    private Token next() {
        return tokens.get(index++);
    }

    private boolean accept(Type type, String text) {
        if (peek().is(type, text)) {
            index++;
            return true;
        }
        return false;
    }

    private void close() {
        Token token = next();
        if (token.type() != Type.CLOSE) {
            throw new Fault(token.at(), "not expected here", token.text());
        }
    }

    private void deeper(int at) {
        if (++depth > DEEPEST) {
            throw new Fault(at, "blocks, parentheses and pipelines are more than " + DEEPEST + " deep");
        }
    }

    /** Stops at the word {@code end} or {@code else} of the enclosing block. */
    private List<Statement> statements() {
        List<Statement> statements = new ArrayList<>();
        while (peek().type() == Type.TEXT || accept(Type.OPEN, "{{")) {
            if (peek().type() == Type.TEXT) {
                statements.add(new Text(peek().at(), next().text()));
            } else if (peek().is(Type.WORD, "end") || peek().is(Type.WORD, "else")) {
                break;
            } else {
                statements.add(action());
            }
        }
        return List.copyOf(statements);
    }

    private Statement action() {
        Token first = peek();
        if (first.type() == Type.WORD) {
            if (NOT_SUPPORTED.contains(first.text())) {
                throw new Fault(first.at(), "this keyword of Go templates is not supported", first.text());
            }
            for (Kind kind : Kind.values()) {
                if (first.text().equals(word(kind))) {
                    index++;
                    return block(kind, first);
                }
            }
        }
        if (first.type() == Type.VARIABLE && tokens.get(index + 1).type() == Type.SYMBOL) {
            boolean declares = tokens.get(index + 1).text().equals(":=");
            if (declares || tokens.get(index + 1).text().equals("=")) {
                index += 2;
                Expression value = pipeline();
                close();
                return new Assign(first.at(), first.text(), declares, value);
            }
        }
        Expression value = pipeline();
        close();
        return new Print(value);
    }

    private static String word(Kind kind) {
        return switch (kind) {
            case IF -> "if";
            case WITH -> "with";
            case RANGE -> "range";
        };
    }

    private Block block(Kind kind, Token opening) {
        deeper(opening.at());
        List<String> variables = variables(kind == Kind.RANGE ? 2 : 1);
        Expression value = pipeline();
        close();
        List<Statement> then = statements();
        List<Statement> otherwise = List.of();
        if (accept(Type.WORD, "else")) {
            Kind chained = kind == Kind.WITH && peek().is(Type.WORD, word(Kind.WITH)) ? Kind.WITH : Kind.IF;
            if (accept(Type.WORD, word(chained))) {
                // The end of the chained block also ends this block.
                otherwise = List.of(block(chained, opening));
                depth--;
                return new Block(kind, opening.at(), variables, value, then, otherwise);
            }
            close();
            otherwise = statements();
        }
        if (!accept(Type.WORD, "end")) {
            throw new Fault(opening.at(), "this block has no closing {{end}}", opening.text());
        }
        close();
        depth--;
        return new Block(kind, opening.at(), variables, value, then, otherwise);
    }

    /** Parses the variables that a block declares, at most this number. */
    private List<String> variables(int most) {
        int start = index;
        List<String> names = new ArrayList<>();
        do {
            if (peek().type() == Type.VARIABLE) {
                names.add(next().text());
            }
        } while (names.size() < most && accept(Type.SYMBOL, ","));
        if (!names.isEmpty() && accept(Type.SYMBOL, ":=")) {
            return List.copyOf(names);
        }
        index = start;
        return List.of();
    }

    private Expression pipeline() {
        int before = depth;
        Expression value = command(null);
        while (peek().is(Type.SYMBOL, "|")) {
            deeper(next().at());
            value = command(value);
        }
        depth = before;
        return value;
    }

    /**
     * @param piped the last argument, from the command before
     */
    private Expression command(@Nullable Expression piped) {
        Token first = peek();
        Expression head = operand();
        List<Expression> arguments = new ArrayList<>();
        while (peek().type() != Type.CLOSE && !peek().is(Type.SYMBOL, "|") && !peek().is(Type.SYMBOL, ")")) {
            arguments.add(operand());
        }
        if (piped != null) {
            arguments.add(piped);
        }
        if (arguments.isEmpty()) {
            return head;
        }
        if (head instanceof Call call && first.type() == Type.WORD) {
            return new Call(call.at(), call.function(), List.copyOf(arguments));
        }
        throw new Fault(first.at(), "only a function takes arguments", first.text());
    }

    private Expression operand() {
        Expression root = root();
        List<String> names = new ArrayList<>();
        while (peek().type() == Type.FIELD && !peek().spaced()) {
            names.add(next().text().substring(1));
        }
        return names.isEmpty() ? root : new Path(root.at(), root, List.copyOf(names));
    }

    private Expression root() {
        Token token = next();
        int at = token.at();
        return switch (token.type()) {
            case DOT -> new Dot(at);
            case FIELD -> {
                index--;
                yield field(at);
            }
            case VARIABLE -> new Variable(at, token.text());
            case STRING -> new Constant(at, token.text());
            case CHARACTER -> new Constant(at, character(token));
            case NUMBER -> new Constant(at, number(token));
            case WORD -> switch (token.text()) {
                case "true", "false" -> new Constant(at, token.text().equals("true"));
                default -> new Call(at, token.text(), List.of());
            };
            case SYMBOL -> {
                if (!token.text().equals("(")) {
                    throw new Fault(at, "not expected here", token.text());
                }
                deeper(at);
                Expression inside = pipeline();
                if (!accept(Type.SYMBOL, ")")) {
                    throw new Fault(at, "this parenthesis is not closed");
                }
                depth--;
                yield inside;
            }
            case CLOSE -> throw new Fault(at, "a value is missing here");
            case TEXT, OPEN, END -> throw new Fault(at, "not expected here", token.text());
        };
    }

    private Expression field(int at) {
        List<String> names = new ArrayList<>();
        do {
            names.add(next().text().substring(1));
        } while (peek().type() == Type.FIELD && !peek().spaced());
        return new Path(at, new Dot(at), List.copyOf(names));
    }

    /** A character is the number of its code point, as in Go. */
    private static Long character(Token token) {
        if (token.text().codePointCount(0, token.text().length()) != 1) {
            throw new Fault(token.at(), "single quotes hold one character; a string needs double quotes");
        }
        return (long) token.text().codePointAt(0);
    }

    private static Object number(Token token) {
        String digits = token.text().replace("_", "");
        try {
            boolean hexadecimal = digits.contains("x") || digits.contains("X");
            return !hexadecimal && digits.matches(".*[.eE].*") ? (Object) Double.valueOf(digits) : Long.decode(digits);
        } catch (NumberFormatException e) {
            throw new Fault(token.at(), "this is not a number of 64 bits", token.text());
        }
    }
}
