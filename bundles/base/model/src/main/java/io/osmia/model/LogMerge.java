package io.osmia.model;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * Merges sources of lines that are each ordered by time (rule 9.1.11). It passes nothing on while an awaited source has no line
 * here, and asks a source for more only when its last lines were sent. Thread-safe.
 *
 * @param <T> a line
 */
public final class LogMerge<T> {

    /** Receives the merged lines, under the lock of the merge. It must not block. */
    @FunctionalInterface
    public interface Output<T> {
        /** @param sent to be called when the lines have left */
        void send(List<T> lines, Runnable sent);
    }

    /** An awaited source that sends nothing for this time is released, so that one that hangs holds up no other. */
    public static final Duration SILENCE = Duration.ofSeconds(5);

    private static final int BYTES_PER_SEND = 64 << 10;

    private final Function<T, Instant> time;
    private final ToIntFunction<T> bytes;
    private final Supplier<Instant> clock;
    private final Output<T> output;

    // guarded by this
    private final Queue<Batch> batches = new PriorityQueue<>(Comparator.comparing((Batch batch) -> batch.time)
            .thenComparingInt(batch -> batch.source.rank));
    /** The awaited sources without lines, and since when each could have sent some. */
    private final Map<Source, Instant> lacking = new HashMap<>();
    private int sources;

    public LogMerge(Function<T, Instant> time, ToIntFunction<T> bytes, Supplier<Instant> clock, Output<T> output) {
        this.time = time;
        this.bytes = bytes;
        this.clock = clock;
        this.output = output;
    }

    /** Adds a source. Among lines of the same time, those of earlier sources come first. */
    public synchronized Source source(boolean awaited) {
        Source source = new Source(sources++, awaited);
        if (awaited) {
            lacking.put(source, clock.get());
        }
        return source;
    }

    /** Whether lines are held back for an awaited source. */
    public synchronized boolean isWaiting() {
        return !lacking.isEmpty();
    }

    /** Releases the sources that have been silent for {@link #SILENCE}. */
    public synchronized void releaseSilent() {
        Instant limit = clock.get().minus(SILENCE);
        lacking.entrySet().stream().filter(entry -> entry.getValue().isBefore(limit)).map(Map.Entry::getKey).toList()
                .forEach(Source::release);
    }

    private void drain() {
        List<T> lines = new ArrayList<>();
        int size = 0;
        while (lacking.isEmpty() && !batches.isEmpty()) {
            Batch batch = batches.remove();
            T line = batch.lines.get(batch.next++);
            lines.add(line);
            size += bytes.applyAsInt(line);
            boolean exhausted = batch.next == batch.lines.size();
            if (!exhausted) {
                batch.time = time.apply(batch.lines.get(batch.next));
                batches.add(batch);
            } else if (batch.source.awaited) {
                lacking.put(batch.source, Instant.MAX); // a slow receiver does not make the source silent
            }
            if (exhausted || size >= BYTES_PER_SEND) {
                output.send(lines, exhausted ? batch::sent : () -> {});
                lines = new ArrayList<>();
                size = 0;
            }
        }
    }

    /** The lines of one task or node. */
    public final class Source {

        private final int rank;
        private boolean awaited;

        private Source(int rank, boolean awaited) {
            this.rank = rank;
            this.awaited = awaited;
        }

        /**
         * @param lines at least one
         * @param sent called when all have left; the next lines may be added then
         */
        public void add(List<T> lines, Runnable sent) {
            synchronized (LogMerge.this) {
                lacking.remove(this);
                batches.add(new Batch(this, lines, sent));
                drain();
            }
        }

        /** Stops waiting for this source. It may still add lines. */
        public void release() {
            synchronized (LogMerge.this) {
                awaited = false;
                lacking.remove(this);
                drain();
            }
        }
    }

    private final class Batch {

        private final Source source;
        private final List<T> lines;
        private final Runnable onSent;
        private int next;
        /** Of the next line. */
        private Instant time;

        Batch(Source source, List<T> lines, Runnable onSent) {
            this.source = source;
            this.lines = lines;
            this.onSent = onSent;
            this.time = LogMerge.this.time.apply(lines.getFirst());
        }

        void sent() {
            synchronized (LogMerge.this) {
                lacking.replace(source, clock.get());
            }
            onSent.run();
        }
    }
}
