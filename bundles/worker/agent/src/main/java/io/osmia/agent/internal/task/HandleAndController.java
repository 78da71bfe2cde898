package io.osmia.agent.internal.task;

import com.google.common.collect.Sets;
import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.agent.internal.probes.CommandProber;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.SimpleExecutor;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskHandle;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Task;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Handle and controller of a task, as made by its executor. */
record HandleAndController(TaskHandle handle, TaskController controller) {

    /** The name of the process executor in messages: users know that executor by its image name. */
    private static final String PROCESS = "process";
    private static final String PROCESS_IMAGE = "osmia/host";

    /**
     * Asks the executor for handle and controller.
     *
     * @param known the handle, when the task has one already
     * @param check whether to reject a task with fields that the executor does not support; false for a task that was
     *     started already
     * @param starts whether the workload may still be started
     * @throws ExecutorException when the executor cannot run the task
     */
    static HandleAndController of(
            RunnerContext context, Task task, ExecutorRegistry.Offer offer, @Nullable TaskHandle known, boolean check,
            boolean starts)
            throws ExecutorException {
        ContainerSpec container = context.container(task, starts);
        if (!offer.description().honours().contains("secrets")) {
            container = VariableSecrets.withoutFiles(TaskMapping.container(task), container);
        }
        if (check) {
            Optional<String> field = UnhonouredFields.first(task, container, honoured(offer))
                    .or(() -> SecretRenewals.unsupported(task, offer))
                    .or(() -> CommandProber.unsupported(task, offer));
            if (field.isPresent()) {
                throw new ExecutorException(name(offer) + " does not support " + field.get(), false);
            }
            Optional<String> objection = MountPaths.objection(container)
                    .or(() -> HostAccessMapping.refusal(task, offer.description().honours()));
            if (objection.isPresent()) {
                throw ExecutorException.permanent(objection.get());
            }
        }
        ExecutorTask mapped = context.map(task, container);
        TaskHandle handle = known == null ? offer.executor().handle(mapped, TaskMapping.digest(task)) : known;
        return new HandleAndController(handle, offer.executor().controller(mapped, handle));
    }

    /** A simple executor gets the grace period as an argument of its stop. */
    private static Set<String> honoured(ExecutorRegistry.Offer offer) {
        Set<String> declared = offer.description().honours();
        return offer.executor() instanceof SimpleExecutor ? Sets.union(declared, Set.of("stop_grace_period"))
                : declared;
    }

    private static String name(ExecutorRegistry.Offer offer) {
        String kind = offer.description().kind();
        return kind.equals(PROCESS) ? PROCESS_IMAGE : kind;
    }
}
