package io.osmia.executor.docker.internal;

import com.fasterxml.jackson.databind.JsonNode;
import io.osmia.api.executor.ExecutorDescription.EnginePlugin;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Information about the engine (rule 6.15.12).
 *
 * @param version version of the engine
 * @param labels labels of the engine; if a key appears several times, the last value counts
 * @param plugins plugins for containers
 * @param files how containers get access to secrets and configs
 * @param cdi whether it knows CDI names, as Docker does from version 25 on if that is enabled
 */
record EngineFacts(String version, Map<String, String> labels, List<EnginePlugin> plugins, FileAccess files,
        boolean cdi) {

    static final EngineFacts NONE = new EngineFacts("", Map.of(), List.of(), FileAccess.PLAIN, false);

    private static final Map<String, String> TYPE_OF_CAPABILITY =
            Map.of("volumedriver", "Volume", "networkdriver", "Network", "logdriver", "Log", "authz", "Authorization");

    static EngineFacts of(JsonNode info) {
        Map<String, String> labels = new HashMap<>();
        for (JsonNode label : info.path("Labels")) {
            String[] parts = label.asText().split("=", 2);
            labels.put(parts[0], parts.length > 1 ? parts[1] : "");
        }
        List<EnginePlugin> plugins = new ArrayList<>();
        for (String type : List.of("Volume", "Network", "Log", "Authorization")) {
            for (JsonNode name : info.path("Plugins").path(type)) {
                plugins.add(new EnginePlugin(type, name.asText()));
            }
        }
        plugins.add(new EnginePlugin("Network", "overlay"));
        return new EngineFacts(
                info.path("ServerVersion").asText(), Map.copyOf(labels), sorted(plugins), FileAccess.of(info),
                !info.path("CDISpecDirs").isEmpty());
    }

    /**
     * These facts with the enabled plugins of {@code docker plugin install}, which {@code /info} leaves out.
     *
     * @param installed response of {@code /plugins}
     */
    EngineFacts with(JsonNode installed) {
        List<EnginePlugin> all = new ArrayList<>(plugins);
        for (JsonNode plugin : installed) {
            for (JsonNode type : plugin.path("Config").path("Interface").path("Types")) {
                // For example docker.volumedriver/1.0.
                String capability = type.asText().replaceFirst("^[^.]*\\.", "").replaceFirst("/.*", "");
                if (plugin.path("Enabled").asBoolean()) {
                    all.add(new EnginePlugin(
                            TYPE_OF_CAPABILITY.getOrDefault(capability, capability), plugin.path("Name").asText()));
                }
            }
        }
        return new EngineFacts(version, labels, sorted(all), files, cdi);
    }

    private static List<EnginePlugin> sorted(List<EnginePlugin> plugins) {
        return plugins.stream()
                .distinct()
                .sorted(Comparator.comparing(EnginePlugin::type).thenComparing(EnginePlugin::name))
                .toList();
    }
}
