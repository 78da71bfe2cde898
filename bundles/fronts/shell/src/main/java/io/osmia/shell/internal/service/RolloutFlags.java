package io.osmia.shell.internal.service;

import io.osmia.settings.RolloutLabels;
import io.osmia.shell.internal.command.Heading;
import io.osmia.wire.swarmkit.Annotations;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags that set {@link RolloutLabels}, which the manager checks. */
@Heading("Start order, drains and lost nodes")
final class RolloutFlags {

    @Option(names = "--depends-on", paramLabel = "SERVICE", description = "New tasks wait until this service runs, or this job has completed. May be repeated; replaces the former list. An empty SERVICE: none.")
    private @Nullable List<String> dependencies;

    @Option(names = "--min-running", paramLabel = "N|PERCENT", description = "A drain starts replacements first, and keeps this many tasks running. An empty value removes the minimum.")
    private @Nullable String minimum;

    @Option(names = "--on-node-lost", paramLabel = "POLICY", description = "For the tasks of a node that is DOWN: replace (default), keep, or replace-after=TIME.")
    private @Nullable String nodeLoss;

    void mergeInto(Annotations.Builder annotations) {
        if (dependencies != null) {
            ScheduleFlags.set(annotations, RolloutLabels.DEPENDS_ON, String.join(",", dependencies));
        }
        ScheduleFlags.set(annotations, RolloutLabels.MIN_RUNNING, minimum);
        ScheduleFlags.set(annotations, RolloutLabels.ON_NODE_LOST, nodeLoss);
    }
}
