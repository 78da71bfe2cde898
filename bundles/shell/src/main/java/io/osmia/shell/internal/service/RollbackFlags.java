package io.osmia.shell.internal.service;

import io.osmia.shell.internal.command.Heading;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for rollbacks. */
@Heading("Rollbacks")
final class RollbackFlags {

    @Option(names = "--rollback-parallelism", paramLabel = "N", description = "How many at once. 0: all. Default: 1.")
    private @Nullable String parallelism;

    @Option(names = "--rollback-delay", paramLabel = "TIME", description = "Wait between them. Default: 0s.")
    private @Nullable String delay;

    @Option(names = {"--rollback-on-failure",
        "--rollback-failure-action"}, paramLabel = "pause|continue", description = "What to do when tasks fail again. Default: pause.")
    private @Nullable String onFailure;

    @Option(names = "--rollback-order", paramLabel = "stop-first|start-first", description = "Which comes first. Default: stop-first.")
    private @Nullable String order;

    @Option(names = "--rollback-monitor", paramLabel = "TIME", description = "How long a task is watched for failing. Default: 5s.")
    private @Nullable String monitor;

    @Option(names = "--rollback-max-failure-ratio", paramLabel = "RATIO", description = "How many may fail, from 0 to 1. Default: 0.")
    private @Nullable String maxFailureRatio;

    boolean isGiven() {
        return said().isSaid();
    }

    private Replacement said() {
        return new Replacement("--rollback", Set.of("pause", "continue"), parallelism, delay, onFailure,
                order, monitor, maxFailureRatio);
    }

    void mergeInto(ServiceSpec.Builder spec) {
        Replacement said = said();
        if (said.isSaid()) {
            boolean given = spec.hasRollback();
            said.mergeInto(spec.getRollbackBuilder(), given);
        }
    }
}
