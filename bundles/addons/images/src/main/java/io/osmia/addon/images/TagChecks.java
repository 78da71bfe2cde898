package io.osmia.addon.images;

import io.osmia.addon.images.PinnedImage.Tag;
import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.Records;
import io.osmia.wire.osmia.ResolveImageRequest;
import io.osmia.wire.osmia.ResolveImageResponse;
import io.osmia.wire.swarmkit.Service;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Asks registries for tags, once in a period, and stores the answers that differ. Thread-safe. */
final class TagChecks {

    private static final int AT_ONCE = 4;

    /** The states of all tags. */
    record Known(Map<String, TagState> byKey) {

        TagState of(Tag tag) {
            return byKey.getOrDefault(tag.key(), new TagState(tag.key(), "", Map.of(), 0, ""));
        }
    }

    private final Duration period;

    /** The {@link System#nanoTime} of the checks within the last period; guarded by this. */
    private final Map<Tag, Long> recent = new HashMap<>();

    TagChecks(Duration period) {
        this.period = period;
    }

    private static Records<TagState> records(OsmiaClient client) {
        return new Records<>(client, "images.tag", TagState.class, true);
    }

    static Known stored(OsmiaClient client) {
        return new Known(records(client).all().stream().collect(Collectors.toMap(TagState::key, state -> state)));
    }

    /**
     * @param wanted the services whose tags are checked
     * @param all those of the cluster, since they share the stored states
     */
    synchronized Known check(OsmiaClient client, List<Service> wanted, List<Service> all) {
        long now = System.nanoTime();
        recent.values().removeIf(time -> now - time >= period.toNanos());
        Map<Tag, Set<String>> running = PinnedImage.of(all).stream().collect(
                Collectors.groupingBy(PinnedImage::tag, Collectors.mapping(PinnedImage::digest, Collectors.toSet())));
        List<Tag> due = PinnedImage.of(wanted).stream().map(PinnedImage::tag).distinct()
                .filter(tag -> !recent.containsKey(tag)).toList();
        Known before = stored(client);
        List<TagState> answers = due.stream().gather(Gatherers.mapConcurrent(AT_ONCE,
                tag -> ask(client, tag, before.of(tag), running.getOrDefault(tag, Set.of())))).toList();
        due.forEach(tag -> recent.put(tag, now));
        store(records(client), before, answers, running.keySet());
        return stored(client);
    }

    private static void store(Records<TagState> records, Known before, List<TagState> answers, Set<Tag> used) {
        if (before.byKey().isEmpty() && !answers.isEmpty()) {
            records.register("the digests of tags");
        }
        answers.stream().filter(state -> !state.equals(before.byKey().get(state.key())))
                .forEach(state -> records.put(state.key(), state));
        Set<String> unused = new HashSet<>(before.byKey().keySet());
        used.forEach(tag -> unused.remove(tag.key()));
        unused.forEach(records::remove);
    }

    private static TagState ask(OsmiaClient client, Tag tag, TagState before, Set<String> running) {
        ResolveImageResponse answer = tag.resolve(client, "", ResolveImageRequest.newBuilder().setDigestOnly(true));
        if (answer.getDigest().isEmpty()) {
            String error = answer.getProblem().isEmpty() ? "the leader asks no registry for it" : answer.getProblem();
            return new TagState(tag.key(), before.latest(), before.older(),
                    Math.min(TagState.LASTING, before.failures() + 1), error);
        }
        Map<String, Long> older = new TreeMap<>();
        for (String digest : running) {
            if (!digest.equals(answer.getDigest())) {
                older.put(digest, before.older().get(digest) instanceof Long known ? known
                        : tag.resolve(client, "@" + digest, ResolveImageRequest.newBuilder().setCreatedOnly(true))
                                .getCreated());
            }
        }
        return new TagState(tag.key(), answer.getDigest(), older, 0, "");
    }
}
