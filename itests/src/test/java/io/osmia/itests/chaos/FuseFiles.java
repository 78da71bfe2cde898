package io.osmia.itests.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Carries out the kernel's requests on a tree of inodes, for one mount. The layouts are those of {@code fuse.h}. Not thread-safe. */
final class FuseFiles {

    static final int MKNOD = 8;
    static final int MKDIR = 9;
    static final int UNLINK = 10;
    static final int RENAME = 12;
    static final int WRITE = 16;
    static final int FSYNC = 20;
    static final int FSYNCDIR = 30;

    private static final int LOOKUP = 1;
    private static final int FORGET = 2;
    private static final int GETATTR = 3;
    private static final int SETATTR = 4;
    private static final int READLINK = 5;
    private static final int SYMLINK = 6;
    private static final int RMDIR = 11;
    private static final int OPEN = 14;
    private static final int READ = 15;
    private static final int STATFS = 17;
    private static final int RELEASE = 18;
    private static final int INIT = 26;
    private static final int OPENDIR = 27;
    private static final int READDIR = 28;
    private static final int RELEASEDIR = 29;
    private static final int BATCH_FORGET = 42;

    private static final int ENOENT = 2;
    private static final int ENOSYS = 38;
    private static final int ENOTEMPTY = 39;

    private static final long ROOT = 1;
    /** Seconds for which the kernel may remember names and attributes: all changes pass through it. */
    private static final long REMEMBERED = 3_600;

    private final Inode root;
    private final Map<Long, Inode> known = new HashMap<>();
    private final Map<Long, Long> lookups = new HashMap<>();
    private final Map<Long, List<Map.Entry<String, Inode>>> listings = new HashMap<>();
    private final ByteBuffer out = ByteBuffer.allocate(FuseDevice.GREATEST_WRITE + 128).order(ByteOrder.nativeOrder());

    FuseFiles(Inode root) {
        this.root = root;
    }

    Inode inode(long id) {
        return id == ROOT ? root : Objects.requireNonNull(known.get(id), "inode " + id);
    }

    /** Carries out any request but a sync. The kernel ignores a reply to a request that expects none. */
    void serve(FuseDevice.Request request, FuseDevice device) {
        out.clear();
        int error = run(request, request.body());
        device.reply(request.id(), error, out.flip());
    }

    private int run(FuseDevice.Request request, ByteBuffer in) {
        long id = request.inode();
        switch (request.operation()) {
            // Version 7.31 of the protocol, with writes of more than a page.
            case INIT -> out.putInt(7).putInt(31).putInt(0).putInt(1 << 5).putInt(0).putInt(FuseDevice.GREATEST_WRITE)
                    .put(new byte[40]);
            case LOOKUP -> {
                return entry(inode(id).names.get(name(in)));
            }
            case FORGET -> forget(id, in.getLong());
            case BATCH_FORGET -> {
                for (in.position(8); in.hasRemaining();) {
                    forget(in.getLong(), in.getLong());
                }
            }
            case GETATTR -> attributes(out.putLong(REMEMBERED).putLong(0), inode(id));
            case SETATTR -> attributes(out.putLong(REMEMBERED).putLong(0), change(inode(id), in));
            case MKNOD -> add(inode(id), name(in.position(16)), in.getInt(0));
            case MKDIR -> add(inode(id), name(in.position(8)), Inode.FOLDER | in.getInt(0));
            case SYMLINK -> link(inode(id), name(in), name(in));
            case READLINK -> out.put(inode(id).content());
            case UNLINK, RMDIR -> {
                return replace(inode(id), name(in), null);
            }
            case RENAME -> {
                return rename(inode(id), inode(in.getLong()), name(in), name(in));
            }
            // The flag keeps the file's pages in the kernel's cache.
            case OPEN -> out.putLong(0).putInt(2).putInt(0);
            case READ -> read(inode(id).content(), (int) in.getLong(8), in.getInt(16));
            case WRITE -> {
                inode(id).write((int) in.getLong(8), in.position(40));
                out.putInt(in.getInt(16)).putInt(0);
            }
            case OPENDIR -> {
                listings.put(request.id(), List.copyOf(new TreeMap<>(inode(id).names).entrySet()));
                out.putLong(request.id()).putLong(0);
            }
            case READDIR -> list(listings.getOrDefault(in.getLong(0), List.of()), (int) in.getLong(8), in.getInt(16));
            case RELEASEDIR -> listings.remove(in.getLong(0));
            case RELEASE -> {}
            // 4 GiB, all of them free.
            case STATFS -> out.putLong(1 << 20).putLong(1 << 20).putLong(1 << 20).putLong(1 << 20).putLong(1 << 20)
                    .putInt(4096).putInt(255).putInt(4096).put(new byte[28]);
            default -> {
                return ENOSYS;
            }
        }
        return 0;
    }

