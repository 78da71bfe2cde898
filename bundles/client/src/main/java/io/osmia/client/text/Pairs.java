package io.osmia.client.text;

import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/** {@code key=value} words. */
public final class Pairs {

    /** One of them. The value may be empty, and may contain {@code =}; the key may not. */
    public record Pair(String key, String value) {}

    private Pairs() {}

    /** Reads them; a word without {@code =} is refused by name of what it should have been. */
    public static Map<String, String> parse(Collection<String> words, String what) {
        Map<String, String> pairs = new TreeMap<>();
        for (String word : words) {
            Pair pair = parse(word, what, "key=value");
            pairs.put(pair.key(), pair.value());
        }
        return pairs;
    }

    /**
     * Reads one.
     *
     * @param what what it should be
     * @param example how that is written
     */
    public static Pair parse(String word, String what, String example) {
        int at = word.indexOf('=');
        if (at <= 0) {
            throw new IllegalArgumentException("malformed " + what + " '" + word + "', write it as " + example);
        }
        return new Pair(word.substring(0, at), word.substring(at + 1));
    }
}
