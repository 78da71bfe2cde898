package io.osmia.settings;

import io.osmia.model.GoDuration;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/**
 * The value of {@link ServiceSettings#ON_NODE_LOST} (rule 3.13).
 *
 * @param patience how long a node may be DOWN before the tasks of the service there are replaced
 */
public record NodeLossPolicy(Duration patience) {

    public static final NodeLossPolicy REPLACE = new NodeLossPolicy(Duration.ZERO);
    public static final NodeLossPolicy KEEP = new NodeLossPolicy(ChronoUnit.FOREVER.getDuration());

    private static final String AFTER = "replace-after=";

    /** The policy of a service. An invalid label, stored before it had a meaning, counts as absent. */
    public static NodeLossPolicy of(ServiceSpec spec) {
        return ServiceSettings.ON_NODE_LOST.of(spec);
    }

    static NodeLossPolicy parse(String text) {
        return switch (text) {
            case "replace" -> REPLACE;
            case "keep" -> KEEP;
            case String _ when text.startsWith(AFTER) ->
                new NodeLossPolicy(Times.of(GoDuration.parse(text.substring(AFTER.length()))));
            default ->
                throw new IllegalArgumentException("give replace, keep, or replace-after=TIME with a time such as 10m");
        };
    }

    public boolean replacesAtOnce() {
        return patience.isZero();
    }
}
