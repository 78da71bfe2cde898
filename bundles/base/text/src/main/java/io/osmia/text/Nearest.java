package io.osmia.text;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Suggests corrections for mistyped words. */
public final class Nearest {

    private static final int LETTERS_PER_SLIP = 3;

    private Nearest() {}

    /** The text "; did you mean ...?" for the end of an error message; empty if no word is similar. */
    public static String question(String given, Collection<String> words) {
        return to(given, words).map(word -> "; did you mean '" + word + "'?").orElse("");
    }

    /** Appends a hint to the result of {@link #question}, which may be empty. */
    public static String withHint(String question, String hint) {
        return question.isEmpty() ? "; " + hint : question + " (" + hint + ")";
    }

    /** The word with the smallest edit distance; empty if that distance is too large for the length of the word. */
    public static Optional<String> to(String given, Collection<String> words) {
        String wanted = given.toLowerCase(Locale.ROOT);
        return words.stream()
                .filter(word -> !word.isEmpty())
                .filter(word -> slips(wanted, word.toLowerCase(Locale.ROOT)) <= allowed(wanted, word))
                .min(Comparator.<String>comparingInt(word -> slips(wanted, word.toLowerCase(Locale.ROOT)))
                        .thenComparing(Comparator.naturalOrder()));
    }

    private static int allowed(String given, String word) {
        return Math.min(given.length(), word.length()) / LETTERS_PER_SLIP;
    }

    /** The edit distance: the number of omitted, added and replaced letters, and of swapped neighbours. */
    private static int slips(String a, String b) {
        int[] beforeLast = new int[b.length() + 1];
        int[] last = new int[b.length() + 1];
        Arrays.setAll(last, i -> i);
        for (int i = 1; i <= a.length(); i++) {
            int[] next = new int[b.length() + 1];
            next[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int other = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
                next[j] = Math.min(last[j - 1] + other, Math.min(last[j], next[j - 1]) + 1);
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1)) {
                    next[j] = Math.min(next[j], beforeLast[j - 2] + 1);
                }
            }
            beforeLast = last;
            last = next;
        }
        return last[b.length()];
    }
}
