package io.osmia.plugins.internal.jar;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.Attributes;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Constants;

/**
 * The manifest headers that the node reads besides name, kinds and version.
 *
 * @param spi versions of the plugin SPI that it was written for
 * @param executor kind of executor; empty for other plugins
 * @param handleVersions versions of handles that the executor recovers; empty for other plugins
 * @param neededWith kinds of resources, and labels; if there are any, its controllers run only once the cluster has one, or the plugin has settings
 * @param description for people; may be empty
 */
public record PluginHeaders(SpiRanges spi, String executor, Set<Integer> handleVersions, List<String> neededWith,
        String description) {

    public static final String SPI = "Osmia-Spi";
    public static final String EXECUTOR = "Osmia-Executor";
    public static final String HANDLE_VERSIONS = "Osmia-Handle-Versions";
    public static final String NEEDED_WITH = "Osmia-Needed-With";

    /** Stands in for the headers of a plugin that was accepted before the node's restart. */
    public static final PluginHeaders NOTHING = new PluginHeaders(SpiRanges.ANY, "", Set.of(), List.of(), "");

    private static final String KIND = "[a-z0-9][a-z0-9-]{0,62}";
    private static final String VERSION = "[1-9][0-9]{0,8}";

    public PluginHeaders {
        handleVersions = Set.copyOf(handleVersions);
    }

    /** Reads the headers of a plugin of these kinds. */
    public static PluginHeaders of(Attributes manifest, List<PluginKind> kinds) throws NotAPlugin {
        SpiRanges spi = SpiRanges.of(unquoted(header(manifest, SPI)), kinds);
        List<String> neededWith = Stream.ofNullable(manifest.getValue(NEEDED_WITH))
                .flatMap(text -> Stream.of(unquoted(text).split(","))).map(String::strip).toList();
        String description = Objects.requireNonNullElse(manifest.getValue(Constants.BUNDLE_DESCRIPTION), "");
        if (!kinds.contains(PluginKind.EXECUTOR)) {
            return new PluginHeaders(spi, "", Set.of(), neededWith, description);
        }
        String executor = header(manifest, EXECUTOR).strip();
        if (!executor.matches(KIND)) {
            throw new NotAPlugin("its manifest header " + EXECUTOR + " is '" + executor
                    + "'; it must be lower-case letters, digits and dashes");
        }
        return new PluginHeaders(spi, executor, versions(header(manifest, HANDLE_VERSIONS)), neededWith, description);
    }

    private static Set<Integer> versions(String text) throws NotAPlugin {
        Set<Integer> versions = new TreeSet<>();
        for (String version : unquoted(text).split(",", -1)) {
            if (!version.strip().matches(VERSION)) {
                throw new NotAPlugin("its manifest header " + HANDLE_VERSIONS + " is '" + text
                        + "'; it must be numbers from 1 on, separated by commas");
            }
            versions.add(Integer.valueOf(version.strip()));
        }
        return versions;
    }

    private static String unquoted(String text) {
        String bare = text.strip();
        boolean quoted = bare.length() >= 2 && bare.startsWith("\"") && bare.endsWith("\"");
        return quoted ? bare.substring(1, bare.length() - 1) : bare;
    }

    static String header(Attributes manifest, String name) throws NotAPlugin {
        @Nullable String value = manifest.getValue(name);
        if (value == null) {
            throw new NotAPlugin("its manifest lacks the header " + name);
        }
        return value;
    }
}
