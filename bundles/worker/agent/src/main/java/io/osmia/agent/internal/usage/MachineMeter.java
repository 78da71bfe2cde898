package io.osmia.agent.internal.usage;

import io.osmia.agent.internal.session.MachineMemory;
import io.osmia.wire.osmia.MachineLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Measures the CPUs and the memory of the whole machine, only on request (rule 4.4.12). Thread-safe. */
final class MachineMeter {

    private static final Duration SHORTEST = Duration.ofSeconds(1);

    /** The average begins at the last measurement, unless that is older than this. */
    private static final Duration LONGEST = Duration.ofSeconds(30);

    private volatile @Nullable CpuTimes last;

    /** Clock ticks of all CPUs since the boot. */
    record CpuTimes(long idle, long total, long readAtNanos) {

        /** @param line the first one of {@code /proc/stat}: user, nice, system, idle, iowait, irq, softirq, steal, and parts of these */
        static CpuTimes parse(String line) {
            long[] ticks = Stream.of(line.split(" +", -1)).skip(1).limit(8).mapToLong(Long::parseLong).toArray();
            return new CpuTimes(ticks[3] + ticks[4], LongStream.of(ticks).sum(), System.nanoTime());
        }

        double busySince(CpuTimes before) {
            long passed = total - before.total;
            return passed <= 0 ? 0 : Math.clamp(1 - (double) (idle - before.idle) / passed, 0, 1);
        }

        Duration age() {
            return Duration.ofNanos(System.nanoTime() - readAtNanos);
        }
    }

    /** Takes up to a second. Empty on a system without {@code /proc}. */
    Optional<MachineLoad> measure() throws InterruptedException {
        try {
            CpuTimes before = last;
            if (before == null || before.age().compareTo(LONGEST) > 0) {
                before = read();
            }
            Thread.sleep(SHORTEST.minus(before.age()));
            CpuTimes now = read();
            last = now;
            double free = (double) MachineMemory.available() / Math.max(1, MachineMemory.total());
            return Optional.of(MachineLoad.newBuilder().setCpu(now.busySince(before)).setMemory(1 - free).build());
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private static CpuTimes read() throws IOException {
        return CpuTimes.parse(Files.readAllLines(Path.of("/proc/stat")).getFirst());
    }
}
