package io.osmia.engineproxy.internal.volumes;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import com.google.common.base.Throwables;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Copies the folders and the regular files of a volume to another folder of its disk, and writes only the blocks that differ. The access
 * time of a copied file is a stamp of its original, by which the next pass skips it. Deletions, links and extended attributes are left to
 * rsync. A running task may swap a link in for any folder, so the originals are opened relative to their open parent. Not thread-safe.
 */
final class FileMirror {

    private static final int BLOCK = 64 << 10;
    /** One thread compares this much of a file at a time. The free space is checked as often. */
    private static final long SEGMENT = 32L << 20;
    private static final int THREADS = Math.min(4, Runtime.getRuntime().availableProcessors());
    private static final String ATTRIBUTES = "unix:ino,ctime,uid,gid,mode,fileKey";
    private static final int PERMISSIONS = 07777;
    private static final FileTime NO_STAMP = FileTime.fromMillis(0);

    interface Room {
        /** Throws if the disk is too full to go on. */
        void require() throws IOException;
    }

    private record Buffers(ByteBuffer original, ByteBuffer copy) {}

    private final Instant settled;
    private final boolean reflinks;
    private final Room room;
    private final List<Buffers> buffers =
            Stream.generate(() -> new Buffers(ByteBuffer.allocateDirect(BLOCK), ByteBuffer.allocateDirect(BLOCK)))
                    .limit(THREADS).toList();
    private final AtomicLong written = new AtomicLong();

    /**
     * @param settled a file that has changed since then may change again without a new time, so it gets no stamp
     * @param reflinks whether the kernel's copy of a file shares its blocks
     */
    FileMirror(Instant settled, boolean reflinks, Room room) {
        this.settled = settled;
        this.reflinks = reflinks;
        this.room = room;
    }

