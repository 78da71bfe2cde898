package io.osmia.addon.images;

import io.osmia.addon.images.PinnedImage.Tag;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An image that a service could get.
 *
 * @param tag the service's own, or its newest patch
 * @param content see {@link NodePlatforms#content}
 * @param lacking the platforms of nodes that it does not have yet
 */
record NewImage(Tag tag, TagState state, String content, List<String> lacking) {

    /** Empty if the tag has not moved, or only for other platforms. */
    static Optional<NewImage> of(Tag tag, TagState state, String runningDigest, NodePlatforms platforms) {
        Map<String, String> running = state.platformsOf(runningDigest);
        Map<String, String> latest = state.platformsOf(state.latest());
        String content = platforms.content(latest);
        if (!state.isOutdated(runningDigest) || (!content.isEmpty() && content.equals(platforms.content(running)))) {
            return Optional.empty();
        }
        return Optional.of(new NewImage(tag, state, content, platforms.lost(running, latest)));
    }

    String digest() {
        return state.latest();
    }

    Instant firstSeen() {
        return Instant.ofEpochMilli(state.seen());
    }

    /** For people; empty if it has all platforms. */
    Optional<String> lack() {
        return lacking.isEmpty() ? Optional.empty()
                : Optional.of(tag.name() + " has no image for " + String.join(", ", lacking));
    }
}
