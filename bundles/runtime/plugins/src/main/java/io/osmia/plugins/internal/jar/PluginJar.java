package io.osmia.plugins.internal.jar;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Version;

/**
 * A complete jar with a valid plugin manifest.
 *
 * @param file where it was read from
 * @param shipped whether it came with the distribution
 * @param symbolicName the bundle's name: jars of the same name replace each other
 * @param version the bundle's version
 * @param kinds kinds from the manifest header {@code Osmia-Plugin}
 * @param name name for people, from the manifest header {@code Osmia-Plugin}
 * @param declared the headers that must be compatible with the node
 * @param sha256 of the file's bytes, hex; that of an add-on is computed when it is first needed
 */
public record PluginJar(
        Path file,
        boolean shipped,
        String symbolicName,
        Version version,
        List<PluginKind> kinds,
        String name,
        PluginHeaders declared,
        Supplier<String> sha256) {

    public String digest() {
        return sha256.get();
    }

    /** This jar as the former content of a file. */
    public PluginJar formerlyAt(Path other) {
        return new PluginJar(other, shipped, symbolicName, version, kinds, name, declared, sha256);
    }

    /** The labels of its kinds, with commas between them. */
    public String kind() {
        return kinds.stream().map(PluginKind::label).collect(Collectors.joining(","));
    }

    /** Whether it is one of Osmia's own add-ons. The jars that an embedding program adds count as shipped too, and are not. */
    public boolean isAddOn() {
        return symbolicName.startsWith(ADD_ON);
    }

    /** Whether it is a shipped add-on, which stays in its jar until it is used. */
    public boolean isLoadedOnDemand() {
        return shipped && isAddOn();
    }

    /**
     * Whether the checks of the test kit apply. Version 1.0 of the scheduling SPI did not demand a repeatable order, and its plugins
     * have to keep working. The later kinds have packages of their own, with checks from their first version on.
     */
    public boolean hasChecks() {
        boolean early = declared.spi().of(PluginKind.STRATEGY).includes(new Version(1, 0, 0));
        return kinds.stream().anyMatch(
                kind -> kind.hasChecks() && !(early && kind.spiPackage().equals(PluginKind.STRATEGY.spiPackage())));
    }

    public boolean offers(Class<?> serviceType) {
        return kinds.stream().anyMatch(kind -> kind.serviceType() == serviceType);
    }

    /** The location that the framework knows the bundle by: the same bytes are not installed twice. */
    public String location() {
        return PREFIX + symbolicName + ":" + digest();
    }

    static final String ADD_ON = "io.osmia.addon.";

    /** Prefix of the location of every plugin bundle. */
    public static final String PREFIX = "plugin:";

    /** Whether the other jar has the same content, in whatever file. */
    public boolean sameAs(@Nullable PluginJar other) {
        return other != null && (equals(other) || other.digest().equals(digest()));
    }

    @Override
    public String toString() {
        return kind() + " " + name + " " + version + " (" + file.getFileName() + ")";
    }
}
