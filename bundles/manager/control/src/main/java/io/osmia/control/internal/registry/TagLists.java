package io.osmia.control.internal.registry;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import io.osmia.model.ImageReference;
import io.osmia.model.VersionTag;
import io.osmia.model.VersionTag.Step;
import io.osmia.wire.osmia.NewerTags;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Finds the later versions of a tag in the list of its repository. */
final class TagLists {

    private static final int MOST_PAGES = 1_000;

    /** For all pages together. The tokens of registries usually expire after five minutes. */
    private static final Duration TIME_LIMIT = Duration.ofMinutes(4);

    private TagLists() {}

    /** Fails for a list that is too long, since a part of it may lack the newest version. */
    static NewerTags newer(RegistrySession registry, ImageReference image) throws RegistryException {
        Map<Step, String> newest = new EnumMap<>(Step.class);
        List<Long> own = numbers(image.tag());
        boolean hasLongerTag = false;
        String query = "n=1000";
        long start = System.nanoTime();
        for (int pages = 0; !query.isEmpty(); pages++) {
            if (pages == MOST_PAGES) {
                throw new RegistryException(image.repository() + " has more than " + MOST_PAGES + " pages of tags");
            }
            if (System.nanoTime() - start > TIME_LIMIT.toNanos()) {
                throw new RegistryException("the registry has not listed the tags of " + image.repository() + " within "
                        + TIME_LIMIT.toMinutes() + " minutes");
            }
            RegistrySession.Page page = registry.page(image.path() + "/tags/list?" + query);
            for (String tag : tags(page)) {
                VersionTag.step(image.tag(), tag).ifPresent(step -> newest.merge(step, tag, TagLists::later));
                hasLongerTag |= continues(numbers(tag), own);
            }
            query = page.nextQuery();
        }
        return NewerTags.newBuilder().setPatch(newest.getOrDefault(Step.PATCH, ""))
                .setMinor(newest.getOrDefault(Step.MINOR, "")).setMajor(newest.getOrDefault(Step.MAJOR, ""))
                .setWithoutPatches(own.size() == 2 && !hasLongerTag).build();
    }

    private static List<Long> numbers(String tag) {
        return VersionTag.parse(tag).map(VersionTag::numbers).orElse(List.of());
    }

    private static boolean continues(List<Long> numbers, List<Long> start) {
        return numbers.size() > start.size() && numbers.subList(0, start.size()).equals(start);
    }

    private static List<String> tags(RegistrySession.Page page) {
        return page.content().get("tags") instanceof JsonArray tags
                ? tags.asList().stream().filter(JsonElement::isJsonPrimitive).map(JsonElement::getAsString).toList()
                : List.of();
    }

    private static String later(String one, String other) {
        return VersionTag.step(one, other).isPresent() ? other : one;
    }
}
