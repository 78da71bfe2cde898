package io.osmia.agent.internal.pressure;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.agent.internal.usage.UsageMeter.Sample;
import io.osmia.wire.osmia.TaskUsage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PressureWatchTest {

    // The growth of the counters in one period.
    private static final KernelCounters CALM = new KernelCounters(100, 50, 30, 5, 20, 0);
    private static final KernelCounters SPINNING = new KernelCounters(100, 0, 99, 0, 0, 0);
    private static final KernelCounters THROTTLED = new KernelCounters(100, 80, 99, 0, 0, 0);
    private static final KernelCounters WRITING = new KernelCounters(100, 50, 30, 0, 80, 0);
    private static final KernelCounters THRASHING = new KernelCounters(100, 0, 99, 40, 80, 0);
    private static final KernelCounters KILLING = new KernelCounters(100, 50, 30, 0, 0, 7);

    /** Percent of a CPU, MiB, and bytes in a period of 100 microseconds. */
    private record Load(long cpu, long memory, long disk) {}

    private Map<String, Load> loads =
            Map.of("spin", new Load(90, 1, 1), "leak", new Load(1, 90, 1), "copy", new Load(1, 1, 90));
    private final Map<String, Sample> samples = new HashMap<>();
    private KernelCounters total = CALM;
    private int readings;
    private final PressureWatch watch = new PressureWatch(() -> total, new TaskLoad.Capacity(2, 1L << 30), () -> {
        readings++;
        return Map.copyOf(samples);
    });

    @BeforeEach
    void begin() throws InterruptedException {
        watch.look();
    }

    private String after(int periods, KernelCounters more) throws InterruptedException {
        for (int period = 0; period < periods; period++) {
            total = new KernelCounters(total.uptime() + more.uptime(), total.idle() + more.idle(),
                    total.cpuWait() + more.cpuWait(),
                    total.memoryWait() + more.memoryWait(), total.ioWait() + more.ioWait(),
                    total.oomKills() + more.oomKills());
            loads.forEach(this::use);
            watch.look();
        }
        return watch.condition().orElse("");
    }

    private void use(String id, Load load) {
        Sample last = samples.getOrDefault(id, new Sample(0, TaskUsage.getDefaultInstance(), 0));
        TaskUsage usage = TaskUsage.newBuilder().setCpuNanos(last.usage().getCpuNanos() + load.cpu() * 1000)
                .setMemoryBytes(load.memory() << 20).build();
        samples.put(id, new Sample(0, usage, last.diskBytes() + load.disk()));
    }

    @Test
    void aMachineWithFreeResourcesMeasuresNoTask() throws InterruptedException {
        assertThat(after(10, CALM)).isEmpty();
        assertThat(after(10, THROTTLED)).isEmpty();
        assertThat(readings).isZero();
    }

    @Test
    void pressureBeginsWithItsThirdPeriodAndOutlastsOneCalmPeriod() throws InterruptedException {
        assertThat(after(2, SPINNING)).isEmpty();
        assertThat(after(1, SPINNING)).isEqualTo("processes keep waiting for a CPU; heaviest tasks: spin");
        assertThat(after(1, CALM)).endsWith(": spin");
        assertThat(after(1, CALM)).isEmpty();
    }

    @Test
    void theCauseDecidesWhichTasksAreHeavy() throws InterruptedException {
        assertThat(after(3, WRITING)).endsWith("the disks; heaviest tasks: copy");
        assertThat(after(3, THRASHING)).endsWith("memory; heaviest tasks: leak");
    }

    @Test
    void cpuTimeStandsInForBytesThatNobodyCounts() throws InterruptedException {
        loads = Map.of("copy", new Load(20, 1, 0), "idle", new Load(0, 9, 0));
        assertThat(after(3, WRITING)).endsWith("the disks; heaviest tasks: copy");
    }

    @Test
    void killsCountAlthoughMinutesLieBetweenThem() throws InterruptedException {
        for (int round = 0; round < 2; round++) {
            assertThat(after(1, KILLING)).isEmpty();
            after(7, CALM);
        }
        assertThat(after(1, KILLING)).contains("killing").endsWith(": leak");
        assertThat(after(9, CALM)).endsWith(": leak");
        assertThat(after(1, CALM)).isEmpty();
    }

    @Test
    void onlyAMuchHeavierTaskChangesTheText() throws InterruptedException {
        loads = new HashMap<>(Map.of("a", new Load(11, 0, 0), "b", new Load(12, 0, 0), "c", new Load(13, 0, 0), "d",
                new Load(10, 0, 0)));
        assertThat(after(3, SPINNING)).endsWith(": a, b, c");
        loads.put("d", new Load(15, 0, 0));
        assertThat(after(1, SPINNING)).endsWith(": a, b, c");
        loads.put("d", new Load(30, 0, 0));
        assertThat(after(1, SPINNING)).endsWith(": b, c, d");
    }

    @Test
    void withoutFiguresOfTasksThePressureIsStillReported() throws InterruptedException {
        loads = Map.of();
        assertThat(after(3, SPINNING)).isEqualTo("processes keep waiting for a CPU");
    }

    @Test
    void aContainersOwnCountersComeFirstAndMissingOnesAreZero(@TempDir Path root) throws IOException {
        Path pressure = Files.createDirectories(root.resolve("proc/pressure"));
        String waits =
                "some avg10=0.00 avg60=0.00 avg300=0.00 total=%d%nfull avg10=0.00 avg60=0.00 avg300=0.00 total=1%n";
        Files.writeString(root.resolve("proc/uptime"), "2.50 0.00\n");
        Files.writeString(root.resolve("proc/vmstat"), "pgfault 9\noom_kill 4\n");
        Files.writeString(pressure.resolve("cpu"), waits.formatted(70));
        Files.writeString(pressure.resolve("io"), waits.formatted(80));
        Files.writeString(Files.createDirectories(root.resolve("sys/fs/cgroup")).resolve("cpu.pressure"),
                waits.formatted(7));

        assertThat(KernelCounters.read(root)).isEqualTo(new KernelCounters(2_500_000, 0, 7, 0, 80, 4));
    }

    @Test
    void loadFromOutsideNamesNoIdleTask() throws InterruptedException {
        loads = Map.of("idle", new Load(1, 5, 1));
        for (KernelCounters load : List.of(SPINNING, WRITING, THRASHING, KILLING)) {
            assertThat(after(3, load)).isNotEmpty().doesNotContain("idle");
        }
    }

    @Test
    void aTaskThatCalmsDownIsNoLongerNamed() throws InterruptedException {
        assertThat(after(3, SPINNING)).endsWith(": spin");
        loads = Map.of();
        assertThat(after(1, SPINNING)).isEqualTo("processes keep waiting for a CPU");
    }
}
