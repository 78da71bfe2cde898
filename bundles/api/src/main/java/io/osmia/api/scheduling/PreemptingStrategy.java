package io.osmia.api.scheduling;

import java.util.Comparator;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * A strategy that chooses which tasks give way when a task fits on no node (rule 4.7.3). The scheduler finds one set of victims on each
 * possible node, and offers those sets whose highest priority is the lowest. Each of them makes enough room and may be stopped. In a
 * combination, the first strategy with this interface chooses.
 *
 * @since 1.6
 */
@ConsumerType
public interface PreemptingStrategy extends SchedulingStrategy {

    /**
     * Prepares the choice for one group.
     *
     * @param group the tasks that need room
     * @return a consistent order, the set to stop first. Of equal sets the scheduler takes the one with the fewest tasks, then with
     *     the fewest that run, and then follows {@link #order}
     */
    Comparator<VictimSet> victimOrder(TaskGroup group);

    /**
     * Orders the tasks of one priority on a node, from which the scheduler makes that node's set. A task is only stopped if those that come
     * before it do not make enough room.
     *
     * @param group the tasks that need room
     * @return a consistent order, the task to stop first. By default all are equal, and the scheduler stops as few as it can
     * @since 1.7
     */
    default Comparator<VictimSet.Victim> singleVictimOrder(TaskGroup group) {
        return (_, _) -> 0;
    }
}
