package io.osmia.addon.images;

import io.osmia.addon.images.PinnedImage.Tag;
import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.Records;
import io.osmia.wire.swarmkit.Service;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Asks registries for tags, once in a period, and stores the answers that differ. Thread-safe. */
final class TagChecks {

    private static final int AT_ONCE = 4;

    /** A list of tags can have many pages. One that only feeds reports is read once in this many periods. */
    private static final int PERIODS_PER_LIST = 24;

    /** The states of all tags. */
    record Known(Map<String, TagState> byKey) {

        TagState of(Tag tag) {
            return byKey.getOrDefault(tag.key(), TagState.unchecked(tag.key()));
        }
    }

    private final Duration period;
    private final boolean listsAll;
    private final LongSupplier nanoTime;

    // The nanoTime of the checks and the lists that are still fresh; guarded by this.
    private final Map<Tag, Long> checked = new HashMap<>();
    private final Map<Tag, Long> listed = new HashMap<>();

    /** @param listsAll whether each check looks for newer tags, also where no label asks for them */
    TagChecks(Duration period, boolean listsAll, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.period = period;
        this.listsAll = listsAll;
    }

    private static Records<TagState> records(OsmiaClient client) {
        return new Records<>(client, "images.tag", TagState.class, true);
    }

    static Known stored(OsmiaClient client) {
        return new Known(records(client).all().stream().collect(Collectors.toMap(TagState::key, state -> state)));
    }

    /** Checks the tags of the wanted services, and then the patches that this has found. */
    synchronized Known check(OsmiaClient client, Survey survey, List<Service> wanted) {
        long now = nanoTime.getAsLong();
        checked.values().removeIf(time -> now - time >= period.toNanos());
        listed.values().removeIf(time -> (now - time) / PERIODS_PER_LIST >= period.toNanos());
        Known first = checkDue(client, survey, wanted, stored(client));
        Known known = checkDue(client, survey, wanted, first);
        Set<String> unused = new HashSet<>(known.byKey().keySet());
        running(survey, survey.services(), known).keySet().forEach(tag -> unused.remove(tag.key()));
        unused.forEach(records(client)::remove);
        return known;
    }

    private Known checkDue(OsmiaClient client, Survey survey, List<Service> wanted, Known before) {
        long now = nanoTime.getAsLong();
        List<Tag> due = running(survey, wanted, before).keySet().stream()
                .filter(tag -> !checked.containsKey(tag) || !before.byKey().containsKey(tag.key())).toList();
        if (due.isEmpty()) {
            return before;
        }
        Map<Tag, Set<String>> running = running(survey, survey.services(), before);
        Set<Tag> lists = new HashSet<>();
        wanted.forEach(service -> PinnedImage.of(service.getSpec()).map(PinnedImage::tag)
                .filter(tag -> needsList(survey.policy(service), tag)).ifPresent(lists::add));
        List<TagState> answers = due.stream().gather(Gatherers.mapConcurrent(AT_ONCE,
                tag -> new TagCheck(client, tag, before.of(tag), survey.now()).run(running.getOrDefault(tag, Set.of()),
                        lists.contains(tag))))
                .toList();
        due.forEach(tag -> checked.put(tag, now));
        due.stream().filter(lists::contains).forEach(tag -> listed.put(tag, now));
        store(records(client), before, answers);
        return stored(client);
    }

    private boolean needsList(Policy policy, Tag tag) {
        return switch (policy.tags()) {
            case SAME -> false;
            case ON_REQUEST -> listsAll;
            case REPORTED -> listsAll || !listed.containsKey(tag);
            case PATCH -> true;
        };
    }

    /** The digests of the services, by their own tags and by the patches that they follow. */
    private static Map<Tag, Set<String>> running(Survey survey, List<Service> services, Known known) {
        return services.stream()
                .flatMap(service -> Stream.concat(PinnedImage.of(service.getSpec()).stream(),
                        survey.followed(service, known).stream()))
                .collect(Collectors.groupingBy(PinnedImage::tag,
                        Collectors.mapping(PinnedImage::digest, Collectors.toSet())));
    }

    private static void store(Records<TagState> records, Known before, List<TagState> answers) {
        if (before.byKey().isEmpty()) {
            records.register("the digests of tags");
        }
        answers.stream().filter(state -> !state.equals(before.byKey().get(state.key())))
                .forEach(state -> records.put(state.key(), state));
    }
}
