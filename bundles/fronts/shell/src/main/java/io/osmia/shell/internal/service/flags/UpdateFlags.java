package io.osmia.shell.internal.service.flags;

import io.osmia.settings.AutomaticOrder;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.StagingLabels;
import io.osmia.shell.internal.command.Heading;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for rolling updates. */
@Heading(ServiceSettings.UPDATES)
final class UpdateFlags {

    @Option(names = "--update-parallelism", paramLabel = "N", description = "Number of tasks that are replaced at once. 0: all. Default: 1.")
    private @Nullable String parallelism;

    @Option(names = "--update-delay", paramLabel = "TIME", description = "Delay before the next tasks are replaced. Default: 0s.")
    private @Nullable String delay;

    @Option(names = {"--update-on-failure",
        "--update-failure-action"}, paramLabel = "pause|continue|rollback", description = "What to do when new tasks fail. Default: pause.")
    private @Nullable String onFailure;

    @Option(names = "--update-order", paramLabel = "ORDER", description = "stop-first (default): the old task stops first. start-first: the new task starts first. auto (default with a route): start-first for a service without data, if there is room. blue-green: all new tasks start without traffic, and 'service promote' switches the traffic.")
    private @Nullable String order;

    @Option(names = "--update-monitor", paramLabel = "TIME", description = "How long a new task is monitored for failure. Default: 5s.")
    private @Nullable String monitor;

    @Option(names = "--update-max-failure-ratio", paramLabel = "RATIO", description = "Fraction of the tasks that may fail, from 0 to 1. Default: 0.")
    private @Nullable String maxFailureRatio;

    boolean isGiven() {
        return values().isGiven();
    }

    /** Whether the order is one that only the label can state. */
    private boolean isLabel() {
        return StagingLabels.BLUE_GREEN.equals(order) || AutomaticOrder.AUTO.equals(order);
    }

    private UpdateConfigValues values() {
        return new UpdateConfigValues("--update", Set.of("pause", "continue", "rollback"), parallelism, delay,
                onFailure, isLabel() ? null : order, monitor, maxFailureRatio);
    }

    void mergeInto(ServiceSpec.Builder spec) {
        if (order != null) {
            ServiceSettings.ORDER.set(spec, isLabel() ? order : "");
            if (!order.equals(StagingLabels.BLUE_GREEN)) {
                ServiceSettings.KEEP_OLD.set(spec, "");
            }
        }
        UpdateConfigValues values = values();
        if (values.isGiven()) {
            boolean given = spec.hasUpdate();
            values.mergeInto(spec.getUpdateBuilder(), given);
        }
    }

    /** Call it when the spec has its routes and mounts. */
    void keepOrder(ServiceSpec.Builder spec, boolean hadUpdateConfig) {
        if (order == null && !hadUpdateConfig && spec.hasUpdate()) {
            AutomaticOrder.keep(spec);
        }
    }
}
