package io.osmia.agent.internal.pressure;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The kernel's totals since the boot. Times are in microseconds. A counter that the kernel lacks stays 0.
 *
 * @param idle the average of all CPUs
 * @param cpuWait the time in which some process waited for a CPU; likewise for memory and I/O
 */
record KernelCounters(long uptime, long idle, long cpuWait, long memoryWait, long ioWait, long oomKills) {

    private static final Pattern WAITED = Pattern.compile("total=(\\d+)");
    private static final Pattern KILLS = Pattern.compile("oom_kill (\\d+)");

    /** @param root the folder with {@code proc} and {@code sys} */
    static KernelCounters read(Path root) {
        String[] seconds = text(root, "proc/uptime").orElse("0 0").strip().split(" ", 2);
        return new KernelCounters(micros(seconds[0]), micros(seconds[1]) / Runtime.getRuntime().availableProcessors(),
                counter(root, WAITED, "cpu.pressure", "pressure/cpu"),
                counter(root, WAITED, "memory.pressure", "pressure/memory"),
                counter(root, WAITED, "io.pressure", "pressure/io"), counter(root, KILLS, "memory.events", "vmstat"));
    }

    private static long micros(String seconds) {
        return Math.round(Double.parseDouble(seconds) * 1e6);
    }

    /** If the machine is a container, its topmost control group has its own figures, and /proc those of the host. */
    private static long counter(Path root, Pattern number, String ofGroup, String ofKernel) {
        Matcher found = number
                .matcher(text(root, "sys/fs/cgroup/" + ofGroup).or(() -> text(root, "proc/" + ofKernel)).orElse(""));
        return found.find() ? Long.parseLong(found.group(1)) : 0;
    }

    private static Optional<String> text(Path root, String name) {
        return text(root.resolve(name));
    }

    /** Empty if the kernel lacks the file, or its process has ended. */
    static Optional<String> text(Path file) {
        try {
            return Files.exists(file) ? Optional.of(Files.readString(file, StandardCharsets.ISO_8859_1))
                    : Optional.empty();
        } catch (IOException turnedOff) {
            return Optional.empty();
        }
    }
}
