package io.osmia.embed.internal;

import io.osmia.settings.node.NodeSetting;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The checked choices for one start of a node.
 *
 * @param stateDir absolute and normalized
 * @param settings by component, then key
 * @param jars plugins besides the shipped ones
 * @param installation null when the bundles come from the class path
 */
public record NodeSetup(
        Path stateDir,
        Map<NodeSetting, String> flags,
        Map<String, Map<String, String>> settings,
        List<PluginObject> objects,
        List<Path> jars,
        @Nullable Path installation) {

    /** A plugin, with the interface under which it is registered. */
    public record PluginObject(Class<?> type, Object plugin) {}

    public NodeSetup {
        flags = Map.copyOf(flags);
        settings = settings.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, each -> Map.copyOf(each.getValue())));
        objects = List.copyOf(objects);
        jars = List.copyOf(jars);
    }

    /** The source of the bundles, for messages. */
    public String origin() {
        return installation == null ? "the class path" : installation.toString();
    }
}
