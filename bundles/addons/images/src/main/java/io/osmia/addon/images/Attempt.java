package io.osmia.addon.images;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The last automatic update of a service. A record that 1.3.0 has stored may lack {@code content}.
 *
 * @param began in milliseconds since 1970; the services of one deployment have the same time
 * @param revision of the service before the update; only a leader of 1.3.0 reads it
 * @param reason why it is postponed or has failed
 * @param rejected the digests and contents of earlier images that have failed, or were rolled back by hand
 * @param content see {@link NodePlatforms#content}; a failed image returns under a new digest when another platform is rebuilt
 */
record Attempt(String serviceId, String digest, long began, long revision, Step step, String reason,
        List<String> rejected, String content) {

    private static final int MOST_REJECTED = 100;

    /**
     * PREPARING lasts until the first write, and leads to POSTPONED or UPDATING. UPDATING lasts until the verdict. Only a postponed
     * digest gets another attempt.
     */
    enum Step {
        PREPARING, POSTPONED, UPDATING, ENDED
    }

    Attempt {
        content = Objects.requireNonNullElse(content, "");
    }

    static Attempt none(String serviceId) {
        return new Attempt(serviceId, "", 0, 0, Step.POSTPONED, "", List.of(), "");
    }

    String deploymentId() {
        return "image-" + began;
    }

    boolean isActive() {
        return step == Step.PREPARING || step == Step.UPDATING;
    }

    boolean isOlderThan(Duration age, Instant now) {
        return Instant.ofEpochMilli(began).plus(age).isBefore(now);
    }

    /** For an image that the service does not run. */
    boolean rejects(NewImage image) {
        return rejected.contains(image.digest()) || rejected.contains(image.content())
                || (step == Step.ENDED && isFor(image));
    }

    private boolean isFor(NewImage image) {
        return digest.equals(image.digest()) || (!content.isEmpty() && content.equals(image.content()));
    }

    /** @param kept whether the service still runs the image of this attempt */
    Attempt next(boolean kept, NewImage image, long time, long lastRevision) {
        Stream<String> last = step == Step.ENDED && !kept ? Stream.of(digest, content) : Stream.empty();
        List<String> all = Stream.concat(last, rejected.stream()).filter(text -> !text.isEmpty()).distinct()
                .limit(MOST_REJECTED).toList();
        return new Attempt(serviceId, image.digest(), time, lastRevision, Step.PREPARING, "", all, image.content());
    }

    Attempt at(Step next, String why) {
        return new Attempt(serviceId, digest, began, revision, next, why, rejected, content);
    }

    /** Why the service has not got this image; empty if it was not tried. */
    Optional<String> failure(NewImage image) {
        String why = isFor(image) && !reason.isEmpty() ? ": " + reason : "";
        if (rejects(image)) {
            return Optional.of("not tried again" + (why.isEmpty() ? ": its update was rolled back" : why));
        }
        return why.isEmpty() ? Optional.empty() : Optional.of("postponed" + why);
    }
}
