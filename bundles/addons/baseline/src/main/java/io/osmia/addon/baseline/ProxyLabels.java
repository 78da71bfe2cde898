package io.osmia.addon.baseline;

import static io.osmia.wire.TraefikLabels.lower;
import io.osmia.api.admission.ClusterView.OtherService;
import io.osmia.wire.TraefikRule;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the labels of Traefik, whose routers, services and middlewares have one namespace for the cluster. */
final class ProxyLabels {

    private static final String RULE = "proxy-labels";

    /** Also those of other proxies that read labels; nothing is known of their effect. */
    private static final Pattern OF_PROXY =
            Pattern.compile("traefik\\.|caddy(_\\d+)?(\\.|$)|com\\.df\\.|easyhaproxy\\.");

    private static final Pattern PLAIN =
            Pattern.compile("traefik\\.(enable|tags|constraint-label|(docker|swarm)\\.(network|lbswarm))");
    private static final Pattern NAMED = Pattern.compile(
            "(?<object>(?<protocol>traefik\\.(http|tcp)\\.)(?<kind>routers|services|middlewares)\\.[\\w-]{1,200}\\.)(?<option>[\\w.\\[\\]-]+)");

    /** The options by which the proxy reads no file and calls no address of the deployer's choice. */
    private static final Map<String, Pattern> OPTIONS = Map.of(
            "routers",
            Pattern.compile(
                    "rule|entrypoints|priority|service|middlewares|tls(\\.(certresolver|passthrough|domains.*))?"),
            "services",
            Pattern.compile(
                    "loadbalancer\\.(server\\.(port|scheme)|passhostheader|sticky.*|healthcheck\\.(path|interval|timeout))"),
            "middlewares",
            Pattern.compile(
                    "(addprefix|buffering|circuitbreaker|compress|headers|inflightreq|ip(allow|white)list|redirect(regex|scheme)"
                            + "|replacepath(regex)?|retry|stripprefix(regex)?)(\\..*)?|ratelimit\\.(average|burst|period)"
                            + "|(basic|digest)auth\\.(users|realm|removeheader)|chain\\.middlewares"));

    private final Review review;
    private final NavigableSet<String> keys = new TreeSet<>();
    private final Map<String, List<OtherService>> definers = new HashMap<>();

    ProxyLabels(Review review, Map<String, String> labels) {
        this.review = review;
        labels.keySet().forEach(key -> keys.add(lower(key)));
    }

    void check(String key, String value, String[] place) {
        String lower = lower(key);
        if (!OF_PROXY.matcher(lower).lookingAt() || PLAIN.matcher(lower).matches()) {
            return;
        }
        Matcher named = NAMED.matcher(lower);
        if (!named.matches()
                || !Objects.requireNonNull(OPTIONS.get(named.group("kind"))).matcher(named.group("option")).matches()) {
            review.refuse(RULE, "the label " + key + " could make the proxy route outside of the team's services",
                    place);
        } else if (definers(named.group("object")).anyMatch(review::isForeign)) {
            review.refuse(RULE,
                    "services outside of the team have labels " + named.group("object") + "*; choose another name",
                    place);
        } else if (!hasOwnHosts(named.group("option"), value)) {
            review.refuseUnless(review.teamFlag("--hosts"), RULE,
                    "the label " + key + " is not limited to the hosts of the team", place);
        } else if (!hasOwnTargets(named.group("protocol"), named.group("option"), value)) {
            review.refuse(RULE, "the label " + key + " refers to " + value + ", which this team does not define",
                    place);
        }
    }

    private boolean hasOwnHosts(String option, String value) {
        if (option.equals("rule")) {
            TraefikRule rule = TraefikRule.of(value);
            return rule.limited() && !rule.hosts().isEmpty() && rule.hosts().stream().allMatch(review.team()::ownsHost);
        }
        return !option.startsWith("tls.domains") || TraefikRule.names(value).stream().allMatch(review.team()::ownsHost);
    }

    /** A name without a provider is that of a middleware in the service's own labels. */
    void checkMiddlewaresOfRoutes(String value, String[] place) {
        Stream.of(value.split(",", -1)).map(entry -> entry.substring(entry.indexOf('=') + 1))
                .filter(name -> name.contains("@") && !hasOwnTargets("traefik.http.", "middlewares", name))
                .forEach(name -> review.refuse(RULE, "the middleware " + name + " belongs to another team", place));
    }

    /** The middlewares of operators, such as a redirection to HTTPS, are there for all teams. */
    private boolean hasOwnTargets(String protocol, String option, String value) {
        if (option.equals("service")) {
            return names(value).allMatch(
                    name -> name.equals("noop@internal") || isDefinedHere(protocol + "services." + name + "."));
        }
        return !option.endsWith("middlewares")
                || names(value).flatMap(name -> definers(protocol + "middlewares." + name + "."))
                        .noneMatch(other -> review.isForeign(other) && !other.team().isEmpty());
    }

    private boolean isDefinedHere(String prefix) {
        return keys.ceiling(prefix) instanceof String key && key.startsWith(prefix);
    }

    private Stream<OtherService> definers(String prefix) {
        return definers.computeIfAbsent(prefix, review.cluster()::servicesWithLabel).stream();
    }

    private static Stream<String> names(String list) {
        return Stream.of(lower(list).split(",", -1)).map(name -> name.strip().replaceFirst("@(swarm|docker)$", ""))
                .distinct();
    }

}
