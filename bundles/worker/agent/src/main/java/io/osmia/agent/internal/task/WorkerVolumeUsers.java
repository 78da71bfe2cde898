package io.osmia.agent.internal.task;

import io.osmia.agent.internal.volumes.VolumeUsers;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The tasks and secrets of this node, as its volumes see them.
 *
 * @param ended whether the task with this id has no workload any more
 * @param running the tasks with this volume whose workloads may be running
 */
record WorkerVolumeUsers(PayloadCache payloads, Predicate<String> ended, Function<String, List<String>> running)
        implements VolumeUsers {

    @Override
    public Optional<String> secret(String id) {
        return payloads.secret(id);
    }

    @Override
    public boolean hasEnded(String taskId) {
        return ended.test(taskId);
    }

    @Override
    public List<String> runningWith(String volumeId) {
        return running.apply(volumeId);
    }
}
