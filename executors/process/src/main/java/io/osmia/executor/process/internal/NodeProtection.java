package io.osmia.executor.process.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The OOM score and the CPU weight that protect the node from its tasks, and that a child process would inherit. */
final class NodeProtection {

    private static final Path OOM_SCORE = Path.of("/proc/self/oom_score_adj");

    private static final Pattern UNIFIED_GROUP = Pattern.compile("(?m)^0::/(.+)$");

    // Both are for cgroup version 1.
    private static final Path CPU = Path.of("/sys/fs/cgroup/cpu");
    private static final Pattern CPU_GROUP = Pattern.compile("(?m)^\\d+:(?:\\w+,)*cpu(?:,\\w+)*:/(.+)$");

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
        Matcher own = CPU_GROUP.matcher(read(Path.of("/proc/self/cgroup")));
        Path common = CPU.resolve("osmia/cgroup.procs");
        if (own.find() && excludesTasks(CPU.resolve(own.group(1))) && Files.isWritable(common)) {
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
        Matcher own = UNIFIED_GROUP.matcher(read(Path.of("/proc/self/cgroup")));
        Path node = own.find() ? machine.resolve(own.group(1)) : machine;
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
