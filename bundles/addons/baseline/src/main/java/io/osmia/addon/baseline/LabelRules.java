package io.osmia.addon.baseline;

import io.osmia.api.admission.ReviewedService;
import io.osmia.wire.HttpRoute;
import io.osmia.wire.RouteMiddleware;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rules about labels that the cluster or a proxy acts on. */
final class LabelRules {

    /** The settings that concern only their own service, or that other rules check. Any other is closed to deployers. */
    private static final Pattern OPEN =
            Pattern.compile(
                    "osmia\\.(update\\..*|promote|depends-on|min-running|max-unavailable|ready|on-node-lost|volumes|schedule.*"
                            + "|volumes\\.(first-node|former-writers|writers)|stack\\.compose"
                            + "|stack\\.(run|stopped)"
                            + "|role\\..*|probe-period|port-roles|reverse-name|exclusive-roles"
                            + "|priority|auto-update(\\.(schedule|zone|min-age|tags|patched))?"
                            + "|depends-on\\.started|min-start-period|volumes\\.adopted|selinux-relabel"
                            + "|route\\.scheme|autoscale|devices|privileged|shm-size|pid|ipc|strategy|strategy\\.shadow|list-starting-tasks|port-addresses"
                            + "|docker-socket|docker-socket\\.default|docker-api\\.old-networks|on-secret-renewal|stop-delay|backup(\\.command|\\.keep)?)");

    private static final Set<String> ROUTES = Set.of(HttpRoute.LABEL, HttpRoute.PREVIEW_LABEL);

    /** Nodes recognize their containers and volumes by the last two. */
    private static final Pattern RESERVED = Pattern.compile("osmia\\.|io\\.osmia\\.|com\\.docker\\.swarm\\.");

    private LabelRules() {}

    static void check(Review review, ReviewedService service) {
        check(review, service.labels(), key -> new String[] {"deploy", "labels", key});
        check(review, service.workload().labels(), key -> new String[] {"labels", key});
        service.workload().mounts().forEach(
                mount -> check(review, mount.volume().labels(), _ -> new String[] {"volumes", mount.target()}));
    }

    private static void check(Review review, Map<String, String> labels, Function<String, String[]> place) {
        ProxyLabels proxy = new ProxyLabels(review, labels);
        new TreeMap<>(labels).forEach((key, value) -> {
            if (ROUTES.contains(key)) {
                Stream.of(value.split(",", -1)).map(route -> route.strip().split("[/:]", 2)[0])
                        .filter(host -> !host.isEmpty() && !review.team().ownsHost(host))
                        .forEach(host -> review.refuseUnless(review.teamFlag("--hosts"), "routes",
                                "the host " + host + " is not one of the team's hosts", place.apply(key)));
            } else if (key.equals(RouteMiddleware.LABEL)) {
                proxy.checkMiddlewaresOfRoutes(value, place.apply(key));
            } else if (RESERVED.matcher(key).lookingAt() && !OPEN.matcher(key).matches()) {
                review.refuse("labels", "the label " + key + " is unknown, or could affect other teams",
                        place.apply(key));
            } else {
                proxy.check(key, value, place.apply(key));
            }
        });
    }
}
