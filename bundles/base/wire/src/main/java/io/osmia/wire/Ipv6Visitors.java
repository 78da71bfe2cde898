package io.osmia.wire;

import io.osmia.wire.swarmkit.ClusterSpec;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What managers, nodes and the proxy of routes have to agree on, so that published ports answer on IPv6. */
public final class Ipv6Visitors {

    /** Cluster label: {@code true} opens published ports on IPv6 too. */
    public static final String LABEL = "osmia.publish-ipv6";

    /** The IPv4 addresses from which nodes pass visitors on. No network can have them. */
    public static final String SOURCES = "240.110.0.0/15";

    /** The half of {@link #SOURCES} whose connections always begin with the PROXY protocol, so that a visitor cannot send its own. */
    public static final String PROXY_SOURCES = "240.111.0.0/16";

    /** Follows the name of an entry point in Traefik's flags. */
    public static final String TRUST_OPTION = ".proxyProtocol.trustedIPs=";

    private static final Pattern ENTRY_POINT =
            Pattern.compile("(--entrypoints\\.[\\w-]+)\\.address=[^/]*:(\\d{1,5})(/tcp)?");

    private Ipv6Visitors() {}

    public static boolean isOn(ClusterSpec spec) {
        return spec.getAnnotations().getLabelsOrDefault(LABEL, "").equals("true");
    }

    /** The ports on which a Traefik with these arguments accepts the PROXY protocol from the nodes. */
    public static List<Integer> proxyProtocolPorts(List<String> arguments) {
        String option = TRUST_OPTION.toLowerCase(Locale.ROOT);
        Set<String> trusting = arguments.stream().filter(flag -> flag.contains(PROXY_SOURCES))
                .map(flag -> flag.toLowerCase(Locale.ROOT)).filter(flag -> flag.contains(option))
                .map(flag -> flag.substring(0, flag.indexOf(option))).collect(Collectors.toSet());
        if (trusting.isEmpty()) {
            return List.of();
        }
        return arguments.stream().map(flag -> ENTRY_POINT.matcher(flag.toLowerCase(Locale.ROOT)))
                .filter(entry -> entry.matches() && trusting.contains(entry.group(1)))
                .map(entry -> Integer.valueOf(entry.group(2))).toList();
    }
}
