package io.osmia.settings;

import io.osmia.wire.GoDuration;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The value of {@link RolloutLabels#ON_NODE_LOST} (rule 3.13).
 *
 * @param patience how long a node may be DOWN before the tasks of the service there are replaced
 */
public record NodeLossPolicy(Duration patience) {

    public static final NodeLossPolicy REPLACE = new NodeLossPolicy(Duration.ZERO);
    public static final NodeLossPolicy KEEP = new NodeLossPolicy(ChronoUnit.FOREVER.getDuration());

    private static final String AFTER = "replace-after=";

    /** The policy of a service. An invalid label, which an earlier version may have stored, counts as absent. */
    public static NodeLossPolicy of(ServiceSpec spec) {
        String label = spec.getAnnotations().getLabelsOrDefault(RolloutLabels.ON_NODE_LOST, "");
        return label.isEmpty() || spec.hasReplicatedJob() || spec.hasGlobalJob() ? REPLACE
                : parse(label).orElse(REPLACE);
    }

    /** Empty if the text is invalid. */
    public static Optional<NodeLossPolicy> parse(String text) {
        return switch (text) {
            case "replace" -> Optional.of(REPLACE);
            case "keep" -> Optional.of(KEEP);
            default -> text.startsWith(AFTER) ? after(text.substring(AFTER.length())) : Optional.empty();
        };
    }

    private static Optional<NodeLossPolicy> after(String time) {
        try {
            return Optional.of(new NodeLossPolicy(Times.of(GoDuration.parse(time))));
        } catch (IllegalArgumentException noDuration) {
            return Optional.empty();
        }
    }

    public boolean replacesAtOnce() {
        return patience.isZero();
    }
}
