package io.osmia.api.scheduling;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * Marks a {@link SchedulingStrategy} that reads {@link Candidate#load} (rule 4.4.12). The nodes are only measured for such a
 * strategy, which can delay a placement by a second. The scheduler compares all nodes, also for a {@link RankingStrategy}.
 */
@ConsumerType
public interface LoadAware {}
