package io.osmia.addon.routes;

import io.osmia.wire.Ipv6Visitors;
import io.osmia.wire.TraefikLabels;
import io.osmia.wire.swarmkit.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The flags of the Traefik that serves the routes. Traefik takes these settings only at its start, and not from the file of routes. */
record ProxyFlags(List<String> flags) {

    private static final Pattern ENTRY_POINT = Pattern.compile("(?i)(--entrypoints\\.[\\w-]+)\\.address=:(80|443)");
    private static final String READ_TIMEOUT = ".transport.respondingTimeouts.readTimeout=";
    private static final String TRUSTED = ".forwardedHeaders.trustedIPs=";

    static ProxyFlags of(List<Service> services) {
        return new ProxyFlags(services.stream().filter(RouteTable::isProxy)
                .flatMap(proxy -> proxy.getSpec().getTask().getContainer().getArgsList().stream()).toList());
    }

    /** The addresses whose headers {@code X-Forwarded-*} count; empty for none. */
    String trustedProxies() {
        return flags.stream().filter(flag -> has(flag, TRUSTED)).map(flag -> flag.substring(flag.indexOf('=') + 1))
                .findFirst().orElse("");
    }

    ProxyFlags trusting(String addresses) {
        return new ProxyFlags(Stream.concat(flags.stream().filter(flag -> !has(flag, TRUSTED)),
                entryPoints().filter(_ -> !addresses.isEmpty()).map(entry -> entry + TRUSTED + addresses)).toList());
    }

    /** By default Traefik ends a request whose body takes longer than 60 s. */
    ProxyFlags withLongUploads() {
        return flags.stream().anyMatch(flag -> has(flag, READ_TIMEOUT)) ? this
                : new ProxyFlags(Stream.concat(flags.stream(), entryPoints().map(entry -> entry + READ_TIMEOUT + "12h"))
                        .toList());
    }

    /** Lets the nodes tell the addresses of IPv6 clients. The user's own senders of the PROXY protocol stay trusted. */
    ProxyFlags withIpv6Clients() {
        List<String> changed = new ArrayList<>(flags);
        for (String entry : entryPoints().toList()) {
            String option = entry + Ipv6Visitors.TRUST_OPTION;
            if (flags.stream().noneMatch(flag -> has(flag, option))) {
                changed.add(option + Ipv6Visitors.PROXY_SOURCES);
            }
            changed.replaceAll(flag -> has(flag, option) && !flag.contains(Ipv6Visitors.PROXY_SOURCES)
                    ? flag + "," + Ipv6Visitors.PROXY_SOURCES
                    : flag);
        }
        return new ProxyFlags(changed);
    }

    private Stream<String> entryPoints() {
        return flags.stream().map(ENTRY_POINT::matcher).filter(Matcher::matches).map(entry -> entry.group(1));
    }

    private static boolean has(String flag, String option) {
        return TraefikLabels.lower(flag).contains(TraefikLabels.lower(option));
    }
}
