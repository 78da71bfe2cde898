package io.osmia.agent;

import io.osmia.api.executor.Executor;
import io.osmia.api.executor.ExecutorDescription;
import io.osmia.api.executor.ExecutorException;
import io.osmia.wire.swarmkit.Task;
import java.util.Optional;

/** The executor that runs the containers of this node, and their networks. Thread-safe. */
public interface ContainerRuntime {

    record Choice(Executor executor, ExecutorDescription description) {}

    /** Empty while no executor takes containers. May block. */
    Optional<Choice> executor();

    /** Why no executor takes containers. */
    String lack();

    /** Whether an exchange of executors is in progress. */
    boolean changing();

    /** @throws ExecutorException temporary, until the networks of this node have started */
    TaskNetworks networks(Task task) throws ExecutorException;

    /** Whether the task's executor is present, and uses no container engine. */
    default boolean runsWithoutEngine(Task task) {
        return false;
    }
}
