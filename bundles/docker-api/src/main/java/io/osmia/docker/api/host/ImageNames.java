package io.osmia.docker.api.host;

import java.util.List;
import java.util.regex.Pattern;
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

    /** The name with and without its tag, and with and without the prefixes that engines add. */
    static Stream<String> forms(String name) {
        String plain = name.replaceFirst("@.*", "");
        String untagged = plain.replaceFirst(":[^/:]*$", "");
        return Stream.of(name, plain.equals(untagged) ? plain + ":latest" : plain, untagged)
                .flatMap(form -> Stream.of(form, form.replaceFirst("^(docker\\.io/(library/)?|localhost/)", "")));
    }
}
