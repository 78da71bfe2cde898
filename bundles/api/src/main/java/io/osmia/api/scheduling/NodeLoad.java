package io.osmia.api.scheduling;

/**
 * One measurement of a whole machine, including programs that are no tasks. It does not change while a group is placed. A strategy
 * has to estimate the load of the tasks that the measurement does not show, whose number is {@link Candidate#activeTasks} minus
 * {@code measuredTasks}; otherwise the idlest node gets all tasks. That number is negative if tasks have left.
 *
 * @param cpu the busy share of all CPUs, from 0 to 1
 * @param memory the used share of the memory, without caches that the kernel can reclaim, from 0 to 1
 * @param measuredTasks the active tasks that had run for at least 30 s at the measurement
 */
public record NodeLoad(double cpu, double memory, int measuredTasks) {}
