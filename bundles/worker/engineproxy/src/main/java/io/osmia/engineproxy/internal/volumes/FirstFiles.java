package io.osmia.engineproxy.internal.volumes;

import io.osmia.agent.MachineDisk;
import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notices the first file in an empty volume. Until the leader knows of it, the volume's task would fail over. Used by one thread. */
final class FirstFiles implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(FirstFiles.class);

    private final Runnable listener;
    private Set<Path> watched = Set.of();
    private @Nullable WatchService service;

    /** @param listener called on any thread */
    FirstFiles(Runnable listener) {
        this.listener = listener;
    }

    /** Watches exactly these folders. */
    void watch(Set<Path> empty) {
        if (empty.equals(watched)) {
            return;
        }
        close();
        watched = Set.copyOf(empty);
        if (empty.isEmpty()) {
            return;
        }
        try {
            WatchService opened = FileSystems.getDefault().newWatchService();
            service = opened;
            Thread.ofVirtual().name("first-files").start(() -> pass(opened));
            for (Path folder : empty) {
                folder.register(opened, StandardWatchEventKinds.ENTRY_CREATE);
            }
        } catch (IOException e) {
            LOG.debug("empty volumes are only polled: {}", e.toString());
        }
        if (!empty.stream().allMatch(MachineDisk::isEmpty)) {
            listener.run();
        }
    }

    private void pass(WatchService events) {
        try {
            while (true) {
                WatchKey key = events.take();
                key.pollEvents();
                key.reset();
                listener.run();
            }
        } catch (ClosedWatchServiceException | InterruptedException ended) {
            // The next set of folders has a thread of its own.
        }
    }

    @Override
    public void close() {
        try {
            if (service != null) {
                service.close();
            }
        } catch (IOException e) {
            LOG.debug("the watch of empty volumes has not closed: {}", e.toString());
        }
        service = null;
    }
}
