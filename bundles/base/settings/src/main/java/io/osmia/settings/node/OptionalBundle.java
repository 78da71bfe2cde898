package io.osmia.settings.node;

import io.osmia.wire.swarmkit.Node;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The bundles that a node can run without (rule 8.10). No other bundle may depend on them. What needs one is declared in
 * {@link #neededBy} for the settings of nodes, in {@code Feature} for stored objects, and in {@code MissingBundles} for calls.
 */
public enum OptionalBundle {
    AUTOSCALER,
    BACKUPS,
    CONSOLE,
    CONTAINERS,
    DASHBOARD,
    DOCKER_API,
    METRICS;

    /** The engine label with the bundles that a node lacks, in the form of {@link NodeSetting#WITHOUT}. */
    public static final String LABEL = "osmia.without";

    public static Optional<OptionalBundle> neededBy(NodeSetting setting) {
        return switch (setting) {
            case LISTEN_SSH -> Optional.of(CONSOLE);
            case LISTEN_DASHBOARD, DASHBOARD_NAMES -> Optional.of(DASHBOARD);
            case LISTEN_DOCKER, DOCKER_NAMES -> Optional.of(DOCKER_API);
            case LISTEN_METRICS -> Optional.of(METRICS);
            default -> Optional.empty();
        };
    }

    /** The names of some bundles, with commas between them. */
    public static String list(Predicate<OptionalBundle> wanted) {
        return Stream.of(values()).filter(wanted).map(OptionalBundle::toString).collect(Collectors.joining(","));
    }

    public boolean isIn(String list) {
        return !list.isEmpty() && Syntax.list(list).contains(toString());
    }

    /** False for a node that has not described itself yet. */
    public boolean isMissingOn(Node node) {
        return isIn(node.getDescription().getEngine().getLabelsOrDefault(LABEL, ""));
    }

    /** Whether a task needs it on its own node. Stored objects need the other bundles on the managers. */
    public boolean servesTasks() {
        return this == DOCKER_API;
    }

    public String symbolicName() {
        return "io.osmia." + toString().replace('-', '.');
    }

    /** The start of a message to users. */
    public String requirement(String subject, String nodes) {
        return subject + " needs the bundle " + this + ", which is missing on " + nodes;
    }

    public String refusal(String subject, String nodes) {
        return requirement(subject, nodes) + "; remove it from --without there, or add osmia-" + this + ".jar";
    }

    /** The name in flags and messages. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
