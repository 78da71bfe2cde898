package io.osmia.executor.process.internal;

import io.osmia.api.executor.Health;
import io.osmia.api.executor.TaskExit;
import io.osmia.os.AtomicFiles;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of the executor, by task id.
 *
 * <pre>
 * tasks/ID/stdout, stderr   output of the process; .head files contain the start of the remaining output
 * tasks/ID/times            when that output was written; see OutputTimes
 * tasks/ID/work             default working directory; exists once the task is prepared
 * tasks/ID/log              output of an isolated task, also with .head
 * tasks/ID/bundle, layer    configuration of an isolated task, and its changes to the file system
 * tasks/ID/start            see StartLock; not empty once a start was attempted
 * tasks/ID/health           last result of the health check, if there is one
 * tasks/ID/health.output    output of the check that made the task unhealthy
 * tasks/ID/stop             how a shutdown of the machine stops the task; see ShutdownStop
 * tasks/ID/ended            exists when no process of the task is left
 * run/ID                    ids of supervisor and process, written by the supervisor after the start
 * exit/ID                   exit status, written by the supervisor after the end
 * </pre>
 *
 * @param root the folder
 */
record TaskFiles(Path root) {

    private static final Logger LOG = LoggerFactory.getLogger(TaskFiles.class);

    /**
     * Only the node's user may access the folder: a task of another user starts in its own folder, but must not be able
     * to reach the output of other tasks, neither through {@code ..} nor by name.
     */
    private static final Set<PosixFilePermission> OWNER = PosixFilePermissions.fromString("rwx------");

    /** How often the removal of a folder is repeated when new files appear in it. */
    private static final int WALKS = 5;

    /** Last line of a complete run file. */
    private static final String WHOLE = "whole\n";

    /** The content of a run file. */
    record Run(ProcFs.Identity supervisor, ProcFs.Identity process, String boot) {}

    /** Whether the run file exists, even if it is incomplete. */
    boolean begun(String taskId) {
        return Files.exists(runFolder().resolve(taskId));
    }

    void create() throws IOException {
        for (String folder : List.of("tasks", "run", "exit")) {
            Files.createDirectories(root.resolve(folder), PosixFilePermissions.asFileAttribute(OWNER));
        }
    }

    /** Whether the executor's folder exists: without it the state of the tasks is unknown. */
    boolean present() {
        return Files.isDirectory(root.resolve("tasks"));
    }

    Path folder(String taskId) {
        return root.resolve("tasks").resolve(taskId);
    }

    Path output(String taskId, boolean stderr) {
        return folder(taskId).resolve(stderr ? "stderr" : "stdout");
    }

    Path times(String taskId) {
        return folder(taskId).resolve("times");
    }

    /** Exists if the task has truncated its output. Tasks that 1.3.0 has started can do that: they write to the files without a pipe. */
    Path truncated(String taskId) {
        return folder(taskId).resolve("truncated");
    }

    /** The files that grow while the task runs. */
    List<Path> outputs(String taskId) {
        return Stream.of(output(taskId, false), output(taskId, true), times(taskId), log(taskId)).filter(Files::exists)
                .toList();
    }

    /** Output of an isolated task, as conmon writes it. */
    Path log(String taskId) {
        return folder(taskId).resolve("log");
    }

    /** The folder with runc's configuration of an isolated task. */
    Path bundle(String taskId) {
        return folder(taskId).resolve("bundle");
    }

    Path work(String taskId) {
        return folder(taskId).resolve("work");
    }

    Path startLock(String taskId) {
        return folder(taskId).resolve("start");
    }

    Path runFolder() {
        return root.resolve("run");
    }

    Path exitFolder() {
        return root.resolve("exit");
    }

    /** Changes the owner of the working directory. */
    @FunctionalInterface
    interface Owning {
        void own(Path folder) throws IOException;
    }

