package io.osmia.model;

import io.osmia.wire.swarmkit.EngineDescription;
import io.osmia.wire.swarmkit.PluginDescription;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The tasks that one executor of a node runs, as the node's description lists them. An available executor is an engine
 * plugin of type {@code Executor} named {@code kind@version}; the labels {@code osmia.executor.KIND.images}, {@code
 * .kinds} and {@code .networks} have the details.
 *
 * @param kind kind of the executor, e.g. {@code docker}
 * @param available whether it accepts tasks now; otherwise its tasks wait
 * @param images normalised repositories of its images; {@code *} for all except {@code docker.io/osmia/host}
 * @param genericKinds kinds of its generic tasks
 * @param networks whether its tasks can belong to networks
 */
public record ExecutorClaims(
        String kind, boolean available, Set<String> images, Set<String> genericKinds, boolean networks) {

    /** Any image. */
    public static final String ANY_IMAGE = "*";

    /** The image name of tasks that are plain processes, and not containers. */
    public static final String HOST_IMAGE = "docker.io/osmia/host";

    /** With the kind of an executor, the label with the version of its container engine. */
    public static final String ENGINE_VERSION = "osmia.engine.";

    /** Suffix of the label with the reason why an executor is unavailable. */
    private static final String OFF = ".off";

    static final String TYPE = "Executor";
    private static final String LABELS = "osmia.executor.";
    private static final String IMAGES = ".images";
    private static final String KINDS = ".kinds";
    private static final String NETWORKS = ".networks";

    public ExecutorClaims {
        images = Set.copyOf(images);
        genericKinds = Set.copyOf(genericKinds);
    }

    /** These claims as labels for the description of a node. */
    public Map<String, String> labels() {
        Map<String, String> labels = new HashMap<>();
        labels.put(LABELS + kind + IMAGES, text(images));
        labels.put(LABELS + kind + KINDS, text(genericKinds));
        if (networks) {
            labels.put(LABELS + kind + NETWORKS, "true");
        }
        return labels;
    }

    private static String text(Set<String> names) {
        return String.join(",", new TreeSet<>(names));
    }

    /** The labels of an unavailable executor. */
    public static Map<String, String> off(String kind, String why) {
        return Map.of(LABELS + kind, "off", LABELS + kind + OFF, why);
    }

    /** The reasons why executors of the node are unavailable, by kind. */
    public static SortedMap<String, String> off(EngineDescription engine) {
        Map<String, String> labels = engine.getLabelsMap();
        SortedMap<String, String> off = new TreeMap<>();
        labels.forEach((label, value) -> {
            if (label.startsWith(LABELS) && value.equals("off")) {
                off.put(label.substring(LABELS.length()), labels.getOrDefault(label + OFF, ""));
            }
        });
        return off;
    }

    /** The claims of all executors of a node, by kind. A node that lists no executors is a stock container engine. */
    public static List<ExecutorClaims> of(EngineDescription engine) {
        Map<String, String> labels = engine.getLabelsMap();
        SortedMap<String, Boolean> kinds = new TreeMap<>();
        for (String label : labels.keySet()) {
            if (label.startsWith(LABELS) && label.endsWith(IMAGES)) {
                kinds.put(label.substring(LABELS.length(), label.length() - IMAGES.length()), false);
            }
        }
        for (PluginDescription plugin : engine.getPluginsList()) {
            if (plugin.getType().equals(TYPE)) {
                kinds.put(plugin.getName().replaceFirst("@.*", ""), true);
            }
        }
        if (kinds.isEmpty() && labels.keySet().stream().noneMatch(label -> label.startsWith(LABELS))) {
            return List.of(new ExecutorClaims("docker", true, Set.of(ANY_IMAGE), Set.of("docker"), false));
        }
        return kinds.entrySet().stream()
                .map(kind -> claims(kind.getKey(), kind.getValue(), labels))
                .toList();
    }

    /** The reasons, by kind, why container engines that the node has used do not answer. */
    public static SortedMap<String, String> lostEngines(EngineDescription engine) {
        SortedMap<String, String> lost = off(engine);
        lost.keySet()
                .removeIf(kind -> !names(engine.getLabelsOrDefault(LABELS + kind + IMAGES, "")).contains(ANY_IMAGE));
        return lost;
    }

    /** Whether an executor of the node runs this very repository. The name then selects the executor, and no container image. */
    public static boolean isClaimed(EngineDescription engine, ImageReference image) {
        return of(engine).stream().anyMatch(executor -> executor.images().contains(image.repository()));
    }

    private static ExecutorClaims claims(String kind, boolean available, Map<String, String> labels) {
        return new ExecutorClaims(kind, available, names(labels.getOrDefault(LABELS + kind + IMAGES, "")),
                names(labels.getOrDefault(LABELS + kind + KINDS, "")),
                labels.containsKey(LABELS + kind + NETWORKS));
    }

    private static Set<String> names(String text) {
        return Arrays.stream(text.split(",")).filter(name -> !name.isEmpty()).collect(Collectors.toSet());
    }
}
