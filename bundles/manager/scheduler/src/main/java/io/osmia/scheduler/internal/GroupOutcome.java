package io.osmia.scheduler.internal;

import io.osmia.wire.swarmkit.Task;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The result of placing one group of tasks.
 *
 * @param serviceId service of its tasks
 * @param serviceName name of that service
 * @param strategy the strategies that placed them, if any got a node
 * @param decisions decisions to write
 * @param dropped tasks whose service was removed; they leave the queue
 * @param again whether a plugin failed, so that the group must be tried once more
 */
record GroupOutcome(
        String serviceId,
        String serviceName,
        Strategies.Ready strategy,
        List<Decision> decisions,
        List<Task> dropped,
        boolean again) {

    GroupOutcome {
        decisions = List.copyOf(decisions);
        dropped = List.copyOf(dropped);
    }

    /** Whether a task got a node. */
    boolean placedSome() {
        return placed() > 0;
    }

    int placed() {
        int placed = 0;
        for (Decision decision : decisions) {
            if (decision instanceof Decision.Assign) {
                placed++;
            }
        }
        return placed;
    }

    /** The outcome with these decisions in the place of earlier ones for the same tasks. */
    GroupOutcome replacing(List<Decision> later) {
        Map<String, Decision> byTask = new LinkedHashMap<>();
        Stream.concat(decisions.stream(), later.stream()).forEach(one -> byTask.put(one.task().getId(), one));
        return with(List.copyOf(byTask.values()));
    }

    GroupOutcome with(List<Decision> others) {
        return new GroupOutcome(serviceId, serviceName, strategy, others, dropped, again);
    }

    /** The outcome with these decisions before its own. */
    GroupOutcome after(List<Decision> earlier) {
        return with(Stream.concat(earlier.stream(), decisions.stream()).toList());
    }

    static GroupOutcome of(Group group, Strategies.Ready strategy, List<Decision> decisions, List<Task> dropped) {
        return new GroupOutcome(group.serviceId(), group.serviceName(), strategy, decisions, dropped, false);
    }

    /** The outcome for a group whose placement a plugin's fault has ended. */
    static GroupOutcome again(Group group) {
        return new GroupOutcome(group.serviceId(), group.serviceName(), Strategies.BUILT_IN, List.of(), List.of(),
                true);
    }
}
