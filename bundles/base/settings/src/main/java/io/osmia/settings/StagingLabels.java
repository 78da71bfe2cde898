package io.osmia.settings;

import io.osmia.wire.GoDuration;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.time.Duration;
import java.util.Optional;

/**
 * The labels of canary and blue-green updates (rule 3.16). An invalid value, which an earlier version may have stored,
 * counts as absent.
 */
public final class StagingLabels {

    /** The number of new tasks that start before the promotion. */
    public static final String CANARY = "osmia.update.canary";

    /** The only value is {@link #BLUE_GREEN}. */
    public static final String ORDER = "osmia.update.order";

    public static final String BLUE_GREEN = "blue-green";

    /** How long all new tasks have to run before the update promotes itself. */
    public static final String PROMOTE_AFTER = "osmia.update.promote-after";

    /** How long the old set of a blue-green update runs on after the promotion. */
    public static final String KEEP_OLD = "osmia.update.keep-old";

    /** With the value {@link #NOW}, it makes an update request a promotion. It is never stored. */
    public static final String PROMOTE = "osmia.promote";

    public static final String NOW = "now";

    /** The start of the update message while all new tasks run and the update is not promoted. */
    public static final String AWAITING = "waiting for promotion";

    private static final Duration DEFAULT_KEEP_OLD = Duration.ofMinutes(10);

    private StagingLabels() {}

    /** Whether updates of the service wait for a promotion. */
    public static boolean isStaged(ServiceSpec spec) {
        return (spec.hasReplicated() || spec.hasGlobal()) && (isBlueGreen(spec) || canaries(spec) > 0);
    }

    public static boolean isBlueGreen(ServiceSpec spec) {
        return label(spec, ORDER).equals(BLUE_GREEN);
    }

    /** 0 without the label. */
    public static int canaries(ServiceSpec spec) {
        String count = label(spec, CANARY);
        return !count.isEmpty() && count.matches("[0-9]{1,9}") ? Integer.parseInt(count) : 0;
    }

    public static Duration keepOld(ServiceSpec spec) {
        return time(spec, KEEP_OLD).orElse(DEFAULT_KEEP_OLD);
    }

    /** The value of {@link #PROMOTE_AFTER} or {@link #KEEP_OLD}. */
    public static Optional<Duration> time(ServiceSpec spec, String key) {
        try {
            return Optional.ofNullable(spec.getAnnotations().getLabelsMap().get(key))
                    .map(text -> Times.of(GoDuration.parse(text)));
        } catch (IllegalArgumentException noDuration) {
            return Optional.empty();
        }
    }

    /** Whether all new tasks run, and the update has neither paused nor been promoted. */
    public static boolean awaitsPromotion(Service service) {
        return service.getUpdateStatus().getState() == UpdateStatus.UpdateState.UPDATING
                && service.getUpdateStatus().getMessage().startsWith(AWAITING);
    }

    private static String label(ServiceSpec spec, String key) {
        return spec.getAnnotations().getLabelsOrDefault(key, "");
    }
}
