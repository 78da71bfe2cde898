package io.osmia.docker.api.containers;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.osmia.client.engine.EngineCall;
import io.osmia.client.engine.EngineReply;
import io.osmia.client.engine.ImageCopy;
import io.osmia.client.engine.NodeEngines;
import io.osmia.wire.swarmkit.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Merges the engines' lists of images. With containerd's image store, one image has several ids. */
final class ImageList {

    interface Inspector {
        EngineReply inspect(Node node, String id) throws IOException;
    }

    private record Copy(JsonObject image, EngineReply list) {

        String id() {
            return DiskUsage.digits(image);
        }
    }

    /** Whether two ids are of one image. Ids are digests, so the answer never changes. */
    private static final Cache<Set<String>, Boolean> SAME = CacheBuilder.newBuilder().maximumSize(10_000).build();

    private final Inspector inspector;
    /** The first copy of each image, which collects the names and nodes of the others. */
    private final List<Copy> images = new ArrayList<>();
    private final Map<String, Copy> byId = new HashMap<>();
    private final SetMultimap<String, String> idsByTag = LinkedHashMultimap.create();

    private ImageList(Inspector inspector) {
        this.inspector = inspector;
    }

    static List<JsonObject> of(NodeEngines engines, List<EngineReply> lists) throws IOException {
        return of(lists, (node, id) -> engines.only(node::equals)
                .ask(EngineCall.request("", "GET", "/images/" + id + "/json")).getFirst());
    }

    /** Each image once, with the id that {@code docker image inspect} shows. */
    static List<JsonObject> of(List<EngineReply> lists, Inspector inspector) throws IOException {
        ImageList merged = new ImageList(inspector);
        for (EngineReply list : lists.stream().filter(EngineReply::isOk)
                .sorted(Comparator.comparing(reply -> NodeEngines.kind(reply.node()))).toList()) {
            for (JsonElement image : ImageRoutes.elements(list).toList()) {
                merged.add(new Copy(image.getAsJsonObject(), list));
            }
        }
        return merged.images.stream().map(Copy::image).toList();
    }

    private void add(Copy copy) throws IOException {
        Copy first = byId.get(copy.id());
        if (first == null) {
            first = findByTag(copy).orElse(copy);
            byId.put(copy.id(), first);
            if (first.id().equals(copy.id())) {
                images.add(copy);
            }
        }
        ImageRoutes.merge(first.image(), copy.image(), copy.list());
        for (String tag : ImageRoutes.names(copy.image(), "RepoTags")) {
            idsByTag.put(tag, first.id());
        }
    }

    /** Only images that share a tag are inspected, since each inspection is a request to a node. */
    private Optional<Copy> findByTag(Copy copy) throws IOException {
        for (String tag : ImageRoutes.names(copy.image(), "RepoTags")) {
            for (String id : idsByTag.get(tag)) {
                Copy other = Objects.requireNonNull(byId.get(id));
                if (isSame(other, copy)) {
                    return Optional.of(other);
                }
            }
        }
        return Optional.empty();
    }

    private boolean isSame(Copy one, Copy other) throws IOException {
        Set<String> ids = Set.of(one.id(), other.id());
        if (SAME.getIfPresent(ids) instanceof Boolean known) {
            return known;
        }
        EngineReply first = inspector.inspect(one.list().node(), one.id());
        EngineReply second = inspector.inspect(other.list().node(), other.id());
        if (!first.isOk() || !second.isOk()) {
            return false;
        }
        boolean same = ImageCopy.isSame(first.json(), second.json());
        SAME.put(ids, same);
        return same;
    }
}