    private static String name(ByteBuffer in) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (byte next = in.get(); next != 0; next = in.get()) {
            bytes.write(next);
        }
        return bytes.toString(UTF_8);
    }

    private int entry(@Nullable Inode found) {
        if (found == null) {
            return ENOENT;
        }
        known.put(found.id, found);
        lookups.merge(found.id, 1L, Long::sum);
        attributes(out.putLong(found.id).putLong(0).putLong(REMEMBERED).putLong(REMEMBERED).putLong(0), found);
        return 0;
    }

    private void forget(long id, long count) {
        if (lookups.merge(id, -count, Long::sum) <= 0) {
            lookups.remove(id);
            known.remove(id);
        }
    }

    private static void attributes(ByteBuffer out, Inode of) {
        long seconds = of.changed.getEpochSecond();
        int nanos = of.changed.getNano();
        int size = of.content().limit();
        out.putLong(of.id).putLong(size).putLong(size / 512).putLong(seconds).putLong(seconds).putLong(seconds)
                .putInt(nanos).putInt(nanos).putInt(nanos).putInt(of.mode).putInt(1).put(new byte[20]);
    }

    private static Inode change(Inode inode, ByteBuffer in) {
        int given = in.getInt(0);
        if ((given & 1) != 0) {
            inode.mode = (inode.mode & Inode.TYPE) | (in.getInt(68) & ~Inode.TYPE);
        }
        if ((given & 8) != 0) {
            inode.resize((int) in.getLong(16));
        }
        if ((given & 32) != 0) {
            inode.changed = Instant.ofEpochSecond(in.getLong(40), in.getInt(60));
        }
        return inode;
    }

    private void add(Inode folder, String name, int mode) {
        Inode made = new Inode(mode);
        replace(folder, name, made);
        entry(made);
    }

    private void link(Inode folder, String name, String target) {
        Inode made = new Inode(Inode.LINK | 0777);
        made.write(0, UTF_8.encode(target));
        replace(folder, name, made);
        entry(made);
    }

    private static int replace(Inode folder, String name, @Nullable Inode by) {
        Inode former = folder.names.get(name);
        if (former != null && !former.names.isEmpty()) {
            return ENOTEMPTY;
        }
        folder.names.compute(name, (same, replaced) -> by);
        folder.changed = Instant.now();
        return 0;
    }

    private static int rename(Inode from, Inode to, String name, String newName) {
        int error = replace(to, newName, from.names.get(name));
        if (error == 0) {
            from.names.remove(name);
            from.changed = Instant.now();
        }
        return error;
    }

    private void read(ByteBuffer content, int offset, int length) {
        int from = Math.min(offset, content.limit());
        out.put(content.slice(from, Math.min(length, content.limit() - from)));
    }

    private void list(List<Map.Entry<String, Inode>> listing, int offset, int room) {
        for (int i = offset; i < listing.size(); i++) {
            byte[] name = listing.get(i).getKey().getBytes(UTF_8);
            Inode inode = listing.get(i).getValue();
            byte[] padded = Arrays.copyOf(name, (name.length + 7) / 8 * 8);
            if (out.position() + 24 + padded.length > room) {
                return;
            }
            out.putLong(inode.id).putLong(i + 1L).putInt(name.length).putInt(inode.mode >> 12).put(padded);
        }
    }
}
