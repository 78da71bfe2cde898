package io.osmia.addon.images;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;

/**
 * What a registry has last said about a tag. A record that 1.3.0 has stored may lack the last three components.
 *
 * @param latest the digest of the last answer; empty before the first
 * @param older the other digests that services have run beside it, with the times of their builds in seconds since 1970, or 0
 * @param failures checks that have failed in a row, up to {@link #LASTING}
 * @param seen when the tag first had {@code latest}, in milliseconds since 1970
 * @param platforms for the latest digest and the older ones, the digests by platform
 */
record TagState(String key, String latest, Map<String, Long> older, int failures, String error, long seen,
        Map<String, Map<String, String>> platforms, NewerVersions newer) {

    static final int LASTING = 3;

    TagState {
        platforms = Objects.requireNonNullElse(platforms, Map.of());
        newer = Objects.requireNonNullElse(newer, NewerVersions.NONE);
    }

    static TagState unchecked(String key) {
        return new TagState(key, "", Map.of(), 0, "", 0, Map.of(), NewerVersions.NONE);
    }

    TagState failed(String why) {
        return new TagState(key, latest, older, Math.min(LASTING, failures + 1), why, seen, platforms, newer);
    }

    /** Empty if the registry does not tell, or has deleted the image. */
    Map<String, String> platformsOf(String digest) {
        return platforms.getOrDefault(digest, Map.of());
    }

    /** False for a digest that was deployed after the answer: it may be newer than {@link #latest}. */
    boolean isOutdated(String digest) {
        return older.containsKey(digest);
    }

    /** Such as {@code 12 days}. */
    String age(String digest, Instant now) {
        long built = older.getOrDefault(digest, 0L);
        long days = Math.max(0, Duration.between(Instant.ofEpochSecond(built), now).toDays());
        return built == 0 ? "unknown" : days + (days == 1 ? " day" : " days");
    }
}
