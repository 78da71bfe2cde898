package io.osmia.addon.images;

import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.Records;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The last automatic update of a service. Each step is stored before its work, so a new leader continues there.
 *
 * @param began in milliseconds since 1970
 * @param revision of the service before the update
 * @param reason why it is postponed or has failed
 * @param rejected earlier digests that have failed, or were rolled back by hand
 */
record Attempt(String serviceId, String digest, long began, long revision, Step step, String reason,
        List<String> rejected) {

    private static final int MOST_REJECTED = 50;

    /** PREPARING leads to POSTPONED or UPDATING, and UPDATING to ENDED. Only a postponed digest gets another attempt. */
    enum Step {
        PREPARING, POSTPONED, UPDATING, ENDED
    }

    static Records<Attempt> in(OsmiaClient client) {
        return new Records<>(client, "images.update", Attempt.class, false);
    }

    static Map<String, Attempt> byService(OsmiaClient client) {
        return in(client).all().stream().collect(Collectors.toMap(Attempt::serviceId, attempt -> attempt));
    }

    static Attempt none(String serviceId) {
        return new Attempt(serviceId, "", 0, 0, Step.POSTPONED, "", List.of());
    }

    boolean isActive() {
        return step == Step.PREPARING || step == Step.UPDATING;
    }

    /** For a digest that the service does not run. */
    boolean rejects(String other) {
        return rejected.contains(other) || (step == Step.ENDED && digest.equals(other));
    }

    Attempt next(String running, String latest, Instant now, long lastRevision) {
        Stream<String> last = step == Step.ENDED && !digest.equals(running) ? Stream.of(digest) : Stream.empty();
        return new Attempt(serviceId, latest, now.toEpochMilli(), lastRevision, Step.PREPARING, "",
                Stream.concat(last, rejected.stream()).limit(MOST_REJECTED).toList());
    }

    Attempt at(Step next, String why) {
        return new Attempt(serviceId, digest, began, revision, next, why, rejected);
    }

    /** Why the service does not get this digest; empty if nothing speaks against it. */
    Optional<String> obstacle(String latest) {
        String why = digest.equals(latest) && !reason.isEmpty() ? ": " + reason : "";
        if (rejects(latest)) {
            return Optional.of("not tried again" + (why.isEmpty() ? ": its update was rolled back" : why));
        }
        return why.isEmpty() ? Optional.empty() : Optional.of("postponed" + why);
    }
}
