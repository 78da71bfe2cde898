package io.osmia.agent.internal.pressure;

import io.osmia.agent.internal.session.MachineMemory;
import io.osmia.agent.internal.usage.UsageMeter.Sample;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides whether the machine is under lasting pressure. It measures tasks only while a period shows a shortage. */
public final class PressureWatch {

    /** Reads the counters of the running tasks, by their ids. */
    public interface Tasks {
        Map<String, Sample> read() throws InterruptedException;
    }

    private static final int NAMED = 3;

    private final Supplier<KernelCounters> kernel;
    private final TaskLoad.Capacity capacity;
    private final Tasks tasks;

    // Only the thread that calls look uses these.
    private final Map<Shortage, Integer> periods = new EnumMap<>(Shortage.class);
    private List<Shortage> lasting = List.of();
    private @Nullable KernelCounters counters;
    private Map<String, Sample> samples = Map.of();
    private double periodSeconds;
    private List<String> heaviest = List.of();

    private volatile @Nullable String condition;

    public PressureWatch(Tasks tasks) {
        this(() -> KernelCounters.read(Path.of("/")),
                new TaskLoad.Capacity(Runtime.getRuntime().availableProcessors(), MachineMemory.total()), tasks);
    }

    PressureWatch(Supplier<KernelCounters> kernel, TaskLoad.Capacity capacity, Tasks tasks) {
        this.capacity = capacity;
        this.kernel = kernel;
        this.tasks = tasks;
    }

    /** The text has the ids of tasks and not their names, because members of all teams can read a node's conditions. */
    public Optional<String> condition() {
        return Optional.ofNullable(condition);
    }

    /** Ends a period. */
    public void look() throws InterruptedException {
        List<Shortage> present = present();
        for (Shortage shortage : Shortage.values()) {
            periods.put(shortage, periods.getOrDefault(shortage, 0) << 1 | (present.contains(shortage) ? 1 : 0));
        }
        lasting = Stream.of(Shortage.values())
                .filter(shortage -> shortage.lasts(periods.getOrDefault(shortage, 0), lasting.contains(shortage)))
                .toList();
        Map<String, Sample> before = samples;
        samples = present.isEmpty() ? Map.of() : tasks.read();
        if (lasting.isEmpty()) {
            heaviest = List.of();
            condition = null;
            return;
        }
        Shortage cause = lasting.getFirst();
        // With cgroup v1 an engine may count no bytes at all, but I/O also costs CPU time.
        boolean uncounted = cause == Shortage.IO && samples.values().stream().allMatch(task -> task.diskBytes() == 0);
        if (TaskLoad.between(before, samples, periodSeconds).contributesTo(cause, capacity)) {
            rank(uncounted ? Shortage.CPU : cause, before);
        } else if (cause != Shortage.OOM_KILLS && !before.isEmpty() && !samples.isEmpty()) {
            // The names stay after a kill, which leaves the culprit small, and in a period without figures.
            heaviest = List.of();
        }
        condition = cause.text() + (heaviest.isEmpty() ? "" : "; heaviest tasks: " + String.join(", ", heaviest));
    }

    private List<Shortage> present() {
        KernelCounters from = counters;
        KernelCounters to = kernel.get();
        counters = to;
        periodSeconds = from == null ? 0 : (to.uptime() - from.uptime()) / 1e6;
        return from == null ? List.of()
                : Stream.of(Shortage.values()).filter(shortage -> shortage.showsBetween(from, to)).toList();
    }

    /** Each change of the text is a write to the cluster's state, so a named task counts double, and the ids are sorted. */
    private void rank(Shortage cause, Map<String, Sample> before) {
        Map<String, Long> shares = new HashMap<>();
        samples.forEach((id, now) -> shares.put(id,
                cause.share(before.getOrDefault(id, now), now) * (heaviest.contains(id) ? 2 : 1)));
        long most = shares.values().stream().max(Long::compare).orElse(0L);
        if (most > 0) {
            shares.values().removeIf(share -> share <= most / 5);
            heaviest = shares.entrySet().stream().sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                    .limit(NAMED)
                    .map(Map.Entry::getKey).sorted().toList();
        }
    }
}
