package io.osmia.addon.routes;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A certificate and the progress of its next order. Each step is stored before it is taken, so a new leader continues the order and
 * keeps the pauses. Texts are empty where there is nothing yet.
 *
 * @param pem the key and chain in use
 * @param issuer the directory from which they came; empty once their renewal is requested
 */
record StoredCertificate(List<String> names, String pem, String issuer, Attempt attempt) {

    /**
     * @param setup identifies the settings of the attempt; other settings end its pause
     * @param order the URL of an unfinished order
     * @param key the key for that order
     * @param count attempts since the last success
     * @param next the earliest time of the next one, in seconds since 1970
     * @param doubt what the check of the names found when the CA refused; null if nothing
     */
    record Attempt(int setup, String order, String key, int count, long next, String error, @Nullable String doubt) {

        private static final long LONGEST_PAUSE = Duration.ofHours(1).toSeconds();
        /** Let's Encrypt bars a name after 1,152 failures in a row, and forgives one each day. */
        private static final int HOURLY_REFUSALS = 30;

        static Attempt none(int setup, Instant next) {
            return new Attempt(setup, "", "", 0, next.getEpochSecond(), "", null);
        }

        Attempt counted() {
            return new Attempt(setup, order, key, count + 1, 0, error, null);
        }

        Attempt withOrder(String url, String newKey) {
            return new Attempt(setup, url, newKey, count, 0, error, doubt);
        }

        /** The pause doubles with each attempt. */
        Attempt pausing(Duration first, String why) {
            return until(Instant.now()
                    .plusSeconds(Math.min(LONGEST_PAUSE, first.toSeconds() << Math.clamp(count - 1L, 0, 20))), why);
        }

        /** Only a new order can succeed. */
        Attempt refused(Duration first, String why, @Nullable String finding) {
            Attempt ended = new Attempt(setup, "", "", count, 0, why, finding);
            return count > HOURLY_REFUSALS ? ended.until(Instant.now().plus(Duration.ofDays(1)), why)
                    : ended.pausing(first, why);
        }

        /** Never shortens the pause. */
        Attempt until(Instant time, String why) {
            return new Attempt(setup, order, key, count, Math.max(next, time.getEpochSecond() + 1), why, doubt);
        }
    }

    StoredCertificate with(Attempt next) {
        return new StoredCertificate(names, pem, issuer, next);
    }
}
