package io.osmia.shell.internal.service;

import io.osmia.shell.internal.command.Heading;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for rolling updates. */
@Heading("Updates")
final class UpdateFlags {

    @Option(names = "--update-parallelism", paramLabel = "N", description = "Tasks that are replaced at once. 0: all. Default: 1.")
    private @Nullable String parallelism;

    @Option(names = "--update-delay", paramLabel = "TIME", description = "Delay before the next tasks are replaced. Default: 0s.")
    private @Nullable String delay;

    @Option(names = {"--update-on-failure",
        "--update-failure-action"}, paramLabel = "pause|continue|rollback", description = "What to do when new tasks fail. Default: pause.")
    private @Nullable String onFailure;

    @Option(names = "--update-order", paramLabel = "stop-first|start-first", description = "Whether the old task stops first, or the new task starts first. Default: stop-first.")
    private @Nullable String order;

    @Option(names = "--update-monitor", paramLabel = "TIME", description = "How long a new task is watched for failing. Default: 5s.")
    private @Nullable String monitor;

    @Option(names = "--update-max-failure-ratio", paramLabel = "RATIO", description = "Share of the tasks that may fail, from 0 to 1. Default: 0.")
    private @Nullable String maxFailureRatio;

    boolean isGiven() {
        return values().isGiven();
    }

    private UpdateConfigValues values() {
        return new UpdateConfigValues("--update", Set.of("pause", "continue", "rollback"), parallelism, delay,
                onFailure, order, monitor, maxFailureRatio);
    }

    void mergeInto(ServiceSpec.Builder spec) {
        UpdateConfigValues values = values();
        if (values.isGiven()) {
            boolean given = spec.hasUpdate();
            values.mergeInto(spec.getUpdateBuilder(), given);
        }
    }
}
