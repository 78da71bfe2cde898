package io.osmia.addon.images;

import io.osmia.addon.images.PinnedImage.Tag;
import io.osmia.client.OsmiaClient;
import io.osmia.wire.osmia.ResolveImageRequest;
import io.osmia.wire.osmia.ResolveImageResponse;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The requests for one tag. The facts of a digest never change, so an unchanged tag needs only its HEAD request. */
record TagCheck(OsmiaClient client, Tag tag, TagState before, Instant now) {

    /** Limits the digests that no service runs any more. */
    private static final int MOST_KEPT = 20;

    /**
     * @param running the digests of the services that follow the tag
     * @param lists whether to ask for the list of tags too
     */
    TagState run(Set<String> running, boolean lists) {
        ResolveImageResponse answer = tag.resolve(client, "", ResolveImageRequest.newBuilder().setDigestOnly(true));
        String latest = answer.getDigest();
        if (latest.isEmpty()) {
            return before
                    .failed(answer.getProblem().isEmpty() ? "the leader does not query a registry for this image"
                            : answer.getProblem());
        }
        Map<String, Long> older = older(latest, running);
        Set<String> compared = new TreeSet<>(older.keySet());
        if (!older.isEmpty()) {
            compared.add(latest);
        }
        Map<String, Map<String, String>> platforms = new TreeMap<>(before.platforms());
        platforms.keySet().retainAll(compared);
        compared.removeAll(platforms.keySet());
        for (String digest : compared) {
            ResolveImageResponse image = tag.resolve(client, "@" + digest, ResolveImageRequest.newBuilder());
            if (image.getDigest().isEmpty() && (image.getUnavailable() || digest.equals(latest))) {
                return before.failed(image.getProblem());
            }
            platforms.put(digest, image.getPlatformDigestsMap());
        }
        long seen = latest.equals(before.latest()) && before.seen() > 0 ? before.seen() : now.toEpochMilli();
        return new TagState(tag.key(), latest, older, 0, "", seen, platforms, lists ? newer() : before.newer());
    }

    /** A digest stays outdated while the tag stands still, since a rollback can bring it back. */
    private Map<String, Long> older(String latest, Set<String> running) {
        Map<String, Long> older = new TreeMap<>(before.older());
        if (!latest.equals(before.latest()) || older.size() > MOST_KEPT) {
            older.keySet().retainAll(running);
        }
        older.remove(latest);
        for (String digest : running) {
            if (!digest.equals(latest) && !older.containsKey(digest)) {
                older.put(digest,
                        tag.resolve(client, "@" + digest, ResolveImageRequest.newBuilder().setCreatedOnly(true))
                                .getCreated());
            }
        }
        return older;
    }

    private NewerVersions newer() {
        return before.newer().after(
                tag.resolve(client, "", ResolveImageRequest.newBuilder().setNewerTagsOnly(true)));
    }
}
