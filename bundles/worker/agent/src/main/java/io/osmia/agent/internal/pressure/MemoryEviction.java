package io.osmia.agent.internal.pressure;

import io.osmia.settings.NamedVolumes;
import io.osmia.settings.Priority;
import io.osmia.settings.ServiceSettings;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kills a task when the machine is about to run out of memory. The kernel would first drop the cached code of all programs,
 * which can stall the machine for minutes, and then kill the largest single process, which may belong to another task.
 */
public final class MemoryEviction {
    public static final Duration PERIOD = Duration.ofSeconds(1);
    /** Rounds for which a killed task may take to end, before another one is chosen. */
    static final int PATIENCE = 10;
    /** Rounds for which an eviction is reported. */
    static final int REPORTED = 180;

    private static final Logger LOG = LoggerFactory.getLogger(MemoryEviction.class);
    /** The end of a smaller task would not help the machine. */
    private static final long LEAST_EXCESS = 64L << 20;
    /** Memory is short below this. */
    private static final long SHORT = 200_000_000;
    /** Growth and lasting stalls are measured over this many rounds. */
    private static final int WINDOW = 5;
    /** In microseconds of a round. Reclaim has begun above the first, and programs hardly work above the second. */
    private static final long FIRST_STALL = 1_000;
    private static final long HEAVY_STALL = 200_000;

    /** Writers of data come last, and then higher priorities. Growth counts in steps, so that the size decides among steady tasks. */
    private static final Comparator<Candidate> FIRST_TO_GO = Comparator.comparing(Candidate::writesData)
            .thenComparingInt(Candidate::priority)
            .thenComparingLong(one -> -Math.max(0, one.growth() >> 20))
            .thenComparingLong(one -> -one.excess());

    private record Eviction(String taskId, long round) {}

    /** @param bytes by the id of a task */
    private record Reading(long stalled, Map<String, Long> bytes) {}

    /** @param excess and growth, in bytes */
    private record Candidate(Task task, long excess, long growth) {

        boolean writesData() {
            return NamedVolumes.anyWritten(task.getSpec(), true)
                    && !ServiceSettings.VOLUMES
                            .find(ServiceSpec.newBuilder().setAnnotations(task.getServiceAnnotations()).build())
                            .equals(Optional.of("disposable"));
        }

        int priority() {
            return Priority.of(task.getServiceAnnotations());
        }
    }

    private final long threshold;
    private final MemorySupply supply;
    private final Supplier<List<Task>> tasks;
    private final Consumer<String> kill;
    // Only the thread that calls look uses these two.
    private final List<Reading> readings = new ArrayList<>();
    private long round;
    private volatile @Nullable Eviction last;

    /**
     * @param threshold the bytes of memory that have to stay available; negative to evict only while tasks stall
     * @param root the folder with {@code proc} and {@code sys}
     * @param tasks those that may be evicted, each with its current status
     * @param kill begins to kill the task with this id
     */
    public MemoryEviction(long threshold, Path root, Supplier<List<Task>> tasks, Consumer<String> kill) {
        this.threshold = threshold;
        this.supply = MemorySupply.of(root);
        this.tasks = tasks;
        this.kill = kill;
    }

    public Optional<String> condition() {
        return Optional.ofNullable(last).map(one -> "task " + one.taskId() + " was evicted for lack of memory");
    }

    /** Call it once in each {@link #PERIOD}. Tasks are measured only while memory is nearly short. */
    public void look() {
        round++;
        if (last instanceof Eviction former && round - former.round() > REPORTED) {
            last = null;
        }
        long available = supply.available();
        if (available - SHORT >= Math.max(threshold, SHORT)) {
            readings.clear();
            return;
        }
        List<Task> running = tasks.get();
        List<Candidate> candidates = measure(running);
        if (running.stream().noneMatch(this::isEnding)) {
            candidates.stream().filter(one -> one.excess() > LEAST_EXCESS && hasToGo(one, available))
                    .filter(one -> supply.isUsedBy(one.task())).min(FIRST_TO_GO)
                    .ifPresent(victim -> evict(victim, available));
        }
    }

    private List<Candidate> measure(List<Task> running) {
        ProcessMemory memory = new ProcessMemory(supply.root().resolve("proc"));
        Map<String, Long> bytes = new HashMap<>();
        running.forEach(task -> bytes.put(task.getId(), memory.of(task)));
        readings.add(new Reading(supply.stalled(), bytes));
        if (readings.size() > WINDOW + 1) {
            readings.removeFirst();
        }
        List<Candidate> candidates = new ArrayList<>();
        for (Task task : running) {
            long now = bytes.getOrDefault(task.getId(), 0L);
            candidates.add(new Candidate(task, now - task.getSpec().getResources().getReservations().getMemoryBytes(),
                    now - readings.getFirst().bytes().getOrDefault(task.getId(), 0L)));
        }
        return candidates;
    }

    /** Once the machine thrashes, the node is too slow to help it. So a task that would soon use up the rest goes at the first stall. */
    private boolean hasToGo(Candidate task, long available) {
        if (threshold >= 0) {
            return available < threshold;
        }
        boolean usesUpTheRest = available < SHORT && task.growth() > available + supply.freeSwap();
        boolean thrashes = available < SHORT / 2 && stalled(WINDOW) >= WINDOW * HEAVY_STALL;
        return thrashes || (usesUpTheRest && stalled(1) >= FIRST_STALL);
    }

    private long stalled(int rounds) {
        return readings.getLast().stalled() - readings.get(Math.max(0, readings.size() - 1 - rounds)).stalled();
    }

    private boolean isEnding(Task task) {
        return last instanceof Eviction former && former.taskId().equals(task.getId())
                && round - former.round() <= PATIENCE;
    }

    private void evict(Candidate victim, long available) {
        String id = victim.task().getId();
        last = new Eviction(id, round);
        readings.clear(); // the stalls so far say nothing about the time without this task
        kill.accept(id);
        LOG.warn("task {} is evicted: {} MiB are available, and it uses {} MiB more than it has reserved", id,
                available >> 20, victim.excess() >> 20);
    }
}
