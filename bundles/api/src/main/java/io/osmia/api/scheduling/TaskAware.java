package io.osmia.api.scheduling;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * Marks a {@link SchedulingStrategy} that reads {@link Candidate#tasks}. They include the tasks that it has just placed. The
 * scheduler compares all nodes, also for a {@link RankingStrategy}.
 */
@ConsumerType
public interface TaskAware {}
