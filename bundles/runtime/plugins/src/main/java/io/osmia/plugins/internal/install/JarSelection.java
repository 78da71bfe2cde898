package io.osmia.plugins.internal.install;

import io.osmia.plugins.internal.jar.PluginJar;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Selects one jar for each bundle name: the node's own before a shipped one, and then the highest version.
 *
 * @param chosen by symbolic name
 * @param hidden the jars that were not selected
 */
record JarSelection(SortedMap<String, PluginJar> chosen, List<PluginJar> hidden) {

    private static final Comparator<PluginJar> PREFERENCE = Comparator.comparing(PluginJar::shipped)
            .thenComparing(PluginJar::version, Comparator.reverseOrder())
            .thenComparing(jar -> jar.file().getFileName().toString());

    static JarSelection of(Collection<PluginJar> jars) {
        SortedMap<String, PluginJar> chosen = new TreeMap<>();
        List<PluginJar> hidden = new ArrayList<>();
        for (PluginJar jar : jars.stream().sorted(PREFERENCE).toList()) {
            if (chosen.putIfAbsent(jar.symbolicName(), jar) != null) {
                hidden.add(jar);
            }
        }
        return new JarSelection(chosen, List.copyOf(hidden));
    }
}
