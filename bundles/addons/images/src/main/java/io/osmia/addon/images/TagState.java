package io.osmia.addon.images;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * What a registry has last said about a tag.
 *
 * @param latest the digest of the last answer; empty before the first
 * @param older the other digests that services ran then, with the times of their builds in seconds since 1970, or 0
 * @param failures checks that have failed in a row, up to {@link #LASTING}
 */
record TagState(String key, String latest, Map<String, Long> older, int failures, String error) {

    static final int LASTING = 3;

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
