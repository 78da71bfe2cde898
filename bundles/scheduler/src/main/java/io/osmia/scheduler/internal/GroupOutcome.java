package io.osmia.scheduler.internal;

import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.containment.InstalledPlugin;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What became of a group.
 *
 * @param serviceId service of its tasks
 * @param serviceName name of that service
 * @param strategy the strategy that placed them; null when none did
 * @param decisions what is to be written
 * @param dropped tasks whose service is gone: not looked at again
 * @param again whether a plugin failed, so that the group must be tried once more
 */
record GroupOutcome(
        String serviceId,
        String serviceName,
        @Nullable InstalledPlugin<SchedulingStrategy> strategy,
        List<Decision> decisions,
        List<Task> dropped,
        boolean again) {

    GroupOutcome {
        decisions = List.copyOf(decisions);
        dropped = List.copyOf(dropped);
    }

    /** Whether a task got a node. */
    boolean placedSome() {
        for (Decision decision : decisions) {
            if (decision instanceof Decision.Assign) {
                return true;
            }
        }
        return false;
    }

    /** A plugin failed at the group. */
    static GroupOutcome again(Group group) {
        return new GroupOutcome(group.serviceId(), group.serviceName(), null, List.of(), List.of(), true);
    }
}
