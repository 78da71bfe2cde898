package io.osmia.agent.internal.pressure;

import io.osmia.wire.swarmkit.Task;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The memory that is left for the tasks: that of the machine, or of a control group with a lower limit that holds the node.
 *
 * @param root the folder with {@code proc} and {@code sys}
 * @param limited that group; empty if there is none
 */
record MemorySupply(Path root, Optional<ControlGroup> limited) {

    /** A major page fault counts as this many microseconds of waiting, where the kernel does not measure them. */
    private static final long FAULT_MICROS = 1_000;

    static MemorySupply of(Path root) {
        long total = kibibytes(root, "MemTotal") << 10;
        List<ControlGroup> groups = ControlGroup.of(root.resolve("proc"), "self");
        return new MemorySupply(root, groups.stream().filter(group -> group.limit() < total)
                .min(Comparator.comparingLong(ControlGroup::limit)));
    }

    /** The bytes that programs can get without swapping. */
    long available() {
        return Math.min(kibibytes(root, "MemAvailable") << 10, inGroup());
    }

    private long inGroup() {
        return limited.map(group -> group.limit() - group.held().orElse(0)).orElse(Long.MAX_VALUE);
    }

    long freeSwap() {
        return kibibytes(root, "SwapFree") << 10;
    }

    /** The total time in which some process has waited for memory, in microseconds. */
    long stalled() {
        long measured = KernelCounters.read(root).memoryWait();
        return measured > 0 ? measured : number(root.resolve("proc/vmstat"), "pgmajfault ") * FAULT_MICROS;
    }

    /** Whether the end of the task would help. The limit may be that of the node's own unit, which does not hold the containers. */
    boolean isUsedBy(Task task) {
        return limited.filter(_ -> inGroup() < kibibytes(root, "MemAvailable") << 10)
                .map(ControlGroup.of(root.resolve("proc"),
                        Integer.toString(task.getStatus().getContainer().getPid()))::contains)
                .orElse(true);
    }

    private static long kibibytes(Path root, String field) {
        return number(root.resolve("proc/meminfo"), field + ": +");
    }

    private static long number(Path file, String label) {
        return KernelCounters.text(file).stream()
                .flatMap(text -> Pattern.compile(label + "(\\d+)").matcher(text).results())
                .mapToLong(found -> Long.parseLong(found.group(1))).findFirst().orElse(0);
    }
}
