package io.osmia.executor.shared;

import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.FileRenewal;
import io.osmia.api.executor.Mount;
import io.osmia.api.program.Program;
import io.osmia.api.program.ProgramResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The secrets and configs of tasks as files of this machine. The workload sees each one through a read-only mount, so
 * nothing of it gets into a container's layer. The files are in memory, in a folder that only root can enter. Their paths
 * follow from the task id, so that another executor or a later run of the node finds them.
 *
 * @param folder a folder for the files of all tasks; is created if necessary
 */
public record MountedFiles(Path folder) {

    /** The folder for all executors of a machine. */
    public static final MountedFiles SHARED = new MountedFiles(Path.of("/run/osmia/files"));

    private static final FileAttribute<?> OWNER =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    private static final Set<String> IN_MEMORY = Set.of("tmpfs", "ramfs");

    private Path folder(String taskId) {
        return folder.resolve(taskId);
    }

    /** The mounts that make the files visible in the workload; {@link #write} has to come first. */
    public List<Mount> mounts(ExecutorTask task) throws ExecutorException, InterruptedException {
        return TaskFolder.of(folder(task.id()), task).mounts();
    }

    /** The task with these mounts after its own ones. */
    public ExecutorTask mounted(ExecutorTask task) throws ExecutorException, InterruptedException {
        List<Mount> mounts = new ArrayList<>(task.workload().mounts());
        mounts.addAll(mounts(task));
        return task.with(task.workload().toBuilder().mounts(mounts).build());
    }

    /**
     * Writes the files that do not exist. Call it again before a start, because the machine may have been restarted since
     * the workload was prepared.
     */
    public void write(ExecutorTask task) throws ExecutorException, InterruptedException {
        if (task.files().isEmpty()) {
            return;
        }
        try {
            Files.createDirectories(folder, OWNER);
            if (!inMemory()) {
                mount(task);
            }
            TaskFolder.of(Files.createDirectories(folder(task.id()), OWNER), task).writeMissing();
        } catch (ClosedByInterruptException e) {
            Thread.interrupted();
            throw new InterruptedException();
        } catch (IOException e) {
            boolean denied = e instanceof AccessDeniedException || !"root".equals(System.getProperty("user.name"));
            throw new ExecutorException(
                    "task " + task.id() + ": its secrets and configs cannot be written to " + folder + ": "
                            + (denied ? "the node has to run as root" : e.toString()),
                    !denied,
                    e);
        }
    }

    /** See {@link FileRenewal#renewFiles}. */
    public void renew(ExecutorTask task, FileRenewal.Notification notification)
            throws ExecutorException, InterruptedException {
        try {
            TaskFolder.of(folder(task.id()), task).renew(notification);
        } catch (IOException e) {
            throw new ExecutorException("task " + task.id() + ": its secrets cannot be renewed: " + e, true, e);
        }
    }

    private boolean inMemory() throws IOException {
        return IN_MEMORY.contains(Files.getFileStore(folder).type());
    }

    /** Mounts a tmpfs at the folder. Rarely needed, because {@code /run} is usually in memory. */
    private void mount(ExecutorTask task) throws ExecutorException, IOException, InterruptedException {
        ProgramResult mount = Program.of(mounting(folder)).mergeErrors().run(Program.NO_TIME_LIMIT);
        if (!mount.succeeded() || !inMemory()) {
            throw ExecutorException.permanent("task " + task.id() + ": its secrets have to be in memory, but " + folder
                    + " is on a disk, and no tmpfs can be mounted there: " + mount.output().strip());
        }
    }

    /** The command that mounts a tmpfs at the folder, once even if several executors do this at the same time. */
    static List<String> mounting(Path folder) {
        return List.of(
                "flock", folder.toString(), "sh", "-c",
                "mountpoint -q \"$1\" || mount -t tmpfs -o mode=0700,nosuid,nodev,noexec osmia \"$1\"",
                "sh", folder.toString());
    }

    /** Removes the files of a task, if there are any. */
    public void remove(String taskId) throws ExecutorException {
        Path own = folder(taskId);
        if (!Files.exists(own)) {
            return; // also when this node may not enter the folder, and so has not written anything
        }
        try (Stream<Path> files = Files.walk(own)) {
            for (Path file : files.toList().reversed()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException | UncheckedIOException e) {
            throw new ExecutorException("task " + taskId + ": " + own + " cannot be removed: " + e, true, e);
        }
    }
}
