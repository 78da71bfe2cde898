package io.osmia.itests.bench;

import io.osmia.itests.harness.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Prints results, with information about the machine. */
final class Figures {

    private static final double CLOCK_TICKS = 100;

    private Figures() {}

    static void machine() throws IOException {
        System.out.println("machine: " + Runtime.getRuntime().availableProcessors() + " processors, load "
                + Files.readString(Path.of("/proc/loadavg")).strip());
    }

    static void print(String what, List<Double> values, String unit) {
        List<Double> sorted = values.stream().sorted().toList();
        System.out.printf(
                Locale.ROOT,
                "%-52s median %9.2f %s   (min %.2f, p99 %.2f, max %.2f, n %d)%n",
                what,
                sorted.get(sorted.size() / 2),
                unit,
                sorted.getFirst(),
                sorted.get((int) (sorted.size() * 0.99)),
                sorted.getLast(),
                sorted.size());
    }

    static void print(String what, double value, String unit) {
        System.out.printf(Locale.ROOT, "%-52s        %9.2f %s%n", what, value, unit);
    }

    /** Work whose cost is measured. */
    interface Work {
        void run() throws Exception;
    }

    /** Does the work, and prints the elapsed time and the node's processor time for each of its pieces. */
    static void cost(String what, Node node, int pieces, Work work) throws Exception {
        double before = processorSeconds(node);
        long begin = System.nanoTime();
        work.run();
        print(what, millisSince(begin) / pieces, "ms");
        print(what + ", processor", 1e3 * (processorSeconds(node) - before) / pieces, "ms");
    }

    static double millisSince(long begin) {
        return (System.nanoTime() - begin) / 1e6;
    }

    static double residentMegabytes(Process process) throws IOException {
        return residentMegabytes(process.toHandle());
    }

    static double residentMegabytes(ProcessHandle process) throws IOException {
        return megabytes(process, "VmRSS:");
    }

    static double peakMegabytes(Process process) throws IOException {
        return megabytes(process.toHandle(), "VmHWM:");
    }

    /** Resident memory without mapped files, such as the class cache. */
    static double privateMegabytes(ProcessHandle process) throws IOException {
        return megabytes(process, "RssAnon:");
    }

    /** Shared pages count in part, so the sum for many processes is right. */
    static double proportionalMegabytes(ProcessHandle process) throws IOException {
        return megabytes(process, "smaps_rollup", "Pss:");
    }

    private static double megabytes(ProcessHandle process, String field) throws IOException {
        return megabytes(process, "status", field);
    }

    private static double megabytes(ProcessHandle process, String file, String field) throws IOException {
        for (String line : Files.readAllLines(Path.of("/proc", process.pid() + "", file))) {
            if (line.startsWith(field)) {
                return Double.parseDouble(line.replaceAll("[^0-9]", "")) / 1024;
            }
        }
        throw new IllegalStateException("no " + field);
    }

    static double processorSeconds(Node node) throws IOException {
        return processorSeconds(node.process().toHandle());
    }

    /** Processor time of the process, in seconds. */
    static double processorSeconds(ProcessHandle process) throws IOException {
        return seconds(process, 11);
    }

    /** Processor time of this process's children that have ended, in seconds. */
    static double childrenSeconds() throws IOException {
        return childrenSeconds(ProcessHandle.current());
    }

    static double childrenSeconds(ProcessHandle process) throws IOException {
        return seconds(process, 13);
    }

    /** The sum of a user time in /proc/PID/stat and the system time after it; fields count from the state. */
    private static double seconds(ProcessHandle process, int field) throws IOException {
        String stat = Files.readString(Path.of("/proc", process.pid() + "", "stat"));
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return (Long.parseLong(fields[field]) + Long.parseLong(fields[field + 1])) / CLOCK_TICKS;
    }
}
