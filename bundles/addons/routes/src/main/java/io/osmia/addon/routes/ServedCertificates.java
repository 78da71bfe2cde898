package io.osmia.addon.routes;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Chooses the certificate of each host: the user's own, else a wildcard that is ordered anyway, else one for the host alone. */
final class ServedCertificates {

    private final List<Issued> ofUser;
    private final Certificates ordered;
    private final Set<List<String>> wanted = new LinkedHashSet<>();
    /** The ordered names that serve each host. */
    private final Map<String, List<String>> names = new HashMap<>();
    private final Map<String, Issued> byHost = new HashMap<>();

    ServedCertificates(RouteTable table, List<Issued> ofUser, Certificates ordered) {
        this.ofUser = ofUser;
        this.ordered = ordered;
        table.secrets().values().stream().map(SecretOptions::names).filter(each -> !each.isEmpty())
                .sorted(Comparator.comparing(List::toString)).forEach(wanted::add);
        List<List<String>> shared = new ArrayList<>(wanted);
        boolean served = table.isServed();
        // Wildcards sort first.
        for (String host : table.routes().stream().map(route -> route.route().host()).distinct().sorted().toList()) {
            Optional<Issued> own = ofUser(host);
            if (own.isEmpty()) {
                shared.stream()
                        .filter(each -> served ? each.contains(Issued.wildcard(host)) && works(each)
                                : Issued.covers(each, host))
                        .findFirst().or(() -> Optional.of(List.of(host)).filter(_ -> served))
                        .ifPresent(chosen -> {
                            names.put(host, chosen);
                            if (wanted.add(chosen) && host.startsWith("*")) {
                                shared.add(chosen);
                            }
                        });
            }
            // A former choice serves until the present one is issued.
            own.or(() -> Stream.of(names(host), List.of(host), List.of(Issued.wildcard(host)))
                    .flatMap(each -> ordered.get(each).stream()).findFirst())
                    .ifPresent(certificate -> byHost.put(host, certificate));
        }
    }

    private boolean works(List<String> wildcard) {
        return ordered.error(wildcard).isEmpty() || ordered.get(wildcard).filter(Issued::lasts).isPresent();
    }

    Set<List<String>> wanted() {
        return wanted;
    }

    /** Empty if nothing is ordered for the host. */
    List<String> names(String host) {
        return names.getOrDefault(host, List.of());
    }

    Map<String, Issued> byHost() {
        return byHost;
    }

    /** Empty if nothing is wrong. */
    String error(String host) {
        return ofUser(host)
                .map(own -> own.end().minus(Duration.ofDays(21)).isAfter(Instant.now()) ? ""
                        : "your certificate expires at " + own.end() + "; replace it in the setting certificates")
                .orElseGet(() -> ordered.error(names(host)));
    }

    private Optional<Issued> ofUser(String host) {
        return ofUser.stream().filter(own -> Issued.covers(own.names(), host)).max(Comparator.comparing(Issued::end));
    }
}
