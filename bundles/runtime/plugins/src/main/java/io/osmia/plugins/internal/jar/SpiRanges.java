package io.osmia.plugins.internal.jar;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.osgi.framework.VersionRange;

/**
 * The versions of the SPI that a plugin was written for: one range, or {@code KIND=RANGE; KIND=RANGE} for kinds of several packages.
 *
 * @param byPackage has a range for each of the plugin's kinds
 */
public record SpiRanges(String text, Map<String, VersionRange> byPackage) {

    static final SpiRanges ANY = new SpiRanges("0.0.0", Map.of());

    /** @param text the header without its quotes */
    static SpiRanges of(String text, List<PluginKind> kinds) throws NotAPlugin {
        Map<String, VersionRange> byPackage = new HashMap<>();
        try {
            if (!text.contains("=")) {
                VersionRange range = new VersionRange(text);
                kinds.forEach(kind -> byPackage.put(kind.spiPackage(), range));
                return new SpiRanges(range.toString(), byPackage);
            }
            for (String part : text.split(";", -1)) {
                String[] pair = part.split("=", 2);
                List<PluginKind> named = PluginKind.labelled(pair[0]);
                if (pair.length < 2 || named.isEmpty()) {
                    throw malformed(text);
                }
                named.forEach(kind -> byPackage.put(kind.spiPackage(), new VersionRange(pair[1].replace('"', ' '))));
            }
        } catch (IllegalArgumentException e) {
            throw malformed(text);
        }
        for (PluginKind kind : kinds) {
            if (!byPackage.containsKey(kind.spiPackage())) {
                throw new NotAPlugin(
                        "its manifest header " + PluginHeaders.SPI + " has no range for the kind " + kind.label());
            }
        }
        return new SpiRanges(text, byPackage);
    }

    private static NotAPlugin malformed(String text) {
        return new NotAPlugin("its manifest header " + PluginHeaders.SPI + " is '" + text
                + "'; it must be a range such as [1.0,2), or several as in strategy=[1.8,2); controller=[1.3,2)");
    }

    public VersionRange of(PluginKind kind) {
        return byPackage.getOrDefault(kind.spiPackage(), new VersionRange("0"));
    }

    @Override
    public String toString() {
        return text;
    }
}
