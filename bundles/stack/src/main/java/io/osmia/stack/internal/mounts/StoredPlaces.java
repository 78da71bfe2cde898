package io.osmia.stack.internal.mounts;

import io.osmia.stack.internal.spec.Namespace;
import io.osmia.stack.internal.yaml.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The places of a stack's data, with a config for each. They outlast the stack as its data do, so that a deployment from another
 * folder or machine finds the data again. For a folder that the records of local data follow, the config only has the path, which
 * is the name of its record.
 */
final class StoredPlaces {

    /** The prefix of configs with a node's path. Deployers cannot use it, so they cannot make an operator mount another path. */
    private static final String OF_OPERATORS = "osmia.";

    private static final Pattern ON_NODE = Pattern.compile("(?s)(FILE|FOLDER|CREATED_FOLDER) (\\w+) (/.*)");

    /** Stored instead of a node id if the records of local data know the node. */
    static final String RECORDED = "recorded";

    private final Namespace namespace;
    private final Map<String, String> configs;

    /** @param configs the data of the stack's configs with {@link Namespace#FOLDER_LABEL}, by name */
    StoredPlaces(Namespace namespace, Map<String, String> configs) {
        this.namespace = namespace;
        this.configs = configs;
    }

    /** The key of the config, and of the volume if there is one. */
    String key(MountedPath path) {
        return key(path.key());
    }

    private String key(String path) {
        return namespace.keyFor("folder", path);
    }

    String name(MountedPath path, Place place) {
        return (place.isVolume() ? "" : OF_OPERATORS) + namespace.scoped(key(path));
    }

    Optional<Place> find(MountedPath path) {
        String name = namespace.scoped(key(path));
        Matcher onNode = ON_NODE.matcher(configs.getOrDefault(OF_OPERATORS + name, ""));
        return onNode.matches()
                ? Optional.of(new Place(Place.Kind.valueOf(onNode.group(1)), onNode.group(2), onNode.group(3)))
                : Stream.of(Place.Kind.VOLUME, Place.Kind.VOLUME_WITH_FILES)
                        .filter(kind -> kind.name().equals(configs.get(name)))
                        .map(Place::new).findFirst();
    }

    /** The folders on nodes from which earlier deployments took data. */
    List<Path> projects() {
        return configs.entrySet().stream().flatMap(config -> project(config.getKey(), config.getValue())).distinct()
                .sorted().toList();
    }

    /** The project folder of a config: its path without the relative end, from which the config's name is derived. */
    private Stream<Path> project(String name, String content) {
        Matcher onNode = ON_NODE.matcher(content);
        if (!name.startsWith(OF_OPERATORS) || !onNode.matches()) {
            return Stream.empty();
        }
        String path = onNode.group(3);
        return IntStream.range(1, path.length())
                .filter(end -> path.charAt(end - 1) == '/'
                        && name.equals(OF_OPERATORS + namespace.scoped(key(path.substring(end)))))
                .mapToObj(end -> Path.of(path.substring(0, end)));
    }

    /** The definition of the config for a place that has to be remembered, and is not yet. */
    Optional<Value> config(MountedPath path, Place place) {
        if (find(path).isPresent() || (!place.isVolume() && place.nodeId().isEmpty())) {
            return Optional.empty();
        }
        String node = place.kind() != Place.Kind.FILE && path.isRecorded() ? RECORDED : place.nodeId();
        return Optional.of(path.at().child(key(path), null).put("name", name(path, place))
                .put("content", place.kind() + (place.isVolume() ? "" : " " + node + " " + place.path()))
                .byDefault("labels/" + Namespace.FOLDER_LABEL, path.toString()));
    }
}
