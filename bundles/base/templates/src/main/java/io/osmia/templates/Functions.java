package io.osmia.templates;

import io.osmia.templates.Expression.Call;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** The functions that every template has. */
final class Functions {

    private static final int ANY = Integer.MAX_VALUE;

    /** How many arguments a function takes. */
    private record Arity(int least, int most) {}

    private static final Map<String, Arity> ALL = Map.ofEntries(
            Map.entry("and", new Arity(1, ANY)),
            Map.entry("or", new Arity(1, ANY)),
            Map.entry("not", new Arity(1, 1)),
            Map.entry("eq", new Arity(2, ANY)),
            Map.entry("ne", new Arity(2, 2)),
            Map.entry("lt", new Arity(2, 2)),
            Map.entry("le", new Arity(2, 2)),
            Map.entry("gt", new Arity(2, 2)),
            Map.entry("ge", new Arity(2, 2)),
            Map.entry("len", new Arity(1, 1)),
            Map.entry("index", new Arity(2, 2)),
            Map.entry("slice", new Arity(1, 3)),
            Map.entry("print", new Arity(0, ANY)),
            Map.entry("println", new Arity(0, ANY)),
            Map.entry("printf", new Arity(1, ANY)),
            Map.entry("html", new Arity(0, ANY)),
            Map.entry("js", new Arity(0, ANY)),
            Map.entry("urlquery", new Arity(0, ANY)),
            Map.entry("join", new Arity(1, ANY)));

    private Functions() {}

    /** Refuses a call of a function that does not exist, or with too few or too many arguments. */
    static void check(Call call) {
        Arity arity = ALL.get(call.function());
        if (arity == null) {
            throw new Fault(call.at(), "there is no such function", call.function());
        }
        int count = call.arguments().size();
        if (count < arity.least() || count > arity.most()) {
            throw new Fault(call.at(), "wrong number of arguments for this function", call.function());
        }
    }

    /** Zero and empty values are false. */
    static boolean truth(Object value) {
        return switch (value) {
            case Boolean truth -> truth;
            case String text -> !text.isEmpty();
            case Long number -> number != 0;
            case Double number -> number != 0;
            case Map<?, ?> map -> !map.isEmpty();
            default -> true;
        };
    }

    /** The cost of reading the value, for the budget. */
    static int weight(Object value) {
        return switch (value) {
            case String text -> text.length();
            case Map<?, ?> map -> Texts.of(map).length();
            default -> 1;
        };
    }

    /** Whether this argument short-circuits {@code and} or {@code or}. */
    static boolean decides(String function, Object argument) {
        return truth(argument) ? function.equals("or") : function.equals("and");
    }

    static Object call(Call call, List<Object> arguments, Budget budget) {
        int at = call.at();
        Object first = arguments.isEmpty() ? "" : arguments.getFirst();
        return switch (call.function()) {
            case "and", "or" -> arguments.getLast();
            case "not" -> !truth(first);
            case "eq" -> arguments.stream().skip(1).anyMatch(other -> Comparison.equal(at, first, other));
            case "ne" -> !Comparison.equal(at, first, arguments.getLast());
            case "lt" -> Comparison.compare(at, first, arguments.getLast()) < 0;
            case "le" -> Comparison.compare(at, first, arguments.getLast()) <= 0;
            case "gt" -> Comparison.compare(at, first, arguments.getLast()) > 0;
            case "ge" -> Comparison.compare(at, first, arguments.getLast()) >= 0;
            case "len" -> length(at, first);
            case "index" -> index(at, first, arguments.getLast());
            case "slice" -> slice(at, first, arguments);
            case "print" -> print(at, arguments, budget);
            case "println" -> joined(at, " ", arguments, budget).append(at, "\n").toString();
            case "printf" -> Printf.format(at, text(at, first), arguments.subList(1, arguments.size()), budget);
            case "html" -> Escapes.apply(at, print(at, arguments, budget), Escapes::html, budget);
            case "js" -> Escapes.apply(at, print(at, arguments, budget), Escapes::js, budget);
            case "urlquery" -> Escapes.apply(at, print(at, arguments, budget), Escapes::urlquery, budget);
            case "join" -> joined(at, text(at, first), arguments.subList(1, arguments.size()), budget).toString();
            default -> throw new IllegalStateException("check() knows more functions: " + call.function());
        };
    }

    private static String text(int at, Object value) {
        if (value instanceof String text) {
            return text;
        }
        throw new Fault(at, "the first argument must be a string");
    }

    private static long length(int at, Object value) {
        return switch (value) {
            case String text -> text.getBytes(StandardCharsets.UTF_8).length;
            case Map<?, ?> map -> map.size();
            default -> throw new Fault(at, "only a string or a map has a length");
        };
    }

    /** A missing entry gives an empty string, whereas {@code .Service.Labels.key} fails. */
    private static Object index(int at, Object value, Object key) {
        return switch (value) {
            case Map<?, ?> map when key instanceof String -> map.get(key) instanceof Object found ? found : "";
            case String text when key instanceof Long position -> {
                byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
                yield (long) Byte.toUnsignedInt(bytes[position(at, position, bytes.length - 1)]);
            }
            default -> throw new Fault(at, "index needs a string key for a map, or a number for a string");
        };
    }

    private static int position(int at, Object value, int last) {
        if (value instanceof Long position && position >= 0 && position <= last) {
            return position.intValue();
        }
        throw new Fault(at, "a position is not within the text");
    }

    /** Positions are those of bytes, as in Go. */
    private static String slice(int at, Object value, List<Object> arguments) {
        byte[] bytes = text(at, value).getBytes(StandardCharsets.UTF_8);
        int end = arguments.size() > 2 ? position(at, arguments.get(2), bytes.length) : bytes.length;
        int start = arguments.size() > 1 ? position(at, arguments.get(1), end) : 0;
        return Texts.decoded(at, ByteBuffer.wrap(bytes, start, end - start), "a position is within a character");
    }

    /** Go puts a space between two values of which neither is a text. */
    private static String print(int at, List<Object> values, Budget budget) {
        Output result = new Output(budget);
        for (int i = 0; i < values.size(); i++) {
            if (i > 0 && !(values.get(i) instanceof String) && !(values.get(i - 1) instanceof String)) {
                result.append(at, " ");
            }
            result.append(at, Texts.of(values.get(i)));
        }
        return result.toString();
    }

    private static Output joined(int at, String separator, List<Object> values, Budget budget) {
        Output result = new Output(budget);
        for (int i = 0; i < values.size(); i++) {
            result.append(at, i == 0 ? "" : separator).append(at, Texts.of(values.get(i)));
        }
        return result;
    }
}
