package io.osmia.agent;

import io.osmia.api.executor.Executor;
import io.osmia.api.executor.ExecutorDescription;
import io.osmia.api.executor.ExecutorException;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.util.List;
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

    /** The executor of this kind, also if it does not run the node's containers. May block. */
    default Optional<Choice> executor(String kind) {
        return Optional.empty();
    }

    /** Brings the marks of the node's volumes and folders up to date with the leader's records. */
    default void mark(List<LocalData> records) throws IOException {}

    /** Replaces the listener for the starts of tasks. It must not block. */
    default void afterEachStart(Runnable listener) {}
}
