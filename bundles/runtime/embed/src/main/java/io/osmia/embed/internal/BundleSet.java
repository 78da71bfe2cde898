package io.osmia.embed.internal;

import io.osmia.settings.node.NodeSetting;
import io.osmia.settings.node.OptionalBundle;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The jars of a node.
 *
 * @param core bundles whose classes come from the class path
 * @param plugins the jars of the shipped plugins and of those that the program adds, by file name
 */
record BundleSet(List<CoreJar> core, Map<String, Path> plugins) {

    /** The bundles of other projects that a node needs as bundles. The class path alone provides all other libraries. */
    private static final Set<String> FOREIGN = Set.of("org.apache.felix.scr", "org.apache.felix.configadmin",
            "org.osgi.service.component", "org.osgi.util.function", "org.osgi.util.promise");

    private static final String OWN = "io.osmia.";
    private static final String ROUTES = OWN + "addon.routes";
    /** Bundles only beside the plugin for routes, which imports their packages. */
    private static final Set<String> FOR_ROUTES = Set.of("bcprov", "bcpkix", "bcutil", "org.xbill.dns");
    private static final String EXECUTOR = OWN + "executor.";

    /** Works in Karaf only, and would set system properties. */
    private static final String KARAF = OWN + "karaf";

    /** The bundles on the class path, by symbolic name; guarded by the class. */
    private static @Nullable Map<String, CoreJar> classPath;

    static BundleSet of(NodeSetup setup) throws IOException {
        Path home = setup.installation();
        BundleSet set = home == null ? ofClassPath(setup.flags().getOrDefault(NodeSetting.EXECUTOR, "")) : of(home);
        // The jars stay on the class path, so the class cache stays valid.
        for (OptionalBundle bundle : OptionalBundle.values()) {
            if (bundle.isIn(setup.flags().getOrDefault(NodeSetting.WITHOUT, ""))) {
                set.core.removeIf(jar -> jar.name().equals(bundle.symbolicName()));
            }
        }
        for (Path jar : setup.jars()) {
            Path other = set.plugins.put(jar.getFileName().toString(), jar);
            if (other != null && !other.equals(jar)) {
                throw new IOException("the plugins " + other + " and " + jar + " have the same file name");
            }
        }
        return set;
    }

    private static BundleSet of(Path home) throws IOException {
        // The class loader opens a jar when a search first reaches it. A search that finds nothing reaches all. The node
        // therefore keeps its classes when an upgrade renames new files over the old ones.
        ClassLoader.getSystemResource("io/osmia/embed/absent");
        List<CoreJar> core = new ArrayList<>();
        for (Path jar : jars(home.resolve("system")).values()) {
            core.add(CoreJar.open(jar));
        }
        return new BundleSet(core, jars(home.resolve("plugins")));
    }

    private static Map<String, Path> jars(Path folder) throws IOException {
        Map<String, Path> jars = new TreeMap<>();
        try (Stream<Path> files = Files.list(folder)) {
            files.filter(f -> f.toString().endsWith(".jar")).forEach(f -> jars.put(f.getFileName().toString(), f));
        }
        return jars;
    }

    /** @param engine an executor for containers is used only on request, because it connects to the machine's engine */
    private static BundleSet ofClassPath(String engine) throws IOException {
        Map<String, CoreJar> all = classPath();
        if (!all.containsKey(OWN + "node")) {
            throw new IOException(
                    "it has no jar osmia-node; Osmia's jars have to stay separate files, not merged or nested");
        }
        if (Set.of("docker", "podman").contains(engine) && !all.containsKey(EXECUTOR + engine)) {
            throw new IOException("--executor " + engine + " needs the dependency io.osmia:osmia-executor-" + engine);
        }
        BundleSet set = new BundleSet(new ArrayList<>(), new TreeMap<>());
        all.forEach((name, jar) -> {
            if (FOR_ROUTES.contains(name) && !all.containsKey(ROUTES)) {
                return;
            }
            if (!jar.isPlugin()) {
                set.core.add(jar);
            } else if (!name.startsWith(EXECUTOR) || name.equals(EXECUTOR + "process")
                    || name.equals(EXECUTOR + engine)) {
                set.plugins.put(jar.path().getFileName().toString(), jar.path());
            }
        });
        return set;
    }

    private static synchronized Map<String, CoreJar> classPath() throws IOException {
        if (classPath == null) {
            Map<String, CoreJar> found = new TreeMap<>();
            for (URL manifest : Collections.list(CoreJar.LOADER.getResources(JarFile.MANIFEST_NAME))) {
                if (manifest.openConnection() instanceof JarURLConnection entry
                        && entry.getJarFileURL().getProtocol().equals("file")) {
                    addIfWanted(CoreJar.open(path(entry.getJarFileURL())), found);
                }
            }
            classPath = found;
        }
        return classPath;
    }

    private static void addIfWanted(CoreJar jar, Map<String, CoreJar> found) throws IOException {
        boolean wanted = (jar.name().startsWith(OWN) && !jar.name().equals(KARAF)) || FOREIGN.contains(jar.name())
                || FOR_ROUTES.contains(jar.name());
        if (!wanted || found.putIfAbsent(jar.name(), jar) != null) {
            jar.zip().close();
        }
    }

    private static Path path(URL jar) {
        try {
            return Path.of(jar.toURI());
        } catch (URISyntaxException e) {
            return Path.of(jar.getPath()); // some class loaders do not escape their URLs
        }
    }

    /**
     * Changes whenever a jar changes. Contains the time when the file came to this machine, because packages give all files the
     * same time of modification.
     */
    String fingerprint() throws IOException {
        StringBuilder text = new StringBuilder();
        for (Path jar : Stream.concat(core.stream().map(CoreJar::path), plugins.values().stream()).toList()) {
            text.append(jar).append(' ').append(Files.size(jar)).append(' ')
                    .append(Files.getAttribute(jar, "unix:ctime")).append('\n');
        }
        return text.toString();
    }
}
