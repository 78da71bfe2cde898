package io.osmia.addon.images;

import io.osmia.wire.osmia.NewerTags;
import io.osmia.wire.osmia.ResolveImageResponse;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The stored form of {@link NewerTags}.
 *
 * @param failures requests for the list of tags that have failed in a row, up to {@link TagState#LASTING}
 */
record NewerVersions(String patch, String minor, String major, int failures, String error, boolean withoutPatches) {

    static final NewerVersions NONE = new NewerVersions("", "", "", 0, "");

    NewerVersions(String patch, String minor, String major, int failures, String error) {
        this(patch, minor, major, failures, error, false);
    }

    NewerVersions after(ResolveImageResponse answer) {
        NewerTags tags = answer.getNewerTags();
        return answer.getProblem().isEmpty()
                ? new NewerVersions(tags.getPatch(), tags.getMinor(), tags.getMajor(), 0, "", tags.getWithoutPatches())
                : new NewerVersions(patch, minor, major, Math.min(TagState.LASTING, failures + 1), answer.getProblem(),
                        withoutPatches);
    }

    Optional<String> nearest() {
        return Stream.of(patch, minor, major).filter(tag -> !tag.isEmpty()).findFirst();
    }

    /** Such as {@code 1.2.4 (patch), 2.0.0 (major)}; empty for none. */
    String text() {
        return Stream.of(Map.entry(patch, "patch"), Map.entry(minor, "minor"), Map.entry(major, "major"))
                .filter(tag -> !tag.getKey().isEmpty()).map(tag -> tag.getKey() + " (" + tag.getValue() + ")")
                .collect(Collectors.joining(", "));
    }
}