    /**
     * Creates the task's folder. The working directory is renamed to its final name last: when it exists, everything
     * else does too, even after an interrupted attempt. No sync to disk is necessary, because processes do not survive
     * a power failure.
     */
    void prepare(String taskId, Owning owning) throws IOException {
        Path made = folder(taskId).resolve("work.new");
        try {
            Files.createDirectories(made, PosixFilePermissions.asFileAttribute(OWNER));
            owning.own(made);
            for (boolean stderr : new boolean[] {false, true}) {
                Files.write(output(taskId, stderr), new byte[0], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            }
            AtomicFiles.rename(made, work(taskId));
        } catch (IOException e) {
            if (!prepared(taskId)) {
                throw e;
            }
            // Another thread was faster.
        }
    }

    /** Creates the folder of an isolated task; otherwise like {@link #prepare}. */
    void prepareBundle(String taskId, String config) throws IOException {
        Path folder = folder(taskId);
        Files.createDirectories(bundle(taskId).resolve("rootfs"), PosixFilePermissions.asFileAttribute(OWNER));
        Files.createDirectories(folder.resolve("layer/work"), PosixFilePermissions.asFileAttribute(OWNER));
        // The mode of the upper folder becomes the mode of the task's root folder.
        Path upper = Files.createDirectories(folder.resolve("layer/upper"));
        Files.setPosixFilePermissions(upper, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(bundle(taskId).resolve("config.json"), config);
        Files.createDirectories(work(taskId), PosixFilePermissions.asFileAttribute(OWNER));
    }

    boolean prepared(String taskId) {
        return Files.isDirectory(work(taskId));
    }

    Optional<Run> run(String taskId) throws IOException {
        Optional<String> text = read(runFolder().resolve(taskId));
        if (text.isEmpty() || !text.get().endsWith(WHOLE)) {
            return Optional.empty();
        }
        Map<String, String> fields = new HashMap<>();
        text.get().lines().forEach(line -> {
            int equals = line.indexOf('=');
            if (equals > 0) {
                fields.put(line.substring(0, equals), line.substring(equals + 1));
            }
        });
        return Optional.of(new Run(
                identity(taskId, fields.get("supervisor")),
                identity(taskId, fields.get("process")),
                fields.getOrDefault("boot", "")));
    }

    private ProcFs.Identity identity(String taskId, @Nullable String text) throws IOException {
        String[] parts = text == null ? new String[0] : text.strip().split(" ");
        try {
            // If a process ended at once, its start time may be missing. It then matches no running process.
            return new ProcFs.Identity(Long.parseLong(parts[0]), parts.length > 1 ? Long.parseLong(parts[1]) : -1);
        } catch (IndexOutOfBoundsException | NumberFormatException e) {
            throw new IOException("damaged file " + runFolder().resolve(taskId), e);
        }
    }

    Optional<TaskExit> exit(String taskId) throws IOException {
        Path file = exitFolder().resolve(taskId);
        Optional<String> text = read(file);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        Instant at = Files.getLastModifiedTime(file).toInstant();
        try {
            return Optional.of(new TaskExit(OptionalInt.of(Integer.parseInt(text.get().strip())), "", at));
        } catch (NumberFormatException e) {
            return Optional.of(new TaskExit(OptionalInt.empty(), ExitWatch.UNKNOWN, at)); // the file is damaged, so the exit is unknown
        }
    }

    /** The last result of the task's health check. */
    Health health(String taskId) throws IOException {
        try {
            return read(folder(taskId).resolve("health")).map(Health::valueOf).orElse(Health.NONE);
        } catch (IllegalArgumentException e) {
            return Health.STARTING; // the file is damaged; the next check writes it again
        }
    }

    /** Replaces the file atomically. */
    void setHealth(String taskId, Health health) throws IOException {
        Path folder = Files.createDirectories(folder(taskId), PosixFilePermissions.asFileAttribute(OWNER));
        AtomicFiles.write(folder.resolve("health"), health.name());
    }

    String healthOutput(String taskId) throws IOException {
        try {
            return read(folder(taskId).resolve("health.output")).orElse("");
        } catch (CharacterCodingException e) {
            return ""; // a power cut has damaged the file
        }
    }

    void setHealthOutput(String taskId, String output) throws IOException {
        Path folder = Files.createDirectories(folder(taskId), PosixFilePermissions.asFileAttribute(OWNER));
        Files.writeString(folder.resolve("health.output"), output);
    }

    /** Replaces the file atomically, unless it has this content. */
    void setStop(String taskId, String line) throws IOException {
        Path file = folder(taskId).resolve("stop");
        if (!read(file).equals(Optional.of(line))) {
            AtomicFiles.write(file, line);
        }
    }

    /** Records that all processes of the task have ended, because their ids may be reused from now on. */
    void markEnded(String taskId) {
        try {
            if (begun(taskId) && !ended(taskId)) {
                Files.write(folder(taskId).resolve("ended"), new byte[0]);
            }
        } catch (IOException e) {
            LOG.debug("task {}: {}", taskId, e.toString()); // the disk may be full; the start time still distinguishes the process from others
        }
    }

    boolean ended(String taskId) {
        return Files.exists(folder(taskId).resolve("ended"));
    }

    private static Optional<String> read(Path file) throws IOException {
        try {
            return Optional.of(Files.readString(file));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    List<String> taskIds() throws IOException {
        try (Stream<Path> folders = Files.list(root.resolve("tasks"))) {
            return folders.map(f -> f.getFileName().toString()).sorted().toList();
        }
    }

    /** Removes all files of the task. Its folder is removed last, so that an interrupted removal can be detected. */
    void remove(String taskId) throws IOException {
        Files.deleteIfExists(runFolder().resolve(taskId));
        Files.deleteIfExists(exitFolder().resolve(taskId));
        Path folder = folder(taskId);
        if (!Files.exists(folder)) {
            return;
        }
        for (int walk = 1; !removed(folder, walk == WALKS); walk++) {
            LOG.debug("task {}: something was written to its folder while it was removed", taskId);
        }
    }

    /**
     * Removes a folder. Processes that are just ending may still delete or create files in it.
     *
     * @param last whether to throw if new files have appeared
     * @return false if new files have appeared
     */
    private static boolean removed(Path folder, boolean last) throws IOException {
        try {
            removeTree(folder);
            return true;
        } catch (DirectoryNotEmptyException e) {
            if (last) {
                throw e;
            }
            return false;
        }
    }

    private static void removeTree(Path folder) throws IOException {
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path visited, BasicFileAttributes attributes) throws IOException {
                // The task may have made its folders read-only, and the node may not be root.
                Files.setPosixFilePermissions(visited, OWNER);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                return e instanceof NoSuchFileException
                        ? FileVisitResult.CONTINUE
                        : super.visitFileFailed(file, e);
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.deleteIfExists(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path visited, @Nullable IOException e) throws IOException {
                Files.deleteIfExists(visited);
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
