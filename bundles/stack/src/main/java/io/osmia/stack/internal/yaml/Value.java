package io.osmia.stack.internal.yaml;

import io.osmia.stack.model.StackException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An immutable node of a YAML document. The accessors throw a {@link StackException} with file and line if the node has another type.
 *
 * @param line from 1; for an entry of a mapping, the line of its key
 * @param key the key of this entry, or of the list that it is in
 * @param content null, a string, a list of values, or a map from keys to values
 * @param unset a variable that its text uses and that is not set
 */
public record Value(String file, int line, String key, @Nullable Object content, Style style, @Nullable Unset unset) {

    /**
     * @param name empty if it may be part of a password
     * @param isPassword whether its name, or that of a variable that is made of it, is that of a credential
     */
    public record Unset(String name, boolean isPassword) {}

    /** How the node was written. */
    public enum Style {
        /** A scalar without quotes, which YAML may take for a number. */
        PLAIN,
        /** A text without quotes that Docker takes for a number and prints in another way, such as {@code 1.10}. */
        NUMERAL,
        /** With the tag {@code !override} or {@code !reset}: it replaces the value of an earlier file. */
        REPLACING,
        OTHER
    }

    public Value(String file, int line, String key, @Nullable Object content, Style style) {
        this(file, line, key, content, style, null);
    }

    /** A value at the same position. */
    public Value with(@Nullable Object other) {
        return new Value(file, line, key, other, style == Style.REPLACING ? style : Style.OTHER, unset);
    }

    public Value withUnset(@Nullable Unset variable) {
        return new Value(file, line, key, content, style, variable);
    }

    /** The parts of this value that use a variable that is not set. */
    public Stream<Value> incomplete() {
        return unset != null ? Stream.of(this) : children().flatMap(Value::incomplete);
    }

    /** A value at the same position, for another key. */
    public Value child(String name, @Nullable Object other) {
        return new Value(file, line, name, other, Style.OTHER);
    }

    /** This mapping with one more entry, or with the entry of that key replaced. */
    public Value put(Value entry) {
        Map<String, Value> entries = new LinkedHashMap<>(map());
        entries.put(entry.key, entry);
        return with(entries);
    }

    /** @param other a string, a number or a boolean */
    public Value put(String name, Object other) {
        return put(new Value(file, line, name, other.toString(), other instanceof String ? Style.OTHER : Style.PLAIN));
    }

    /** This mapping with a text at a path of keys, such as {@code deploy/replicas}, unless a value is there. */
    public Value byDefault(String path, String text) {
        return byDefault(path, child(path, text));
    }

    /** The same with a value, which keeps its position. */
    public Value byDefault(String path, Value value) {
        String[] keys = path.split("/", 2);
        if (!value.isSet() || (keys.length == 1 && has(path))) {
            return this;
        }
        return put(keys.length == 2 ? get(keys[0]).byDefault(keys[1], value) : value.named(path));
    }

    /** This value for another key. */
    public Value named(String name) {
        return new Value(file, line, name, content, style, unset);
    }

    /** This mapping with further items in one of its lists. */
    public Value append(String name, List<Value> items) {
        return items.isEmpty() ? this
                : put(get(name).with(Stream.concat(get(name).list().stream(), items.stream()).toList()));
    }

    /** This mapping or list with only some of its values. */
    public Value filter(Predicate<Value> kept) {
        if (isList()) {
            return with(list().stream().filter(kept).toList());
        }
        Map<String, Value> entries = new LinkedHashMap<>(map());
        entries.values().removeIf(kept.negate());
        return with(entries);
    }

    public Value without(String name) {
        Map<String, Value> entries = new LinkedHashMap<>(map());
        entries.remove(name);
        return with(entries);
    }

    /** This mapping with one entry changed, if that is set. */
    public Value change(String name, UnaryOperator<Value> change) {
        return has(name) ? put(change.apply(get(name))) : this;
    }

    /** This mapping or list with each of its values changed; a scalar stays as it is. */
    public Value changeEach(UnaryOperator<Value> change) {
        if (isList()) {
            return with(list().stream().map(change).toList());
        }
        Map<String, Value> entries = new LinkedHashMap<>();
        if (isMap()) {
            map().forEach((name, entry) -> entries.put(name, change.apply(entry)));
        }
        return isMap() ? with(entries) : this;
    }

    public boolean isSet() {
        return content != null;
    }

    public boolean isText() {
        return content instanceof String;
    }

    /** Whether YAML reads it as a boolean, and not as a text. */
    public boolean isBoolean() {
        return style == Style.PLAIN && text("").matches("true|True|TRUE|false|False|FALSE");
    }

    public boolean isList() {
        return content instanceof List;
    }

