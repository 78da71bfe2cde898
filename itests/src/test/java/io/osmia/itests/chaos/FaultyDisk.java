package io.osmia.itests.chaos;

import io.osmia.itests.harness.Wanted;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A file system in this process's memory, mounted for real processes. Its syncs can be slow, and a power cut leaves only synced
 * content and synced names. Thread-safe.
 */
final class FaultyDisk implements AutoCloseable {

    private static final int EIO = 5;
    private static final int ENOSPC = 28;

    /** The operations that need space. */
    private static final Set<Integer> WRITES = Set.of(FuseFiles.MKNOD, FuseFiles.MKDIR, FuseFiles.WRITE);

    /** The operations after which another state is on disk, or can be. */
    private static final Set<Integer> STEPS =
            Set.of(FuseFiles.MKNOD, FuseFiles.UNLINK, FuseFiles.RENAME, FuseFiles.FSYNC, FuseFiles.FSYNCDIR);

    private final Path folder;
    private final ScheduledExecutorService syncs = Executors.newSingleThreadScheduledExecutor();
    private final Thread atExit = new Thread(this::unmount);
    private volatile FuseDevice device;

    /* Guarded by this. */
    private Inode root = new Inode(Inode.FOLDER | 0700);
    private boolean on = true;
    private Duration syncTime = Duration.ZERO;
    private long lastSyncEnds = System.nanoTime();
    private final Queue<Runnable> syncing = new ArrayDeque<>();
    private @Nullable Runnable interruption;
    private int stepsLeft;
    private long writesLeft = Long.MAX_VALUE;
    private boolean wasFull;
    private String stepName = "";

    FaultyDisk(Path folder) throws IOException {
        this.folder = Files.createDirectories(folder);
        device = mount();
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    /** Skips the test on a machine that cannot mount such a disk. */
    static void wanted() {
        Wanted.root("a disk with power cuts is mounted");
        Wanted.allowed(Files.isWritable(FuseDevice.PATH),
                "no " + FuseDevice.PATH + ": a disk with power cuts needs it");
    }

    private FuseDevice mount() throws IOException {
        FuseDevice mounted = new FuseDevice(folder);
        FuseFiles files = new FuseFiles(root);
        Thread.ofPlatform().name("disk-" + folder.getFileName()).daemon().start(() -> {
            for (var request = mounted.next(); request.isPresent(); request = mounted.next()) {
                serve(request.get(), files, mounted);
            }
        });
        return mounted;
    }

    private boolean hasStepName(FuseDevice.Request request) {
        return StandardCharsets.ISO_8859_1.decode(request.body().duplicate()).toString().contains(stepName);
    }

    private synchronized void serve(FuseDevice.Request request, FuseFiles files, FuseDevice from) {
        if (interruption != null && STEPS.contains(request.operation()) && hasStepName(request) && --stepsLeft == 0) {
            interruptNow();
            from.reply(request.id(), EIO, ByteBuffer.allocate(0));
        } else if (!on) {
            from.reply(request.id(), EIO, ByteBuffer.allocate(0));
        } else if (lacksSpace(request.operation())) {
            wasFull = true;
            from.reply(request.id(), ENOSPC, ByteBuffer.allocate(0));
        } else if (request.operation() == FuseFiles.FSYNC || request.operation() == FuseFiles.FSYNCDIR) {
            sync(request, files.inode(request.inode()).beginSync(), from);
        } else {
            files.serve(request, from);
        }
    }

    /** After the first failure, empty files can be created again, as on most full disks. */
    private boolean lacksSpace(int operation) {
        return WRITES.contains(operation) && (--writesLeft == -1 || (writesLeft < 0 && operation == FuseFiles.WRITE));
    }

    /** Lets so many more writes succeed. The reported free space stays, as if another writer took it after each check. */
    synchronized void fullAfter(long writes) {
        writesLeft = writes;
    }

    synchronized boolean wasFull() {
        return wasFull;
    }

    private void sync(FuseDevice.Request request, Runnable completion, FuseDevice from) {
        syncing.add(() -> {
            if (on) {
                completion.run();
            }
            from.reply(request.id(), on ? 0 : EIO, ByteBuffer.allocate(0));
        });
        long now = System.nanoTime();
        lastSyncEnds = Math.max(lastSyncEnds, now + syncTime.toNanos());
        if (lastSyncEnds == now) {
            endSync();
        } else {
            syncs.schedule(this::endSync, lastSyncEnds - now, TimeUnit.NANOSECONDS);
        }
    }

    private synchronized void endSync() {
        syncing.remove().run();
    }

    synchronized void syncTime(Duration each) {
        syncTime = each;
    }

    /**
     * Runs the action in place of a later sync, rename, creation or deletion, which then fails.
     *
     * @param step 1 for the next one
     * @param name only operations on names with this part count; empty for all, and syncs too
     * @param action kills the process that uses the disk, without waiting for its end
     */
    synchronized void interruptAt(int step, String name, Runnable action) {
        stepName = name;
        stepsLeft = step;
        interruption = action;
    }

    /** Runs the action of {@link #interruptAt}, unless it has run. */
    synchronized void interruptNow() {
        Runnable action = interruption;
        interruption = null;
        if (action != null) {
            action.run();
        }
    }

    /** From now on nothing reaches the disk. Kill its users first, or they see errors. */
    synchronized void powerOff() {
        on = false;
    }

    /** @param allNames whether names survive without a sync of their folder, as when a journal was just written */
    void powerOn(boolean allNames) throws IOException {
        unmount();
        synchronized (this) {
            root = root.afterPowerCut(allNames);
            on = true;
        }
        device = mount();
    }

    /** Reads the tree, while nothing changes. */
    synchronized <T> T read(Function<Inode, T> reader) {
        return reader.apply(root);
    }

    /** Copies the files to a real disk: all of them, and the synced ones. */
    synchronized void copyTo(Path seen, Path synced) throws IOException {
        root.copyTo(seen);
        root.afterPowerCut(false).copyTo(synced);
    }

    private void unmount() {
        device.unmount();
    }

    @Override
    public void close() {
        unmount();
        Runtime.getRuntime().removeShutdownHook(atExit);
        syncs.shutdownNow();
    }
}
