package io.osmia.settings;

import io.osmia.wire.swarmkit.ClusterSpec;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** The limits that a label of the cluster changes. */
public enum ClusterLimit {

    /** By default, all routes fit with their certificates into one secret for the proxy. */
    ROUTES("osmia.limit.routes", 1_000, 1_000_000),

    /** The percentage that a team may take of what the others leave; 100 turns the check off. */
    TEAM_SHARE("osmia.limit.team-share", 75, 100);

    private final String label;
    private final int usual;
    private final int largest;

    ClusterLimit(String label, int usual, int largest) {
        this.label = label;
        this.usual = usual;
        this.largest = largest;
    }

    /** An invalid value, stored before the label had a meaning, counts as the default. */
    public int of(ClusterSpec cluster) {
        return parse(cluster).orElse(usual);
    }

    /** The command that changes the limit, for refusals. */
    public String command() {
        return "'osmia cluster update --label-add " + label + "=N'";
    }

    public static Optional<String> problem(ClusterSpec cluster) {
        return Stream.of(values()).filter(limit -> limit.parse(cluster).isEmpty()).findFirst()
                .map(limit -> "label " + limit.label + " must be a whole number from 1 to " + limit.largest);
    }

    private OptionalInt parse(ClusterSpec cluster) {
        String text = cluster.getAnnotations().getLabelsOrDefault(label, Integer.toString(usual));
        int value = text.matches("\\d{1,9}") ? Integer.parseInt(text) : 0;
        return value >= 1 && value <= largest ? OptionalInt.of(value) : OptionalInt.empty();
    }
}
