package io.osmia.localvolumes.internal;

import io.osmia.store.View;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the backups that the {@link BackupQueue} gives out. It has no thread until a slot has a schedule. */
final class BackupTimer {
    private static final Logger LOG = LoggerFactory.getLogger(BackupTimer.class);
    private static final Duration TICK = Duration.ofSeconds(1);

    private final BackupQueue queue;
    private final Executor threads;
    private final Supplier<View> views;
    private final BiConsumer<List<VolumeSlot>, Runnable> backUp;
    private boolean started; // used by the caller of review

    /** @param backUp returns when the backup has ended; calls its second argument often while a backup command runs */
    BackupTimer(BackupQueue queue, Executor threads, Supplier<View> views,
            BiConsumer<List<VolumeSlot>, Runnable> backUp) {
        this.queue = queue;
        this.threads = threads;
        this.views = views;
        this.backUp = backUp;
    }

    void review(View view, List<VolumeSlot> slots) {
        queue.review(view, slots);
        if (!started && !queue.isEmpty()) {
            started = true;
            threads.execute(this::run);
        }
    }

    private void run() {
        try {
            while (true) {
                List<VolumeSlot> due = queue.take(views);
                if (!due.isEmpty()) {
                    threads.execute(() -> backUp(due));
                }
                Thread.sleep(TICK);
            }
        } catch (InterruptedException | RejectedExecutionException leadershipEnded) {
            Thread.currentThread().interrupt();
        }
    }

    private void backUp(List<VolumeSlot> slots) {
        try {
            backUp.accept(slots, () -> slots.forEach(queue::commandRuns));
        } catch (RuntimeException e) {
            LOG.debug("the backup of {} cannot begin yet: {}", slots, e.toString());
        } finally {
            slots.forEach(queue::ended);
        }
    }
}
