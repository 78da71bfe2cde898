package io.osmia.shell.internal.service;

import io.osmia.settings.Autoscale;
import io.osmia.shell.internal.command.Heading;
import io.osmia.wire.swarmkit.Annotations;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags of autoscaling. They set labels, which the manager checks (rule 3.11.1). */
@Heading("Autoscaling")
final class AutoscaleFlags {

    @Option(names = "--autoscale", paramLabel = "SETTINGS", description = "Set the replicas by load, such as min=2,max=20,cpu=70%%. Other keys: memory=80%%, metric=NAME with target=N, tolerance=10%%, the waits up=0s and down=5m, period=15s. Empty SETTINGS turn it off.")
    private @Nullable String settings;

    @Option(names = "--autoscale-query", paramLabel = "QUERY", description = "Text for the source of the metric; for metric=prometheus, a query for the load of the whole service.")
    private @Nullable String query;

    void mergeInto(Annotations.Builder annotations) {
        if (settings != null && settings.isEmpty()) {
            annotations.removeLabels(Autoscale.QUERY);
        }
        ScheduleFlags.set(annotations, Autoscale.LABEL, settings);
        ScheduleFlags.set(annotations, Autoscale.QUERY, query);
    }
}
