package io.osmia.api.executor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

/** The states of the workloads of a {@link SimpleExecutor}: a folder for each node, with a file for each task. Can be used by any thread. */
final class WorkloadFiles {

    private final Path folder;
    /** Opened at the next change of the workload. */
    private final Map<Id, CountDownLatch> changes = new ConcurrentHashMap<>();
    private volatile boolean closed;

    WorkloadFiles(Path folder) {
        this.folder = folder;
    }

    /** Names a workload. Both parts are safe as names of files. */
    record Id(String node, String task) {

        static Id of(String node, String task) throws ExecutorException {
            if (!node.matches("[a-z0-9]+") || !task.matches("[a-z0-9]+")) {
                throw ExecutorException.permanent("the ids of a task and its node must consist of a-z and 0-9");
            }
            return new Id(node, task);
        }
    }

    private Path file(Id id) {
        return folder.resolve(id.node()).resolve(id.task());
    }

    /** Hidden, so that it is not listed as a workload. */
    private Path startFile(Id id) {
        return file(id).resolveSibling("." + id.task() + ".started");
    }

    static ExecutorException detached() {
        return ExecutorException.temporary("the executor has left this node: it was uninstalled or replaced");
    }

    /** {@link Instant#EPOCH} before the start, and if the time is lost. */
    Instant startedAt(Id id) {
        try {
            if (Files.exists(startFile(id))) {
                return Instant.parse(Files.readString(startFile(id)));
            }
            // Only a workload that still runs can lack the start file. Its state was written at its start.
            return state(id) instanceof Recovery.Running ? Files.getLastModifiedTime(file(id)).toInstant()
                    : Instant.EPOCH;
        } catch (IOException | ExecutorException | DateTimeParseException e) {
            return Instant.EPOCH;
        }
    }

    /** Records the start of a prepared workload. Returns the state afterwards. */
    synchronized Recovery started(Id id, Instant at) throws ExecutorException {
        if (state(id) instanceof Recovery.Prepared) {
            try {
                Files.writeString(startFile(id), at.toString());
            } catch (IOException e) {
                throw failed(e);
            }
        }
        return change(id, Recovery.Prepared.class, new Recovery.Running());
    }

    Recovery state(Id id) throws ExecutorException {
        if (closed) {
            throw detached();
        }
        try {
            String[] words = Files.readString(file(id)).split(" ", 4);
            return switch (words[0]) {
                case "PREPARED" -> new Recovery.Prepared();
                case "ENDED" -> new Recovery.Exited(new TaskExit(
                        words[1].equals("-1") ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(words[1])),
                        words[3], Instant.parse(words[2])));
                // Also a file that a power cut has emptied: the executor then reports the end.
                default -> new Recovery.Running();
            };
        } catch (NoSuchFileException e) {
            return new Recovery.Gone();
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /** Ask for it before you look at the state: then no change is missed. */
    CountDownLatch nextChange(Id id) {
        return changes.computeIfAbsent(id, key -> new CountDownLatch(1));
    }

    private void wake(Id id) {
        CountDownLatch change = changes.remove(id);
        if (change != null) {
            change.countDown();
        }
    }

    /** Ends all waits. */
    void close() {
        closed = true;
        changes.keySet().forEach(this::wake);
    }

    private static String text(Recovery state) {
        return switch (state) {
            case Recovery.Prepared _ -> "PREPARED";
            case Recovery.Exited(TaskExit exit) ->
                "ENDED " + exit.code().orElse(-1) + " " + exit.at() + " " + exit.message();
            default -> "RUNNING";
        };
    }

    /** Does nothing if the workload is in another state. Returns the state afterwards. */
    synchronized Recovery change(Id id, Class<? extends Recovery> from, Recovery to) throws ExecutorException {
        Recovery present = state(id);
        if (!from.isInstance(present)) {
            return present;
        }
        try {
            Files.createDirectories(folder.resolve(id.node()));
            // the file is never seen half written, not even after a crash
            Path part = Files.writeString(file(id).resolveSibling("." + id.task()), text(to));
            Files.move(part, file(id), StandardCopyOption.ATOMIC_MOVE);
            wake(id);
            return to;
        } catch (IOException e) {
            throw failed(e);
        }
    }

    synchronized void delete(Id id) throws ExecutorException {
        try {
            Files.deleteIfExists(startFile(id));
            Files.deleteIfExists(file(id));
            wake(id);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    List<String> tasks(String nodeId) throws ExecutorException {
        if (closed) {
            throw detached();
        }
        try (Stream<Path> files = Files.list(folder.resolve(nodeId))) {
            return files.map(file -> file.getFileName().toString()).filter(name -> !name.startsWith(".")).toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private static ExecutorException failed(IOException e) {
        return new ExecutorException("the folder of the workloads cannot be used: " + e, true, e);
    }
}
