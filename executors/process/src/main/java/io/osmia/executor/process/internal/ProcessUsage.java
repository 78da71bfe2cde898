package io.osmia.executor.process.internal;

import io.osmia.api.executor.TaskStatistics.Usage;
import io.osmia.executor.process.internal.ProcFs.Identity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** The resource usage of a task, added up from the kernel's data for each process. Works without control groups. */
final class ProcessUsage {

    private static final Path PROC = Path.of("/proc");

    /** The kernel reports processor time in units of 10 ms, independent of its internal clock. */
    private static final long TICK_NANOS = 10_000_000;

    /** A process's share of the pages that the kernel cannot drop. */
    private static final Pattern PROPORTIONAL = Pattern.compile("(?m)^Pss_(?:Anon|Shmem):\\s*(\\d+) kB");

    /** The same pages in full, even if other processes have them too. */
    private static final Pattern RESIDENT = Pattern.compile("(?m)^Rss(?:Anon|Shmem):\\s*(\\d+) kB");

    /**
     * Fields of /proc/PID/stat after the name, counted from 0: user and system time of the process, then those of its
     * ended children.
     */
    private static final int FIRST_TIME = 11;

    private static final int LAST_TIME = 14;
    private static final int THREADS = 17;

    private long ticks;
    private long threads;
    private long read;
    private long written;

    private ProcessUsage() {}

    /**
     * The total usage of these processes. For a process that ends in between, only the data read so far counts.
     *
     * @param groupMemory the bytes that the task's control group counts, if it does
     * @param memoryLimit in bytes; 0 for none
     */
    static Usage of(List<Identity> members, OptionalLong groupMemory, long memoryLimit) {
        ProcessUsage sum = new ProcessUsage();
        for (Identity member : members) {
            sum.add(PROC.resolve(Long.toString(member.pid())));
        }
        return new Usage(
                Instant.now(),
                OptionalLong.of(sum.ticks * TICK_NANOS),
                OptionalLong.of(groupMemory.orElseGet(() -> members.stream().mapToLong(ProcessUsage::memory).sum())),
                memoryLimit > 0 ? OptionalLong.of(memoryLimit) : OptionalLong.empty(),
                OptionalLong.of(sum.threads),
                OptionalLong.of(sum.read),
                OptionalLong.of(sum.written));
    }

    private void add(Path process) {
        String stat = text(process.resolve("stat"));
        String[] fields = stat.substring(Math.min(stat.length(), stat.lastIndexOf(')') + 2)).split(" ");
        if (fields.length > THREADS) {
            for (int i = FIRST_TIME; i <= LAST_TIME; i++) {
                ticks += Long.parseLong(fields[i]);
            }
            threads += Long.parseLong(fields[THREADS]);
        }
        text(process.resolve("io")).lines().forEach(line -> {
            if (line.startsWith("read_bytes: ")) {
                read += Long.parseLong(line.substring("read_bytes: ".length()));
            } else if (line.startsWith("write_bytes: ")) {
                written += Long.parseLong(line.substring("write_bytes: ".length()));
            }
        });
    }

    /** The shares need Linux 5.3, and the right to trace the process. */
    private static long memory(Identity member) {
        Path process = PROC.resolve(Long.toString(member.pid()));
        long share = bytes(PROPORTIONAL, process.resolve("smaps_rollup"));
        return share > 0 ? share : bytes(RESIDENT, process.resolve("status"));
    }

    private static long bytes(Pattern lines, Path file) {
        return lines.matcher(text(file)).results().mapToLong(line -> Long.parseLong(line.group(1)) * 1024).sum();
    }

    private static String text(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return ""; // the process has ended, or we lack the permission
        }
    }
}