    /** One pass. An interrupt ends it. */
    void update(Path original, Path copy) throws IOException, InterruptedException {
        // Platform threads, since they compute and wait for the disk.
        ExecutorService threads =
                Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("volume-mirror").factory());
        try (DirectoryStream<Path> parent = Files.newDirectoryStream(original.getParent())) {
            await(threads.submit(() -> {
                entry((SecureDirectoryStream<Path>) parent, original, copy, threads);
                return true;
            }));
        } finally {
            threads.shutdownNow();
            threads.close();
        }
    }

    private static void await(Future<?> work) throws IOException, InterruptedException {
        try {
            work.get();
        } catch (ExecutionException e) {
            Throwables.throwIfInstanceOf(Objects.requireNonNull(e.getCause()), IOException.class);
            throw new IOException(e.getCause());
        }
    }

    private void entry(SecureDirectoryStream<Path> parent, Path original, Path copy, ExecutorService threads)
            throws IOException, InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        try {
            Map<String, Object> unix = Files.readAttributes(original, ATTRIBUTES, NOFOLLOW_LINKS);
            Optional<BasicFileAttributes> present = attributes(copy);
            if (present.filter(one -> one.isRegularFile() && one.lastAccessTime().equals(stamp(unix))).isPresent()) {
                return;
            }
            Path name = original.getFileName();
            BasicFileAttributes seen =
                    parent.getFileAttributeView(name, BasicFileAttributeView.class, NOFOLLOW_LINKS).readAttributes();
            if (!(seen.isDirectory() || seen.isRegularFile()) || !seen.fileKey().equals(unix.get("fileKey"))) {
                return; // it is rsync's, or has just been replaced
            }
            if (present.isPresent() && !isReusable(copy, present.get(), seen)) {
                MoreFiles.deleteRecursively(copy);
            }
            if (seen.isDirectory()) {
                folder(parent, original, Files.createDirectories(copy), threads);
            } else {
                file(parent, name, copy, seen.size(), threads);
            }
            boolean hasSettled = unix.get("ctime") instanceof FileTime changed && changed.toInstant().isBefore(settled);
            setAttributes(copy, unix, seen.lastModifiedTime(), hasSettled ? stamp(unix) : NO_STAMP);
        } catch (NoSuchFileException | NotDirectoryException gone) {
            // A running task has deleted or replaced it. No task runs during the last pass.
        }
    }

    /** It is the same for an unchanged file, and any change of the content or the name sets the change time. */
    private static FileTime stamp(Map<String, Object> unix) {
        FileTime changed = (FileTime) unix.getOrDefault("ctime", NO_STAMP);
        long hash = Hashing.farmHashFingerprint64().newHasher().putLong((Long) unix.getOrDefault("ino", 0L))
                .putLong(changed.to(TimeUnit.NANOSECONDS)).hash().asLong();
        return FileTime.from(hash >>> 4, TimeUnit.NANOSECONDS); // every file system stores a time before 2007
    }

    private static Optional<BasicFileAttributes> attributes(Path copy) throws IOException {
        try {
            return Optional.of(Files.readAttributes(copy, BasicFileAttributes.class, NOFOLLOW_LINKS));
        } catch (NoSuchFileException absent) {
            return Optional.empty();
        }
    }

    /** A write to a hard link, which rsync has made in an earlier pause, would change its other names too. */
    private static boolean isReusable(Path copy, BasicFileAttributes present, BasicFileAttributes original)
            throws IOException {
        return original.isDirectory() ? present.isDirectory()
                : present.isRegularFile() && Files.getAttribute(copy, "unix:nlink").equals(1);
    }

    private void folder(SecureDirectoryStream<Path> parent, Path original, Path copy, ExecutorService threads)
            throws IOException, InterruptedException {
        try (SecureDirectoryStream<Path> entries = parent.newDirectoryStream(original.getFileName(), NOFOLLOW_LINKS)) {
            for (Path entry : entries) {
                if (!VolumeFiles.isStaging(entry)) {
                    entry(entries, entry, copy.resolve(entry.getFileName()), threads);
                }
            }
        }
    }

    private void file(SecureDirectoryStream<Path> parent, Path name, Path copy, long size, ExecutorService threads)
            throws IOException, InterruptedException {
        try (FileChannel from = (FileChannel) parent.newByteChannel(name, Set.of(READ, NOFOLLOW_LINKS));
                FileChannel to = FileChannel.open(copy, CREATE, READ, WRITE)) {
            if (reflinks) {
                to.truncate(0);
                long copied = 1;
                while (copied > 0 && to.position() < size) {
                    copied = from.transferTo(to.position(), Math.min(size - to.position(), 1 << 30), to);
                }
                return;
            }
            to.truncate(size);
            if (to.size() < size) {
                to.write(ByteBuffer.allocate(1), size - 1); // the rest is a hole until a block differs
            }
            AtomicLong next = new AtomicLong();
            List<Future<?>> helpers = new ArrayList<>();
            for (Buffers own : size > SEGMENT ? buffers.subList(1, THREADS) : List.<Buffers>of()) {
                helpers.add(threads.submit(() -> compare(from, to, size, next, own)));
            }
            compare(from, to, size, next, buffers.getFirst());
            for (Future<?> helper : helpers) {
                await(helper);
            }
        }
    }

    /** Takes segments until none is left. */
    private boolean compare(FileChannel from, FileChannel to, long size, AtomicLong next, Buffers own)
            throws IOException {
        for (long start = next.getAndAdd(SEGMENT); start < size; start = next.getAndAdd(SEGMENT)) {
            for (long at = start; at < Math.min(size, start + SEGMENT); at += BLOCK) {
                int length = (int) Math.min(BLOCK, size - at);
                ByteBuffer block = read(from, at, length, own.original());
                if (!block.equals(read(to, at, length, own.copy()))) {
                    write(to, at, block);
                }
            }
        }
        return true;
    }

    private static ByteBuffer read(FileChannel file, long at, int length, ByteBuffer buffer) throws IOException {
        buffer.clear().limit(length);
        int count = 0;
        while (buffer.hasRemaining() && count >= 0) {
            count = file.read(buffer, at + buffer.position());
        }
        return buffer.flip();
    }

    private void write(FileChannel file, long at, ByteBuffer block) throws IOException {
        if (written.addAndGet(BLOCK) % SEGMENT == 0) {
            room.require();
        }
        while (block.hasRemaining()) {
            file.write(block, at + block.position());
        }
    }

    /** The owner comes first, since setting it clears the setuid bit. */
    private static void setAttributes(Path copy, Map<String, Object> unix, FileTime modified, FileTime stamp)
            throws IOException {
        Files.setAttribute(copy, "unix:uid", unix.get("uid"), NOFOLLOW_LINKS);
        Files.setAttribute(copy, "unix:gid", unix.get("gid"), NOFOLLOW_LINKS);
        Files.setAttribute(copy, "unix:mode", (Integer) unix.getOrDefault("mode", 0) & PERMISSIONS);
        Files.getFileAttributeView(copy, BasicFileAttributeView.class).setTimes(modified, stamp, null);
    }
}
