package io.osmia.executor.process.internal;

import io.osmia.executor.shared.Pause;
import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records {@link OutputTimes} as soon as a process writes. The kernel wakes the thread, so silent tasks cost nothing. */
final class OutputWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OutputWatch.class);

    /** The pause between two rounds, and so the precision of the times. */
    private static final Duration ROUND = Duration.ofMillis(10);

    /** With more writes than this in a round, it is cheaper to poll the task than to hear of each one. */
    private static final int MANY_WRITES = 50;

    private final TaskFiles files;
    private final OutputTimes times;

    // guarded by this
    private @Nullable WatchService service;
    private boolean closed;

    OutputWatch(TaskFiles files, OutputTimes times) {
        this.files = files;
        this.times = times;
    }

    /** Watches the task until its folder is removed. May be repeated. */
    void cover(String taskId) {
        try {
            if (service() instanceof WatchService running) {
                files.folder(taskId).register(running, StandardWatchEventKinds.ENTRY_MODIFY);
            }
        } catch (IOException | ClosedWatchServiceException e) {
            LOG.debug("task {}: its output gets times only when it is read: {}", taskId, e.toString());
        }
        hasGrown(taskId);
    }

    private synchronized @Nullable WatchService service() throws IOException {
        if (service == null && !closed) {
            WatchService opened = files.root().getFileSystem().newWatchService();
            Thread.ofPlatform().name("process-times").daemon(true).start(() -> run(opened));
            service = opened;
        }
        return service;
    }

    private void run(WatchService events) {
        Set<String> polled = new HashSet<>();
        try {
            while (true) {
                for (String taskId : List.copyOf(polled)) {
                    if (!hasGrown(taskId)) {
                        polled.remove(taskId);
                        cover(taskId);
                    }
                }
                List<WatchKey> signalled = new ArrayList<>();
                for (WatchKey key = polled.isEmpty() ? events.take() : events.poll(); key != null; key =
                        events.poll()) {
                    signalled.add(key);
                }
                signalled.forEach(key -> handle(key, polled));
                Pause.sleep(ROUND);
            }
        } catch (ClosedWatchServiceException e) {
            LOG.debug("process times: watch closed");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void handle(WatchKey key, Set<String> polled) {
        String taskId = ((Path) key.watchable()).getFileName().toString();
        if (key.pollEvents().stream().mapToInt(WatchEvent::count).sum() > MANY_WRITES) {
            key.cancel();
            polled.add(taskId);
        } else {
            key.reset();
        }
        hasGrown(taskId);
    }

    /** Records the times of new output, and returns whether there was any. */
    private boolean hasGrown(String taskId) {
        try {
            return !times.record(taskId).isEmpty();
        } catch (IOException e) {
            LOG.debug("task {} is being removed: {}", taskId, e.toString());
            return false;
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        try {
            if (service != null) {
                service.close();
            }
        } catch (IOException e) {
            LOG.debug("process times: {}", e.toString());
        }
    }
}
