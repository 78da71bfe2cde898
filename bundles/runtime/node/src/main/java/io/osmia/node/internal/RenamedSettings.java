package io.osmia.node.internal;

import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.osgi.framework.Bundle;

/** Reads the header by which a plugin gives settings new keys. */
final class RenamedSettings {

    private static final Pattern RENAMING = Pattern.compile("([\\w.-]+)\\s*=\\s*([\\w.-]+)");

    private RenamedSettings() {}

    /** The present keys by their former ones. */
    static Map<String, String> of(Bundle bundle) {
        return RENAMING.matcher(String.valueOf(bundle.getHeaders("").get("Osmia-Renamed-Settings"))).results()
                .collect(Collectors.toMap(pair -> pair.group(1), pair -> pair.group(2), (first, _) -> first));
    }
}
