package io.osmia.agent.internal.logs;

import io.grpc.Status;
import io.grpc.StatusException;
import io.osmia.model.LogMerge;
import io.osmia.roles.loops.RunningTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads several tasks at the same time, each on a thread of its own, and delivers their lines by time on the calling thread.
 *
 * @param <T> a line
 */
final class MergedOutput<T> implements AutoCloseable {

    /** Reads the output of one task. */
    @FunctionalInterface
    interface Reader<T> {
        void read(MergedOutput<T>.Lane lane) throws StatusException, InterruptedException;
    }

    private record Merged<T>(List<T> lines, Runnable sent) {}

    /** A reader blocks when this much is waiting behind its last batch. */
    private static final int BYTES_PER_BATCH = 8 << 10;

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    /** Bounded, since each lane has at most one batch in the merge. */
    private final BlockingQueue<Merged<T>> merged = new LinkedBlockingQueue<>();
    private final AtomicInteger open = new AtomicInteger();
    private final ToIntFunction<T> bytes;
    private final LogMerge<T> merge;
    private volatile @Nullable Exception failure;

    MergedOutput(Function<T, Instant> time, ToIntFunction<T> bytes) {
        this.bytes = bytes;
        this.merge = new LogMerge<>(time, bytes, () -> Instant.ofEpochSecond(0, RunningTime.nanos()),
                (lines, sent) -> merged.add(new Merged<>(lines, sent)));
    }

    /** @param awaited whether other lines wait until these readers have ended or {@linkplain Lane#caughtUp caught up} */
    void start(List<Reader<T>> readers, boolean awaited) {
        List<Lane> lanes = readers.stream().map(_ -> new Lane(merge.source(awaited))).toList();
        open.addAndGet(lanes.size());
        for (int i = 0; i < lanes.size(); i++) {
            Reader<T> reader = readers.get(i);
            Lane lane = lanes.get(i);
            threads.execute(() -> run(reader, lane));
        }
    }

    private void run(Reader<T> reader, Lane lane) {
        try {
            reader.read(lane);
        } catch (StatusException | RuntimeException e) {
            failure = e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lane.end();
        }
    }

    /**
     * Delivers the next lines, if some come within this time. Returns false when the sink has.
     *
     * @throws StatusException if a reader has failed
     */
    boolean deliver(Predicate<T> sink, Duration wait) throws StatusException, InterruptedException {
        Merged<T> next = merged.poll(wait.toMillis(), TimeUnit.MILLISECONDS);
        if (failure != null) {
            throw Status.fromThrowable(failure).asException();
        }
        if (next == null) {
            merge.releaseSilent();
            return true;
        }
        boolean wanted = next.lines().stream().allMatch(sink);
        next.sent().run();
        return wanted;
    }

    /** Delivers all lines, until the readers have ended or the sink returns false. */
    void deliverAll(Predicate<T> sink) throws StatusException, InterruptedException {
        boolean wanted = true;
        while (wanted && isOpen()) {
            wanted = deliver(sink, Duration.ofSeconds(1));
        }
    }

    /** Whether {@link #deliver} still has lines or a failure to come. */
    boolean isOpen() {
        return open.get() > 0 || failure != null;
    }

    /** Whether the earlier lines of all awaited readers were delivered. */
    boolean hasCaughtUp() {
        return !merge.isWaiting() && merged.isEmpty();
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }

    /** Collects the lines of one reader while its last batch is in the merge. */
    final class Lane {

        private final LogMerge<T>.Source source;

        // guarded by this
        private List<T> lines = new ArrayList<>();
        private int size;
        private boolean inMerge;
        private boolean caughtUp;
        private boolean ended;

        private Lane(LogMerge<T>.Source source) {
            this.source = source;
        }

        /** Blocks while the batch is full. Returns false, without taking the line, if the thread was interrupted. */
        synchronized boolean add(T line) {
            try {
                while (size >= BYTES_PER_BATCH) {
                    wait();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
            if (ended) {
                return false;
            }
            lines.add(line);
            size += bytes.applyAsInt(line);
            advance();
            return true;
        }

        /** Says that all further lines are new ones, for which no other reader waits. */
        synchronized void caughtUp() {
            caughtUp = true;
            advance();
            wake();
        }

        private synchronized void end() {
            ended = true;
            caughtUp();
        }

        private synchronized void sent() {
            inMerge = false;
            advance();
        }

        private void advance() {
            if (inMerge) {
                return;
            }
            inMerge = !lines.isEmpty();
            if (inMerge) {
                source.add(lines, this::sent);
                lines = new ArrayList<>();
                size = 0;
                notifyAll();
            }
            if (caughtUp) {
                source.release();
            }
            if (ended && !inMerge) {
                open.decrementAndGet();
            }
        }

        private void wake() {
            merged.add(new Merged<>(List.of(), () -> {}));
        }
    }
}
