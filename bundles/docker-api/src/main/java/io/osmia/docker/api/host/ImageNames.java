package io.osmia.docker.api.host;

import com.google.gson.JsonElement;
import io.osmia.wire.engine.GoJson;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares a user's name for an image with the names that an engine has for it. */
final class ImageNames {

    private static final Pattern ID = Pattern.compile("(sha256:)?[0-9a-f]{12,64}");
    private static final String ALGORITHM = "^sha256:";

    private ImageNames() {}

    /** @param wanted a name, which stands for all its tags if it has none, or an id */
    static boolean matches(String wanted, String id, List<String> names) {
        return (ID.matcher(wanted).matches()
                && id.replaceFirst(ALGORITHM, "").startsWith(wanted.replaceFirst(ALGORITHM, "")))
                || names.stream().flatMap(ImageNames::forms).anyMatch(wanted::equals);
    }

    /**
     * A test for the elements of an engine's list of images.
     *
     * @param value a name, an id, a glob, or a regular expression between slashes
     */
    static Predicate<JsonElement> pattern(String value) {
        Pattern pattern = Pattern.compile(value.matches("/.+/")
                ? value.substring(1, value.length() - 1)
                : Stream.of(value.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*", "^", "$")));
        return image -> matches(value, GoJson.text(image, "Id"), List.of())
                || Stream.of("RepoTags", "RepoDigests").flatMap(key -> GoJson.texts(image, key).stream())
                        .flatMap(ImageNames::forms).anyMatch(name -> pattern.matcher(new Budget(name)).find());
    }

    /** A text that limits the steps of a match, since Java's regular expressions may backtrack without end. */
    private static final class Budget implements CharSequence {

        private final String text;
        private int steps = 1_000_000;

        Budget(String text) {
            this.text = text;
        }

        @Override
        public char charAt(int index) {
            if (--steps < 0) {
                throw new IllegalArgumentException("the pattern of affinity:image takes too long; simplify it");
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }

    /** The name with and without its tag, and with and without the prefixes that engines add. */
    private static Stream<String> forms(String name) {
        String plain = name.replaceFirst("@.*", "");
        String untagged = plain.replaceFirst(":[^/:]*$", "");
        return Stream.of(name, plain, untagged, name.equals(untagged) ? name + ":latest" : name)
                .flatMap(form -> Stream.of(form, form.replaceFirst("^(docker\\.io/(library/)?|localhost/)", "")));
    }
}
