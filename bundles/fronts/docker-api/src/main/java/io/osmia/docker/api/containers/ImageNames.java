package io.osmia.docker.api.containers;

import com.google.gson.JsonElement;
import io.osmia.docker.api.routing.GoPatterns;
import io.osmia.model.ImageReference;
import io.osmia.wire.engine.GoJson;
import java.util.List;
import java.util.Set;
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
        Predicate<String> pattern = GoPatterns.anyOf(List.of(value.matches("/.+/")
                ? value.substring(1, value.length() - 1)
                : Stream.of(value.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*", "^", "$"))));
        return image -> matches(value, GoJson.text(image, "Id"), List.of())
                || Stream.of("RepoTags", "RepoDigests").flatMap(key -> GoJson.texts(image, key).stream())
                        .flatMap(ImageNames::forms).anyMatch(pattern);
    }

    /** A test for the elements of an engine's list of images: whether one has the id, tag or digest of one of these references. */
    static Predicate<JsonElement> anyOf(List<String> references) {
        Set<String> keys = references.stream().flatMap(ImageNames::keys).collect(Collectors.toSet());
        List<String> ids = references.stream().filter(ID.asMatchPredicate()).toList();
        return image -> ids.stream().anyMatch(id -> matches(id, GoJson.text(image, "Id"), List.of()))
                || Stream.of("RepoTags", "RepoDigests").flatMap(key -> GoJson.texts(image, key).stream())
                        .flatMap(ImageNames::keys).anyMatch(keys::contains);
    }

    /** The full name with its tag, and the digest. Podman finds {@code localhost/NAME} under NAME too. */
    private static Stream<String> keys(String reference) {
        return ImageReference.parse(reference.replaceFirst("^localhost/", "")).stream().flatMap(image -> {
            String tagged = image.repository() + ":" + (image.tag().isEmpty() ? "latest" : image.tag());
            return image.digest().isEmpty() ? Stream.of(tagged)
                    : image.tag().isEmpty() ? Stream.of(image.digest()) : Stream.of(tagged, image.digest());
        });
    }

    /** The name with and without its tag, and with and without the prefixes that engines add. */
    private static Stream<String> forms(String name) {
        String plain = name.replaceFirst("@.*", "");
        String untagged = plain.replaceFirst(":[^/:]*$", "");
        return Stream.of(name, plain, untagged, name.equals(untagged) ? name + ":latest" : name)
                .flatMap(form -> Stream.of(form, form.replaceFirst("^(docker\\.io/(library/)?|localhost/)", "")));
    }
}
