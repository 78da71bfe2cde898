package io.osmia.raft.internal.apply;

import io.osmia.os.DurableFiles;
import io.osmia.raft.RaftLimits;
import io.osmia.raft.StateException;
import io.osmia.raft.internal.check.GroupFiles;
import io.osmia.raft.internal.check.SnapshotMembers;
import io.osmia.raft.internal.disk.FreeSpace;
import io.osmia.raft.internal.seal.SealedWith;
import io.osmia.raft.internal.seal.Sealer;
import io.osmia.roles.LogTimings;
import io.osmia.roles.loops.Threads;
import io.osmia.store.StoredAlerts;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.machine.StoreMachine;
import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a snapshot every so many entries, on a thread of its own: the state is immutable, so writing it holds up nobody and
 * needs no copy. Only when the snapshot is safely on disk are older ones removed and the log before it purged.
 *
 * <p>A small store gets snapshots more often than the interval says: then a start reads its snapshot faster than it would
 * apply the log.
 */
public final class SnapshotTaker {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotTaker.class);

    /**
     * Fewest entries between early snapshots. An early snapshot is taken when there are twice as many new entries as
     * objects, since a start then reads the snapshot faster than the log.
     */
    private static final long WORTH_IT = 1_000;

    private static final int UNKNOWN = -1;

    private final StoreMachine machine;
    private final Sealer sealer;
    private final FreeSpace space;
    private final RaftLimits limits;
    private final LongConsumer purge;
    private final LogTimings timings;

    /* Guarded by this. */
    private @Nullable SimpleStateMachineStorage storage;
    private int sealedWith = UNKNOWN;
    private long notBefore;
    private long last;
    private long lookedAt;
    private @Nullable Thread thread;
    private @Nullable LogEntryProto members;

    /** The alerts in the newest snapshot. A manager that starts without a leader applies no log, and needs them for {@code no-leader}. */
    private List<String> alerts = List.of();

    /** Starts the snapshot that became due for the alerts while another was being written. */
    private @Nullable Runnable deferred;

    /*
     * Log keys that no file used at the last snapshot. Accessed by the snapshot thread, and by open() before that runs.
     */
    private Set<Integer> unused = Set.of();

    /** @param purge called with the index up to which nobody needs the log any more */
    public SnapshotTaker(
            StoreMachine machine,
            Sealer sealer,
            FreeSpace space,
            RaftLimits limits,
            LongConsumer purge,
            LogTimings timings) {
        this.machine = machine;
        this.sealer = sealer;
        this.space = space;
        this.limits = limits;
        this.purge = purge;
        this.timings = timings;
    }

    /** Starts over after a start of Ratis; {@code latest} is the index of the newest snapshot, or negative. */
    public synchronized void open(SimpleStateMachineStorage opened, long latest) {
        storage = opened;
        deferred = null;
        last = Math.max(latest, 0);
        lookedAt = last;
        notBefore = 0;
        sealedWith = sealer.former().isEmpty() ? sealer.current() : UNKNOWN;
        unused = Set.of();
    }

    /** Seals the snapshots and the entries of the log. */
    public Sealer sealer() {
        return sealer;
    }

    public void size(long bytes) {
        space.snapshotBytes(bytes);
    }

    /** Called when the store has the state of the newest snapshot. */
    synchronized void restored() {
        alerts = StoredAlerts.ids(machine.committed());
    }

    /** Records the members for the next snapshot. */
    synchronized void members(LogEntryProto applied) {
        members = applied;
    }

    /** Called on the thread that applies the log, after each entry. */
    public synchronized void applied(TermIndex at) {
        SimpleStateMachineStorage into = storage;
        // The newest snapshot may be sealed with a former log key, or the last attempt to take one has failed.
        boolean overdue = sealer.current() != sealedWith && at.getIndex() >= notBefore;
        if (into == null) {
            return;
        }
        View view = machine.committed();
        LogEntryProto named = members;
        boolean otherAlerts = !StoredAlerts.ids(view).equals(alerts);
        if (thread != null) {
            deferred = otherAlerts ? () -> start(into, view, named, at) : null;
        } else if (otherAlerts || overdue || isDue(SnapshotSettings.of(view, limits), view, at.getIndex())) {
            start(into, view, named, at);
        }
    }

    private void start(SimpleStateMachineStorage into, View view, @Nullable LogEntryProto named, TermIndex at) {
        SnapshotSettings pace = SnapshotSettings.of(view, limits);
        deferred = null;
        alerts = StoredAlerts.ids(view);
        last = at.getIndex();
        lookedAt = last;
        sealedWith = sealer.current();
        thread = Thread.ofPlatform().name("raft-snapshot").daemon().start(() -> take(into, view, named, at, pace));
    }

    private boolean isDue(SnapshotSettings pace, View view, long index) {
        if (pace.interval() == SnapshotSettings.NEVER || index - lookedAt < Math.min(pace.interval(), WORTH_IT)) {
            return false;
        }
        lookedAt = index;
        long entries = index - last;
        return entries >= pace.interval() || entries >= 2 * objects(view);
    }

    private static long objects(View view) {
        return Table.ALL.stream().mapToLong(view::count).sum();
    }

    private void take(SimpleStateMachineStorage into, View view, @Nullable LogEntryProto named, TermIndex at,
            SnapshotSettings pace) {
        long begun = System.nanoTime();
        try {
            if (!space.roomFor(space.snapshotBytes() + space.snapshotBytes() / 4)) {
                throw new IOException("too little space is left for it");
            }
            Path file = into.getSnapshotFile(at.getTerm(), at.getIndex()).toPath();
            Path group = file.resolveSibling("../").normalize();
            if (named != null) {
                SnapshotMembers.write(new GroupFiles(group), named);
            }
            MD5Hash digest = write(view, file);
            into.updateLatestSnapshot(
                    new SingleFileSnapshotInfo(new FileInfo(file, digest), at.getTerm(), at.getIndex()));
            timings.snapshotTaken(Duration.ofNanos(System.nanoTime() - begun));
            size(Files.size(file));
            removeOlder(file, at.getIndex(), pace.oldSnapshots());
            purge.accept(Math.max(0, at.getIndex() - pace.keptEntries()));
            LOG.info("raft: snapshot at entry {}, {} bytes", at.getIndex(), Files.size(file));
            dropKeys(group);
        } catch (IOException | RuntimeException e) {
            LOG.warn("raft: the snapshot at entry {} has failed, so the log keeps growing until a retry succeeds: {}",
                    at.getIndex(), e.toString());
            synchronized (this) {
                // The snapshot is tried again after a tenth of the usual number of entries.
                sealedWith = UNKNOWN;
                notBefore = at.getIndex() + Math.max(1, Math.min(pace.interval(), WORTH_IT) / 10);
            }
        } finally {
            synchronized (this) {
                thread = null;
                if (deferred != null) {
                    deferred.run();
                }
            }
        }
    }

    /**
     * Drops former log keys that no file has used at two snapshots in a row. By the second one, records that were being
     * written during the key change are on disk.
     */
    private void dropKeys(Path group) {
        SortedSet<Integer> former = sealer.former();
        if (former.isEmpty()) {
            return;
        }
        try {
            former.removeAll(new SealedWith(group).versions());
        } catch (IOException | StateException e) {
            LOG.warn("raft: old encryption keys of the log are kept, because the check whether files still need them"
                    + " has failed: {}", e.toString());
            former.clear();
        }
        former.stream().filter(unused::contains).forEach(sealer::drop);
        unused = former;
    }

    /** Writes the checksum file before the rename, so a snapshot with its final name always has one. */
    private MD5Hash write(View view, Path file) throws IOException {
        Path temporary = file.resolveSibling("snapshot.tmp");
        MessageDigest md5 = MD5FileUtil.newMD5();
        try {
            try (FileChannel channel = FileChannel.open(
                    temporary,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    StandardOpenOption.WRITE);
                    OutputStream out = new BufferedOutputStream(
                            new DigestOutputStream(new Guarded(Channels.newOutputStream(channel)), md5), 1 << 16)) {
                try (OutputStream content = sealer.snapshotTo(out)) {
                    machine.writeSnapshot(view, content);
                }
                out.flush();
                channel.force(true);
            }
            MD5Hash digest = MD5Hash.newInstance(md5.digest());
            MD5FileUtil.saveMD5File(file.toFile(), digest);
            DurableFiles.moveInto(temporary, file);
            return digest;
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    private static void removeOlder(Path newest, long index, long kept) throws IOException {
        Path directory = newest.resolveSibling("");
        try (Stream<Path> files = Files.list(directory)) {
            NavigableMap<Long, List<Path>> older =
                    files.filter(file -> index(file) >= 0 && index(file) < index)
                            .collect(Collectors.groupingBy(SnapshotTaker::index, TreeMap::new, Collectors.toList()));
            for (List<Path> snapshot : older.descendingMap().values().stream().skip(kept).toList()) {
                for (Path file : snapshot) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    /** Index of the last entry in a snapshot, by the name of its file or of its checksum; negative for other files. */
    private static long index(Path file) {
        String name = String.valueOf(file.getFileName());
        String snapshot = name.endsWith(MD5FileUtil.MD5_SUFFIX)
                ? name.substring(0, name.length() - MD5FileUtil.MD5_SUFFIX.length())
                : name;
        Matcher matcher = SimpleStateMachineStorage.SNAPSHOT_REGEX.matcher(snapshot);
        return matcher.matches() ? Long.parseLong(matcher.group(2)) : UNKNOWN;
    }

    /** Stops a snapshot that is being written; the next one is taken when the log is open again. */
    public void close(long millis) {
        Thread running;
        synchronized (this) {
            storage = null;
            deferred = null;
            running = thread;
        }
        if (running == null) {
            return;
        }
        running.interrupt();
        if (Threads.outlasts(running, Duration.ofMillis(millis))) {
            LOG.warn("raft: the snapshot writer did not stop within {} ms; continuing without waiting for it", millis);
        }
    }

    /** Fails before the snapshot uses up the space that the log needs. */
    private final class Guarded extends FilterOutputStream {

        private static final long EVERY = 1L << 20;

        private long untilLook = EVERY;

        Guarded(OutputStream out) {
            super(out);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            untilLook -= length;
            if (untilLook <= 0) {
                untilLook = EVERY;
                if (!space.roomFor(0)) {
                    throw new IOException("too little space is left for it");
                }
            }
            out.write(bytes, offset, length);
        }
    }
}
