package io.osmia.client.text;

import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/** Parses {@code key=value} words. */
public final class Pairs {

    /** The value may be empty, and may contain {@code =}; the key may not. */
    public record Pair(String key, String value) {}

    private Pairs() {}

    /**
     * Parses the words into a map sorted by key; the last value of a key wins.
     *
     * @param what names the kind of pair in the error message
     */
    public static Map<String, String> parse(Collection<String> words, String what) {
        Map<String, String> pairs = new TreeMap<>();
        for (String word : words) {
            Pair pair = parse(word, what, "key=value");
            pairs.put(pair.key(), pair.value());
        }
        return pairs;
    }

    /**
     * Parses one word.
     *
     * @param what names the kind of pair in the error message
     * @param example a valid word, for the error message
     */
    public static Pair parse(String word, String what, String example) {
        int at = word.indexOf('=');
        if (at <= 0) {
            throw new IllegalArgumentException("malformed " + what + " '" + word + "', write it as " + example);
        }
        return new Pair(word.substring(0, at), word.substring(at + 1));
    }
}
