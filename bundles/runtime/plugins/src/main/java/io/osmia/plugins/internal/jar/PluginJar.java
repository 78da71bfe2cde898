package io.osmia.plugins.internal.jar;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Version;

/**
 * A complete jar with a valid plugin manifest.
 *
 * @param file where it was read from
 * @param shipped whether it came with the distribution
 * @param symbolicName the bundle's name: jars of the same name replace each other
 * @param version the bundle's version
 * @param kind kind from the manifest header {@code Osmia-Plugin}
 * @param name name for people, from the manifest header {@code Osmia-Plugin}
 * @param declared the headers that must be compatible with the node
 * @param digest SHA-256 of the file's bytes, hex
 */
public record PluginJar(
        Path file,
        boolean shipped,
        String symbolicName,
        Version version,
        PluginKind kind,
        String name,
        PluginHeaders declared,
        String digest) {

    /** The location that the framework knows the bundle by: the same bytes are not installed twice. */
    public String location() {
        return PREFIX + symbolicName + ":" + digest;
    }

    /** Prefix of the location of every plugin bundle. */
    public static final String PREFIX = "plugin:";

    /** Whether the other jar has the same content, in whatever file. */
    public boolean sameAs(@Nullable PluginJar other) {
        return other != null && other.digest().equals(digest);
    }

    @Override
    public String toString() {
        return kind.label() + " " + name + " " + version + " (" + file.getFileName() + ")";
    }
}