    public boolean isMap() {
        return content instanceof Map;
    }

    /** As {@link YamlReader} counts a document. */
    public long size() {
        long parts = isMap() ? map().values().stream().mapToLong(Value::size).sum()
                : isList() ? list().stream().mapToLong(Value::size).sum() : isText() ? text().length() : 0;
        return YamlReader.NODE_SIZE + key.length() + parts;
    }

    /** The entries in the order of the file; none if this value is not set. */
    @SuppressWarnings("unchecked")
    public Map<String, Value> map() {
        return content == null ? Map.of() : expect(Map.class, "needs lines of the form 'KEY: VALUE' below it");
    }

    /** The items; none if this value is not set. */
    @SuppressWarnings("unchecked")
    public List<Value> list() {
        return content == null ? List.of() : expect(List.class, "needs a list: lines that begin with '- '");
    }

    /** The entry of a mapping. A missing entry is not set, and has the position of the mapping. */
    public Value get(String name) {
        Value entry = map().get(name);
        return entry == null ? child(name, null) : entry;
    }

    public boolean has(String name) {
        return get(name).isSet();
    }

    public String text() {
        if (content == null) {
            throw problem("'" + key + "' needs a value");
        }
        return expect(String.class,
                isMap() ? "needs a string here; put a string that contains ': ' or begins with '{' in quotes"
                        : "needs a single value, not a list");
    }

    public String text(String otherwise) {
        return content == null ? otherwise : text();
    }

    public List<String> texts() {
        return list().stream().map(Value::text).toList();
    }

    /** The entries of a mapping as texts; one without a value is empty. */
    public Map<String, String> textMap() {
        Map<String, String> texts = new TreeMap<>();
        map().forEach((name, entry) -> texts.put(name, entry.text("")));
        return texts;
    }

    /** False if this value is not set. The words are those of YAML 1.1. */
    public boolean isTrue() {
        return switch (text("false").toLowerCase(Locale.ROOT)) {
            case "true", "yes", "y", "on" -> true;
            case "false", "no", "n", "off" -> false;
            default -> throw problem("'" + key + "' must be true or false, not '" + text() + "'");
        };
    }

    /** A leading zero means octal only without quotes; a text or the value of a variable is decimal. */
    public long number(long least, long most, long otherwise) {
        if (content == null) {
            return otherwise;
        }
        return YamlNumbers.integer(style == Style.PLAIN ? text() : text().replaceFirst("^0+(?=[0-9])", ""))
                .filter(number -> number >= least && number <= most)
                .orElseThrow(() -> problem(
                        "'" + key + "' must be a whole number from " + least + " to " + most + ", not '" + text()
                                + "'"));
    }

    /** The constant whose name is this text, in lower case and with hyphens. */
    public <E extends Enum<E>> E oneOf(E otherwise) {
        Map<String, E> constants = new LinkedHashMap<>();
        for (E constant : otherwise.getDeclaringClass().getEnumConstants()) {
            constants.put(word(constant), constant);
        }
        constants.remove("unrecognized");
        E found = text("").isEmpty() ? otherwise : constants.get(text().toLowerCase(Locale.ROOT));
        if (found == null) {
            throw problem(
                    "'" + key + "' must be one of " + String.join(", ", constants.keySet()) + ", not '" + text() + "'");
        }
        return found;
    }

    /** A constant as stack files write it. */
    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** @param parser throws an IllegalArgumentException with a message for the user */
    public <T> T parse(Function<String, T> parser) {
        try {
            return parser.apply(text());
        } catch (IllegalArgumentException e) {
            throw problem(key + ": " + e.getMessage());
        }
    }

    /** The last value on a path that exists. Each step is the key of a mapping, or a text within an item of a list. */
    public Value nearest(List<String> path) {
        if (path.isEmpty()) {
            return this;
        }
        return children().filter(child -> isMap() ? child.key.equals(path.getFirst()) : child.contains(path.getFirst()))
                .findFirst()
                .map(child -> child.nearest(path.subList(1, path.size()))).orElse(this);
    }

    private boolean contains(String text) {
        return text.equals(content) || children().anyMatch(child -> child.contains(text));
    }

    private Stream<Value> children() {
        return isMap() ? map().values().stream() : isList() ? list().stream() : Stream.empty();
    }

    public String position() {
        return file + ", line " + line;
    }

    public StackException problem(String text) {
        return new StackException(position() + ": " + text);
    }

    private <T> T expect(Class<T> type, String need) {
        if (!type.isInstance(content)) {
            throw problem((key.isEmpty() ? "a stack file " : "'" + key + "' ") + need);
        }
        return type.cast(content);
    }
}
