package io.osmia.itests.chaos;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/** A file, folder or link of a {@link FaultyDisk}: its state as programs see it, and as it was last synced. Not thread-safe. */
final class Inode {

    static final int TYPE = 0170000;
    static final int FOLDER = 0040000;
    static final int FILE = 0100000;
    static final int LINK = 0120000;

    private static final AtomicLong IDS = new AtomicLong(1);

    final long id = IDS.incrementAndGet();
    final NavigableMap<String, Inode> names = new TreeMap<>();
    int mode;
    Instant changed = Instant.now();

    private final Content seen = new Content();
    private final Content synced = new Content();
    private NavigableMap<String, Inode> syncedNames = new TreeMap<>();
    /* The range of bytes that has changed since the last sync began. */
    private int dirtyFrom = Integer.MAX_VALUE;
    private int dirtyTo;

    Inode(int mode) {
        this.mode = mode;
    }

    /** Bytes that grow like a list. All bytes behind the size are zero. */
    private static final class Content {

        private byte[] bytes = new byte[0];
        private int size;

        void resize(int wanted) {
            if (wanted > bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.max(wanted, 2 * bytes.length));
            } else if (wanted < size) {
                Arrays.fill(bytes, wanted, size, (byte) 0);
            }
            size = wanted;
        }

        void write(int offset, ByteBuffer data) {
            resize(Math.max(size, offset + data.remaining()));
            data.get(bytes, offset, data.remaining());
        }

        ByteBuffer view() {
            return ByteBuffer.wrap(bytes, 0, size).slice();
        }
    }

    boolean is(int type) {
        return (mode & TYPE) == type;
    }

    ByteBuffer content() {
        return seen.view();
    }

    ByteBuffer syncedContent() {
        return synced.view();
    }

    NavigableMap<String, Inode> syncedNames() {
        return syncedNames;
    }

    void write(int offset, ByteBuffer data) {
        dirty(offset, offset + data.remaining());
        seen.write(offset, data);
    }

    void resize(int size) {
        dirty(Math.min(size, seen.size), Math.max(size, seen.size));
        seen.resize(size);
    }

    private void dirty(int from, int to) {
        dirtyFrom = Math.min(dirtyFrom, from);
        dirtyTo = Math.max(dirtyTo, to);
        changed = Instant.now();
    }

    /** Begins a sync of the present state; the result completes it. Syncs have to complete in their order. */
    Runnable beginSync() {
        int size = seen.size;
        int from = Math.min(dirtyFrom, size);
        byte[] changes = Arrays.copyOfRange(seen.bytes, from, Math.clamp(dirtyTo, from, size));
        NavigableMap<String, Inode> present = new TreeMap<>(names);
        dirtyFrom = Integer.MAX_VALUE;
        dirtyTo = 0;
        return () -> {
            synced.resize(size);
            synced.write(from, ByteBuffer.wrap(changes));
            syncedNames = present;
        };
    }

    /** @param allNames whether names survive without a sync of their folder */
    Inode afterPowerCut(boolean allNames) {
        Inode left = new Inode(mode);
        left.write(0, is(LINK) ? content() : syncedContent());
        (allNames ? names : syncedNames).forEach((name, child) -> left.names.put(name, child.afterPowerCut(allNames)));
        left.changed = changed;
        left.beginSync().run();
        return left;
    }

    /** Writes the files and folders, as programs see them, to a real disk. */
    void copyTo(Path path) throws IOException {
        if (is(FILE)) {
            Files.write(path, Arrays.copyOf(seen.bytes, seen.size));
        } else if (is(FOLDER)) {
            Files.createDirectories(path);
            for (Map.Entry<String, Inode> child : names.entrySet()) {
                child.getValue().copyTo(path.resolve(child.getKey()));
            }
        }
    }
}
