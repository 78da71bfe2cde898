package io.osmia.scheduler.internal.filter;

import io.osmia.model.ExecutorNeed;
import io.osmia.model.SecretVariables;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Optional;

/** Only an isolated process can get secrets and configs as files. */
record ProcessFilesFilter() implements Filter {

    private static final String MODE = "osmia.process.mode";

    static Optional<Filter> of(Task task, ExecutorNeed need) {
        return need.hostProcess() && needsFiles(task.getSpec().getContainer()) ? Optional.of(new ProcessFilesFilter())
                : Optional.empty();
    }

    private static boolean needsFiles(ContainerSpec container) {
        return container.getConfigsCount() > 0 || (container.getSecretsCount() > 0
                && container.getSecretsCount() > SecretVariables.names(container.getEnvList()).size());
    }

    @Override
    public String name() {
        return "process-files";
    }

    @Override
    public boolean passes(NodeState node) {
        return !node.node().getDescription().getEngine().getLabelsOrDefault(MODE, "").equals("plain");
    }

    @Override
    public String explain(List<NodeState> failing) {
        return Filter.on("plain processes get no secrets or configs as files", failing)
                + ": use variables (--env-secret, or 'VARIABLE: {secret: NAME}' in a stack), or run a node as root"
                + " with 'mode = isolated' in conf/io.osmia.executor.process.cfg";
    }

    @Override
    public Scope scope() {
        return Scope.NODE;
    }
}
