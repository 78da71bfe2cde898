package io.osmia.settings;

import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;

/** The labels of a periodic job (rule 3.3.7). */
public final class ScheduleLabels {

    /** Five fields as in a crontab, a name such as {@code @daily}, or {@code @every DURATION}. */
    public static final String SCHEDULE = "osmia.schedule";

    public static final String ZONE = SCHEDULE + ".zone";
    public static final String OVERLAP = SCHEDULE + ".overlap";
    public static final String MISSED = SCHEDULE + ".missed";
    public static final String TIMEOUT = SCHEDULE + ".timeout";
    public static final String SUSPENDED = SCHEDULE + ".suspended";

    /** The labels that need {@link #SCHEDULE}. */
    public static final List<String> SETTINGS = List.of(ZONE, OVERLAP, MISSED, TIMEOUT, SUSPENDED);

    private ScheduleLabels() {}

    /** Whether the service is a job with a schedule. */
    public static boolean isPeriodic(ServiceSpec spec) {
        return (spec.hasReplicatedJob() || spec.hasGlobalJob()) && spec.getAnnotations().containsLabels(SCHEDULE);
    }
}
