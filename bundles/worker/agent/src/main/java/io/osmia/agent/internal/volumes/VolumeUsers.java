package io.osmia.agent.internal.volumes;

import java.util.List;
import java.util.Optional;

/** The tasks and secrets of the agent, as far as volumes need them. Methods do not block. */
public interface VolumeUsers {

    /** The value of a secret that a manager has sent. */
    Optional<String> secret(String id);

    /** Whether the task has no workload any more that could use its volumes. */
    boolean hasEnded(String taskId);

    /** Ids of the tasks with this volume whose workloads may be running, also from before a restart. */
    List<String> runningWith(String volumeId);
}
