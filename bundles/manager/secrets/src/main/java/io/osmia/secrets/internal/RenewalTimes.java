package io.osmia.secrets.internal;

import io.osmia.api.secrets.SecretAnswer;
import io.osmia.transport.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.stream.Stream;

/** When a provider is asked again (rule 9.5.5). */
final class RenewalTimes {

    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofDays(365);
    private static final Duration LONGEST_RETRY = Duration.ofSeconds(30);

    private RenewalTimes() {}

    /** @param failures answers in a row without a value, including this one */
    static Duration after(SecretAnswer answer, int failures, Instant now) {
        Duration usual = failures == 0 ? LONGEST : Backoff.doubling(SHORTEST, failures, LONGEST_RETRY);
        Duration beforeExpiry =
                answer.expiry().map(end -> Duration.between(now, end).dividedBy(3).multipliedBy(2)).orElse(LONGEST);
        Duration pause = Stream.of(answer.renewal().orElse(usual), beforeExpiry, LONGEST)
                .min(Comparator.naturalOrder()).orElseThrow();
        return pause.compareTo(SHORTEST) < 0 ? SHORTEST : pause;
    }
}
