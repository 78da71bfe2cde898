package io.osmia.itests.machines;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Measures for how long requests keep failing while no problem in {@code osmia status} has one of some names. */
final class Outage {

    /** Far below the setting {@code patience}, whose half hour no event would reach. */
    static final Duration PATIENCE = Duration.ofSeconds(60);

    /** Longer than the time limit of a request. Successes between closer failures do not end an outage. */
    private static final Duration QUIET = Duration.ofSeconds(20);

    private final Pattern naming;
    private Instant lastFailure = Instant.EPOCH;
    private @Nullable Instant unexplainedSince;
    private Duration longest = Duration.ZERO;

    Outage(List<String> names) {
        naming = Pattern
                .compile(names.stream().map(Pattern::quote).collect(Collectors.joining("|", "(?m)^- .*\\b(", ")\\b")));
    }

    void noFailure(Instant now) {
        if (now.isAfter(lastFailure.plus(QUIET))) {
            unexplainedSince = null;
        }
    }

    void failure(Instant now, String status) {
        lastFailure = now;
        if (naming.matcher(status).find()) {
            unexplainedSince = null;
        } else if (unexplainedSince == null) {
            unexplainedSince = now;
        } else if (now.isAfter(unexplainedSince.plus(longest))) {
            longest = Duration.between(unexplainedSince, now);
        }
    }

    Duration longestUnexplained() {
        return longest;
    }
}
