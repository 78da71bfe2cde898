package io.osmia.agent.internal.pressure;

import io.osmia.agent.internal.usage.UsageMeter.Sample;
import java.util.Map;

/**
 * What all tasks of a node have used together in one period.
 *
 * @param cpus the average number of busy CPUs
 */
record TaskLoad(double cpus, long memoryBytes, double diskBytesPerSecond) {

    /** The size of a machine. */
    record Capacity(int cpus, long memoryBytes) {}

    private static final double SHARE_OF_MACHINE = 0.1;
    private static final double ACTIVE_CPUS = 0.05;
    private static final double ACTIVE_DISK_BYTES = 100_000;

    /** This is no share of the machine, because a task is also killed at its own limit. */
    private static final long KILLED_BYTES = 32L << 20;

    static TaskLoad between(Map<String, Sample> from, Map<String, Sample> to, double seconds) {
        return new TaskLoad(sum(Shortage.CPU, from, to) / 1e9 / seconds, sum(Shortage.MEMORY, from, to),
                sum(Shortage.IO, from, to) / seconds);
    }

    private static long sum(Shortage kind, Map<String, Sample> from, Map<String, Sample> to) {
        return to.entrySet().stream()
                .mapToLong(task -> kind.share(from.getOrDefault(task.getKey(), task.getValue()), task.getValue()))
                .sum();
    }

    /** Whether the tasks use enough to be a cause of the pressure. A small task that thrashes at its memory limit is active. */
    boolean contributesTo(Shortage kind, Capacity machine) {
        boolean active = cpus >= ACTIVE_CPUS || diskBytesPerSecond >= ACTIVE_DISK_BYTES;
        return switch (kind) {
            case CPU -> cpus >= machine.cpus() * SHARE_OF_MACHINE;
            case IO -> active;
            case MEMORY -> active || memoryBytes >= machine.memoryBytes() * SHARE_OF_MACHINE;
            case OOM_KILLS -> active || memoryBytes >= KILLED_BYTES;
        };
    }
}
