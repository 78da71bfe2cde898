package io.osmia.shell.internal.plugin;

import io.osmia.shell.internal.command.Failure;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags for changing the plugins of several nodes. */
final class RolloutOptions {

    /** Whether the rollout goes on after a node has refused. */
    enum OnFailure {
        STOP,
        CONTINUE
    }

    @Mixin
    final NodeChoice nodes = new NodeChoice();

    @Option(names = "--parallelism", paramLabel = "N", description = "Number of nodes to change at a time, with --node or --all. Default: 1.")
    private @Nullable Integer parallelism;

    @Option(names = "--on-failure", paramLabel = "stop|continue", description = "Whether to continue with the other nodes when one refuses or is down. Default: stop; with --dry-run continue.")
    private @Nullable OnFailure onFailure;

    @Mixin
    final TrialOptions trial = new TrialOptions();

    /** Whether flags select nodes; otherwise only the connected node is changed. */
    boolean isRollout() {
        if (!nodes.isMade() && (parallelism != null || onFailure != null)) {
            throw Failure.usage("--parallelism and --on-failure need --node or --all");
        }
        return nodes.isMade();
    }

    int parallelism() {
        int nodesAtATime = parallelism == null ? 1 : parallelism;
        if (nodesAtATime < 1) {
            throw Failure.usage("--parallelism must be at least 1");
        }
        return nodesAtATime;
    }

    boolean stops() {
        return onFailure == null ? !trial.dryRun : onFailure == OnFailure.STOP;
    }
}
