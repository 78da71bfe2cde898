package io.osmia.settings;

import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Sorts services by their dependencies. */
public final class StartOrder {

    private StartOrder() {}

    /** The names in groups, each of which depends only on earlier ones. */
    public static List<List<String>> waves(List<ServiceSpec> specs) {
        Map<String, List<String>> left = dependencies(specs);
        List<List<String>> waves = new ArrayList<>();
        while (!left.isEmpty()) {
            List<String> free = left.entrySet().stream()
                    .filter(service -> Collections.disjoint(service.getValue(), left.keySet())).map(Map.Entry::getKey)
                    .toList();
            waves.add(free.isEmpty() ? List.copyOf(left.keySet()) : free); // SwarmKit accepts a circle
            waves.getLast().forEach(left::remove);
        }
        return waves;
    }

    /** The names, and those of all services that they need. */
    public static Set<String> withDependencies(List<String> names, List<ServiceSpec> specs) {
        Map<String, List<String>> dependencies = dependencies(specs);
        Set<String> all = new HashSet<>(names);
        for (List<String> wave : waves(specs).reversed()) {
            wave.stream().filter(all::contains).forEach(name -> all.addAll(dependencies.getOrDefault(name, List.of())));
        }
        return all;
    }

    private static Map<String, List<String>> dependencies(List<ServiceSpec> specs) {
        Map<String, List<String>> byName = new TreeMap<>();
        specs.forEach(spec -> byName.put(spec.getAnnotations().getName(), ServiceSettings.DEPENDS_ON.of(spec)));
        return byName;
    }
}
