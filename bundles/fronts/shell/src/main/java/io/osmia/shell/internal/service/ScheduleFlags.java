package io.osmia.shell.internal.service;

import io.osmia.settings.ScheduleLabels;
import io.osmia.shell.internal.command.Heading;
import io.osmia.wire.swarmkit.Annotations;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags of a periodic job. They set labels, which the manager checks (rule 3.3.7). */
@Heading("Periodic jobs")
final class ScheduleFlags {

    @Option(names = "--schedule", paramLabel = "WHEN", description = "Run the job by the clock: five fields as in a crontab, such as '*/5 * * * *', or @hourly, @daily, @weekly, @monthly, '@every 90s'. An empty WHEN removes the schedule.")
    private @Nullable String schedule;

    @Option(names = "--schedule-zone", paramLabel = "ZONE", description = "Time zone of the schedule, such as Europe/Berlin. Default: UTC.")
    private @Nullable String zone;

    @Option(names = "--schedule-overlap", paramLabel = "POLICY", description = "If the last run has not ended: skip the new run (default), queue it, or replace the last one.")
    private @Nullable String overlap;

    @Option(names = "--schedule-missed", paramLabel = "POLICY", description = "If the cluster had no leader at due times: run once (default), or skip them.")
    private @Nullable String missed;

    @Option(names = "--schedule-timeout", paramLabel = "TIME", description = "Stop a run after this time. Default: no limit.")
    private @Nullable String timeout;

    @Option(names = "--schedule-suspended", arity = "0..1", paramLabel = "true|false", description = "Start no runs by the clock; =false resumes.")
    private @Nullable Boolean suspended;

    boolean isGiven() {
        return schedule != null && !schedule.isEmpty();
    }

    void mergeInto(Annotations.Builder annotations) {
        if (schedule != null && schedule.isEmpty()) {
            ScheduleLabels.SETTINGS.forEach(annotations::removeLabels);
        }
        set(annotations, ScheduleLabels.SCHEDULE, schedule);
        set(annotations, ScheduleLabels.ZONE, zone);
        set(annotations, ScheduleLabels.OVERLAP, overlap);
        set(annotations, ScheduleLabels.MISSED, missed);
        set(annotations, ScheduleLabels.TIMEOUT, timeout);
        if (suspended != null) {
            set(annotations, ScheduleLabels.SUSPENDED, suspended ? "true" : "");
        }
    }

    /** Null leaves the label as it is, and an empty value removes it. */
    static void set(Annotations.Builder annotations, String label, @Nullable String value) {
        if (value != null && value.isEmpty()) {
            annotations.removeLabels(label);
        } else if (value != null) {
            annotations.putLabels(label, value);
        }
    }
}
