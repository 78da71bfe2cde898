package io.osmia.executor.process.internal;

import io.osmia.executor.shared.ProcessGroups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The OOM score and the CPU weight that protect the node from its tasks, and that a child process would inherit. */
final class NodeProtection {

    private static final Path OOM_SCORE = Path.of("/proc/self/oom_score_adj");

    /** The CPU hierarchy of cgroup version 1. */
    private static final Path CPU = Path.of("/sys/fs/cgroup/cpu");

    private NodeProtection() {}

    static boolean hasLowOomScore() {
        return read(OOM_SCORE).startsWith("-");
    }

    /**
     * The files into which a new process writes 0, to give up the protection and then enter these groups. In version 1 a task
     * without a CPU limit has no CPU group of its own, and would stay in the node's.
     */
    static List<Path> resetsBefore(List<Path> procs) {
        List<Path> files = new ArrayList<>();
        if (hasLowOomScore()) {
            files.add(OOM_SCORE);
        }
        Path own = ownGroup(CPU, "cpu");
        Path common = CPU.resolve("osmia/cgroup.procs");
        if (!own.equals(CPU) && excludesTasks(own) && Files.isWritable(common)) {
            files.add(common);
        }
        files.addAll(procs);
        return files;
    }

    /** Whether a group of the node has a raised weight. If the operator has also given it a limit, tasks stay within that. */
    static boolean excludesTasks(Path group) {
        boolean weighted = number(group.resolve("cpu.weight")) > 100 || number(group.resolve("cpu.shares")) > 1024;
        return weighted
                && Stream.of("cpu.max", "cpu.cfs_quota_us", "cpuset.cpus", "memory.max", "memory.high", "io.max")
                        .allMatch(limit -> number(group.resolve(limit)) < 0);
    }

    /** Gives the node's subgroup the weight and the protected memory of its unit, against tasks that are below the unit too. */
    static void keepWithin(Path unit, Path machine) {
        Path node = ownGroup(machine, ProcessGroups.UNIFIED);
        if (unit.equals(node.getParent())) {
            try {
                for (String setting : List.of("memory.min", "cpu.weight")) {
                    Files.writeString(node.resolve(setting), read(unit.resolve(setting)), StandardOpenOption.WRITE);
                }
            } catch (IOException e) {
                // The unit passes no controllers on, so its tasks have no groups that could compete.
            }
        }
    }

    private static Path ownGroup(Path hierarchy, String controller) {
        return hierarchy.resolve(ProcessGroups.of("self").path(controller).orElse("/").substring(1));
    }

    /** The number with which the file begins; otherwise -1. */
    private static long number(Path file) {
        String digits = read(file).split("\\D", 2)[0];
        return digits.isEmpty() ? -1 : Long.parseLong(digits);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return ""; // the file belongs to the other version, or to a controller that is off
        }
    }
}
