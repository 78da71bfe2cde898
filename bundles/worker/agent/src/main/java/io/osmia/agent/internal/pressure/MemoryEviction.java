package io.osmia.agent.internal.pressure;

import io.osmia.settings.Priority;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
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

    private record Eviction(String taskId, long round) {}

    private final long threshold;
    private final LongSupplier available;
    private final Path proc;
    private final Supplier<List<Task>> tasks;
    private final Consumer<String> kill;
    /** Only the thread that calls look uses it. */
    private long round;
    private volatile @Nullable Eviction last;

    /**
     * @param threshold the bytes of memory that have to stay available
     * @param tasks those that may be evicted, each with its current status
     * @param kill begins to kill the task with this id
     */
    public MemoryEviction(long threshold, LongSupplier available, Path proc, Supplier<List<Task>> tasks,
            Consumer<String> kill) {
        this.threshold = threshold;
        this.available = available;
        this.proc = proc;
        this.tasks = tasks;
        this.kill = kill;
    }

    public Optional<String> condition() {
        return Optional.ofNullable(last).map(one -> "task " + one.taskId() + " was evicted for lack of memory");
    }

    /** Call it once in each {@link #PERIOD}. */
    public void look() {
        round++;
        if (last instanceof Eviction former && round - former.round() > REPORTED) {
            last = null;
        }
        if (available.getAsLong() < threshold) {
            List<Task> running = tasks.get();
            if (running.stream().noneMatch(this::isEnding)) {
                evictLargest(running);
            }
        }
    }

    private boolean isEnding(Task task) {
        return last instanceof Eviction former && former.taskId().equals(task.getId())
                && round - former.round() <= PATIENCE;
    }

    /** Of the tasks that are far above their reservations, evicts the largest one of the lowest priority. */
    private void evictLargest(List<Task> running) {
        ProcessMemory memory = new ProcessMemory(proc);
        Task largest = null;
        long most = 0;
        int lowest = Integer.MAX_VALUE;
        for (Task task : running) {
            long reserved = task.getSpec().getResources().getReservations().getMemoryBytes();
            long excess = memory.of(task) - reserved;
            int priority = Priority.of(task.getServiceAnnotations());
            if (excess > LEAST_EXCESS && (priority < lowest || (priority == lowest && excess > most))) {
                lowest = priority;
                largest = task;
                most = excess;
            }
        }
        if (largest != null) {
            LOG.warn("task {} is evicted: less than {} MiB are available, and it uses {} MiB more than it has reserved",
                    largest.getId(), threshold >> 20, most >> 20);
            last = new Eviction(largest.getId(), round);
            kill.accept(largest.getId());
        }
    }
}
