package io.osmia.plugins.internal.framework;

import io.osmia.pluginhost.InstalledPlugin;
import io.osmia.pluginhost.PluginServices;
import io.osmia.plugins.internal.jar.PluginJar;
import io.osmia.plugins.internal.jar.PluginKind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the names that two different plugins offer; only one of them is then used. Thread-safe. */
public final class PluginNames {

    /** Lists the names of a shipped add-on as {@code KIND NAME}, so that it need not be loaded for them. */
    private static final String HEADER = "Osmia-Names";
    private static final Logger LOG = LoggerFactory.getLogger(PluginNames.class);

    private record Name(PluginKind kind, String text) {}

    /** A name of a jar that another one has too. */
    public record Clash(PluginKind kind, String name, PluginJar jar, PluginJar other) {

        /** Among executors, the later one wins. */
        public String text() {
            boolean wins = kind == PluginKind.EXECUTOR || InstalledPlugin.compare(jar.symbolicName(), jar.version(),
                    other.symbolicName(), other.version()) >= 0;
            return (wins ? "takes the " : "loses the ") + kind.label() + " '" + name + (wins ? "' from" : "' to")
                    + " plugin " + other.name();
        }
    }

    private final BundleContext context;
    private final TimeLimit timeLimit;
    /** By the location of the bundle. */
    private final Map<String, Set<Name>> known = new ConcurrentHashMap<>();

    PluginNames(BundleContext context, TimeLimit timeLimit) {
        this.context = context;
        this.timeLimit = timeLimit;
    }

    /** The jar's bundle has to run. Another version of it among the others is no clash. */
    public List<Clash> clashes(PluginJar jar, Collection<PluginJar> others) {
        return others.stream()
                .filter(other -> !other.symbolicName().equals(jar.symbolicName())
                        && !Collections.disjoint(other.kinds(), jar.kinds()))
                .flatMap(other -> names(jar).stream().filter(names(other)::contains)
                        .map(name -> new Clash(name.kind(), name.text(), jar, other)))
                .sorted(Comparator.comparing(Clash::text)).toList();
    }

    private Set<Name> names(PluginJar jar) {
        if (known.get(jar.location()) instanceof Set<Name> names) {
            return names;
        }
        Set<Name> found = ConcurrentHashMap.newKeySet();
        if (!jar.declared().executor().isEmpty()) {
            found.add(new Name(PluginKind.EXECUTOR, jar.declared().executor()));
        }
        boolean failed = timeLimit
                .run("return its names", () -> found.addAll(jar.isLoadedOnDemand() ? declared(jar) : offered(jar)))
                .isPresent();
        // A plugin may register its services later. One that hangs is not asked again.
        if (failed || !found.isEmpty()) {
            known.put(jar.location(), found);
        }
        return found;
    }

    private static List<Name> declared(PluginJar jar) {
        try (JarFile file = new JarFile(jar.file().toFile())) {
            return Stream.ofNullable(file.getManifest().getMainAttributes().getValue(HEADER))
                    .flatMap(list -> Stream.of(list.split(","))).map(entry -> entry.strip().split(" ", 2))
                    .map(words -> new Name(PluginKind.labelled(words[0]).getFirst(), words[1])).toList();
        } catch (IOException e) {
            LOG.warn("plugin {}: cannot read its names: {}", jar, e.toString());
            return List.of();
        }
    }

    private List<Name> offered(PluginJar jar) {
        return jar.kinds().stream().filter(kind -> kind != PluginKind.EXECUTOR)
                .flatMap(kind -> offered(context, context.getBundle(jar.location()), kind).stream()
                        .map(name -> new Name(kind, name)))
                .toList();
    }

    /** The names of a bundle's plugins of one kind. Calls them without a time limit. */
    static List<String> offered(BundleContext context, @Nullable Bundle bundle, PluginKind kind) {
        List<String> names = new ArrayList<>();
        Stream.ofNullable(bundle == null ? null : bundle.getRegisteredServices()).flatMap(Arrays::stream)
                .forEach(reference -> {
                    if (PluginServices.isOfKind(reference, kind.serviceType())) {
                        try {
                            names.addAll(kind.names(context.getService(reference)));
                        } finally {
                            context.ungetService(reference);
                        }
                    }
                });
        return names;
    }
}
