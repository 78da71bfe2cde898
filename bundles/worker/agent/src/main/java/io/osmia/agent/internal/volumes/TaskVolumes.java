package io.osmia.agent.internal.volumes;

import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.wire.swarmkit.AssignmentChange;
import io.osmia.wire.swarmkit.NodeCSIInfo;
import io.osmia.wire.swarmkit.Task;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/** The cluster volumes of tasks. The default methods serve a node without volumes. Thread-safe. */
public interface TaskVolumes {

    TaskVolumes NONE = new TaskVolumes() {};

    /** Sets the source of tasks and secrets. Call it before the first assignment. */
    default void within(VolumeUsers agent) {}

    /** From now on the listener gets the ids of volumes that have left this node. It must not block. */
    default void report(Consumer<String> listener) {}

    /**
     * Applies the volume assignments among the changes.
     *
     * @param complete whether the node has no other volumes
     */
    default void assign(Collection<AssignmentChange> changes, boolean complete) {}

    /** The task as executors see it: a cluster volume is a folder of this node. */
    default ExecutorTask with(Task task, ExecutorTask mapped) throws ExecutorException {
        return mapped;
    }

    /**
     * Publishes the volumes of the task, and keeps them published until {@link #release}. Each call checks that they
     * are mounted.
     *
     * @throws ExecutorException temporary
     */
    default void prepare(Task task) throws ExecutorException, InterruptedException {}

    /** Releases the volumes of a task that has ended. */
    default void release(String taskId) {}

    /** How storage drivers see this node, for its description. */
    default List<NodeCSIInfo> describe() {
        return List.of();
    }

    /** Unpublishes all volumes, with a time limit, when the node leaves the cluster and has no tasks any more. */
    default void leave() {}
}
