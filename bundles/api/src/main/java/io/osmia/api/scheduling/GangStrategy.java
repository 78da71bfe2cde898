package io.osmia.api.scheduling;

import io.osmia.api.NodeFacts;
import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * A strategy that places the waiting tasks of a service together, or none of them. The scheduler waits until all of them exist, finds
 * nodes by {@link #order}, and asks {@link #accepts}. Tasks that are not accepted take no room, and displace no other task.
 *
 * <p>The new task of a rolling update is placed alone, and so is a global task.
 */
@ConsumerType
public interface GangStrategy extends SchedulingStrategy {

    /**
     * Whether the tasks get these nodes. The answer must only depend on the arguments.
     *
     * @param group all waiting tasks of the service
     * @param nodes one element for each task that fits, so a node can occur several times; never empty
     * @return by default, whether all tasks fit
     */
    default boolean accepts(TaskGroup group, List<NodeFacts> nodes) {
        return nodes.size() == group.size();
    }
}
