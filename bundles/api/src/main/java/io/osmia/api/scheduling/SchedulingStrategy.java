package io.osmia.api.scheduling;

import java.util.Comparator;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Decides which of several suitable nodes is preferred. The strategy of a service is named by its label {@code
 * osmia.strategy}, else by the same label of the cluster, else it is {@code spread}.
 *
 * <p>The strategy is called from one thread at a time, with a time limit. If it repeatedly throws, exceeds the limit or
 * gives inconsistent results for a service, the tasks of that service wait with the reason. If a call does not return, or it is too
 * slow for three services in a row, it is not used until its plugin is replaced. A strategy
 * must not keep references to the records that it gets.
 *
 * <p>To place a group, the scheduler compares all nodes. A {@link RankingStrategy} saves it most of that. A strategy
 * may also implement {@link LoadAware}, {@link TaskAware}, {@link SpecValidator}, {@link ScoringStrategy},
 * {@link PreemptingStrategy}, {@link GangStrategy} and {@link RetryAware}.
 */
@ConsumerType
public interface SchedulingStrategy {

    /** The name that services use: lower-case letters, digits and dashes, at most 63 characters. */
    String name();

    /**
     * Prepares the placement of one group.
     *
     * @param group the tasks to place
     * @return an order of candidates, the preferred one first. It has to be consistent, and may treat two candidates as
     *     equal; the scheduler then takes the smaller node id
     */
    Comparator<Candidate> order(TaskGroup group);
}
