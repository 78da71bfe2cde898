package io.osmia.agent.internal.journal;

import io.osmia.api.executor.TaskHandle;
import io.osmia.os.AtomicFiles;
import io.osmia.os.DurableFiles;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import javax.crypto.SecretKey;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tasks of this node on disk, so that the agent continues there after a restart (rule 6.12).
 *
 * <p>Two small files per task: {@code ID.task} (the task and the handle of its workload) changes rarely; {@code
 * ID.status} changes with each step. A task with probes also has {@code ID.probes}, and a paused one {@code ID.frozen}. Each write replaces the whole file by means of a temporary file and a rename. So
 * there is nothing to compact or repair, and an administrator can remove a single task.
 *
 * <p>Stopping, removing and reporting must work on a full or read-only disk. So a write that fails is kept in memory for
 * {@link #catchUp}, unless it is {@link Need#REQUIRED}.
 *
 * <p>Thread-safe, except that each task must be written by one thread at a time.
 */
public final class TaskJournal {

    private static final Logger LOG = LoggerFactory.getLogger(TaskJournal.class);
    private static final String TASK = ".task";
    private static final String STATUS = ".status";
    private static final String PROBES = ".probes";
    private static final String FROZEN = ".frozen";
    private static final String TEMPORARY = ".tmp";
    private static final Set<PosixFilePermission> OWNER = PosixFilePermissions.fromString("rw-------");

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}");

    /** How many files are written at once. */
    private static final int WRITERS = 8;

    public enum Need {
        /** The write survives a crash of this process, but not of the machine. */
        CACHED,
        /** It is on disk when the method returns, if the disk works. */
        DURABLE,
        /** As {@link #DURABLE}, and a failure is thrown. */
        REQUIRED
    }

    private interface Change {
        void apply() throws IOException;
    }

    private final Path directory;
    private final JournalFormat format;
    private final Instant reboot;
    /**
     * A virtual thread keeps its carrier thread while it uses a file. Thousands of tasks that start together would take all
     * carriers from the rest of the node.
     */
    private final Semaphore writers = new Semaphore(WRITERS);

    /** By the name of a file, its last change if that has failed. */
    private final Map<String, Change> backlog = new ConcurrentHashMap<>();

    private final SharedSync renames = new SharedSync(this::syncDirectory);

    /**
     * Creates the directory when it does not exist.
     *
     * @param reboot from {@link BootRecord}
     */
    public TaskJournal(Path directory, SecretKey key, Instant reboot) throws IOException {
        this.reboot = reboot;
        this.format = new JournalFormat(key);
        this.directory = DurableFiles.createDirectories(directory);
    }

    /** Whether the machine has rebooted since that time. */
    public boolean hasRebootedSince(Instant time) {
        return time.isAfter(Instant.EPOCH) && time.isBefore(reboot);
    }

    /** Whether the id is valid for a task: ids become file names. */
    public static boolean holds(String taskId) {
        return NAME.matcher(taskId).matches();
    }

    /**
     * All tasks, ordered by id. Unreadable files are logged and skipped: the manager sends the task again, and the
     * executor still lists its workload.
     */
    public List<JournalEntry> load() throws IOException {
        List<JournalEntry> entries = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*" + TASK)) {
            for (Path file : files) {
                load(file, entries);
            }
        }
        entries.sort(Comparator.comparing(entry -> entry.task().getId()));
        return entries;
    }

    private void load(Path file, List<JournalEntry> entries) {
        try {
            JournalEntry entry = format.readTask(read(file));
            entries.add(new JournalEntry(
                    entry.task(), entry.assigned(), entry.handle(), status(entry.task().getId(), entry.handle())));
        } catch (IOException e) {
            LOG.error("task journal: {} cannot be read ({}); waiting for the manager to send the task again",
                    file, e.getMessage());
        }
    }

    /**
     * A status file can be unreadable after a power failure, when only part of a write reached the disk. It may have
     * replaced a durable STARTING, so with a handle the status counts as STARTING: a workload that was started once is
     * not started again.
     */
    private @Nullable TaskStatus status(String taskId, @Nullable TaskHandle handle) {
        Path file = directory.resolve(taskId + STATUS);
        try {
            return Files.exists(file) ? format.readStatus(read(file)) : null;
        } catch (IOException e) {
            LOG.warn("task journal: {} cannot be read ({}); the task's state is read from its container or process"
                    + " instead", file, e.getMessage());
            return handle == null ? null : TaskStatus.newBuilder().setState(TaskState.STARTING).build();
        }
    }

    /** Also encrypts a file of 1.3.0 or earlier. */
    private byte[] read(Path file) throws IOException {
        byte[] stored = Files.readAllBytes(file);
        Optional<byte[]> converted = format.converted(stored);
        if (converted.isPresent()) {
            write(file.getFileName().toString(), converted.get(), Need.DURABLE);
        }
        return converted.orElse(stored);
    }

    /** Writes the task and its handle. */
    public void task(Task task, boolean assigned, @Nullable TaskHandle handle, Need need) throws IOException {
        write(task.getId() + TASK, format.task(task, assigned, handle), need);
    }

    /** Writes the status as the agent knows it. */
    public void status(String taskId, TaskStatus status, Need need) throws IOException {
        write(taskId + STATUS, format.status(status), need);
    }

    /** Writes the results of the task's probes. A failure leaves none, since outdated ones would misdirect traffic. */
    public void probes(String taskId, TaskStatus results) throws IOException {
        Files.deleteIfExists(directory.resolve(taskId + PROBES));
        replace(taskId + PROBES, format.status(results), false);
    }

    public Optional<TaskStatus> probes(String taskId) {
        try {
            return Optional.of(format.readStatus(read(directory.resolve(taskId + PROBES))));
        } catch (IOException missing) {
            return Optional.empty();
        }
    }

    /** Call it before the workload is frozen. A reboot ends that anyway, so the write is not durable. */
    public void frozen(String taskId) throws IOException {
        replace(taskId + FROZEN, new byte[0], false);
    }

    public void thawed(String taskId) throws IOException {
        Files.deleteIfExists(directory.resolve(taskId + FROZEN));
    }

    public boolean isFrozen(String taskId) {
        return Files.exists(directory.resolve(taskId + FROZEN));
    }

    /** Forgets the task. */
    public void delete(String taskId) {
        for (String suffix : List.of(FROZEN, PROBES, STATUS, TASK)) {
            change(taskId + suffix, () -> Files.deleteIfExists(directory.resolve(taskId + suffix)));
        }
    }

    private void write(String name, byte[] bytes, Need need) throws IOException {
        if (need == Need.REQUIRED) {
            backlog.remove(name);
            replace(name, bytes, true);
        } else {
            change(name, () -> replace(name, bytes, need == Need.DURABLE));
        }
    }

    private void change(String name, Change change) {
        backlog.remove(name); // waits for a repetition of the former change
        if (!succeeds(change)) {
            backlog.put(name, change);
        }
    }

    /** Repeats the changes that have failed, until one fails again. */
    public void catchUp() {
        for (String name : backlog.keySet()) {
            if (backlog.computeIfPresent(name, (_, change) -> succeeds(change) ? null : change) != null) {
                return;
            }
        }
    }

    private static boolean succeeds(Change change) {
        try {
            change.apply();
            return true;
        } catch (IOException e) {
            LOG.debug("task journal: a change is kept in memory: {}", e.toString());
            return false;
        }
    }

    private void replace(String name, byte[] bytes, boolean durable) throws IOException {
        writers.acquireUninterruptibly();
        try {
            writeAndRename(name, bytes, durable);
        } catch (IOException e) {
            Files.deleteIfExists(directory.resolve(name + TEMPORARY));
            throw e;
        } finally {
            writers.release();
        }
    }

    private void writeAndRename(String name, byte[] bytes, boolean durable) throws IOException {
        Path temporary = directory.resolve(name + TEMPORARY);
        try (FileChannel file = FileChannel.open(
                temporary,
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING),
                PosixFilePermissions.asFileAttribute(OWNER))) {
            ByteBuffer buffer = ByteBuffer.wrap(bytes);
            while (buffer.hasRemaining()) {
                file.write(buffer);
            }
            if (durable) {
                file.force(true);
            }
        }
        AtomicFiles.rename(temporary, directory.resolve(name));
        if (durable) {
            renames.await();
        }
    }

    /** A rename is durable only after the directory was synced. */
    private void syncDirectory() throws IOException {
        DurableFiles.sync(directory);
    }
}
