package io.osmia.shell.internal.service.flags;

import io.osmia.shell.internal.command.Heading;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for rollbacks. */
@Heading("Rollbacks")
final class RollbackFlags {

    @Option(names = "--rollback-parallelism", paramLabel = "N", description = "Number of tasks that are replaced at once. 0: all. Default: 1.")
    private @Nullable String parallelism;

    @Option(names = "--rollback-delay", paramLabel = "TIME", description = "Delay before the next tasks are replaced. Default: 0s.")
    private @Nullable String delay;

    @Option(names = {"--rollback-on-failure",
        "--rollback-failure-action"}, paramLabel = "pause|continue", description = "What to do when tasks fail during a rollback. Default: pause.")
    private @Nullable String onFailure;

    @Option(names = "--rollback-order", paramLabel = "stop-first|start-first", description = "Whether the old task stops first, or the new task starts first. Default: stop-first.")
    private @Nullable String order;

    @Option(names = "--rollback-monitor", paramLabel = "TIME", description = "How long a task is monitored for failure. Default: 5s.")
    private @Nullable String monitor;

    @Option(names = "--rollback-max-failure-ratio", paramLabel = "RATIO", description = "Fraction of the tasks that may fail, from 0 to 1. Default: 0.")
    private @Nullable String maxFailureRatio;

    boolean isGiven() {
        return values().isGiven();
    }

    private UpdateConfigValues values() {
        return new UpdateConfigValues("--rollback", Set.of("pause", "continue"), parallelism, delay, onFailure,
                order, monitor, maxFailureRatio);
    }

    void mergeInto(ServiceSpec.Builder spec) {
        UpdateConfigValues values = values();
        if (values.isGiven()) {
            boolean given = spec.hasRollback();
            values.mergeInto(spec.getRollbackBuilder(), given);
        }
    }
}
