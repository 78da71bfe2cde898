package ${package};

import io.osmia.api.executor.ExecutorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

/** The workloads of this machine: a folder for each node, with a file for each task. Can be used by any thread. */
final class Workloads {

    private final Path folder;
    /** Opened at the next change of the workload. */
    private final Map<Id, CountDownLatch> changes = new ConcurrentHashMap<>();

    Workloads(Path folder) {
        this.folder = folder;
    }

    /** The content of a file. */
    enum State {
        ABSENT,
        PREPARED,
        RUNNING,
        ENDED
    }

    /** Names a workload. Both parts are safe as names of files. */
    record Id(String node, String task) {

        static Id of(String node, String task) throws ExecutorException {
            if (!node.matches("[a-z0-9]+") || !task.matches("[a-z0-9]+")) {
                throw ExecutorException.permanent("the handle of the task has invalid ids");
            }
            return new Id(node, task);
        }
    }

    private Path file(Id id) {
        return folder.resolve(id.node()).resolve(id.task());
    }

    State state(Id id) throws ExecutorException {
        try {
            return State.valueOf(Files.readString(file(id)));
        } catch (NoSuchFileException e) {
            return State.ABSENT;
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

    /** As if every workload had changed. */
    void wakeAll() {
        changes.keySet().forEach(this::wake);
    }

    /** Does nothing if the workload is in another state. */
    synchronized void change(Id id, State from, State to) throws ExecutorException {
        if (state(id) != from) {
            return;
        }
        try {
            Files.createDirectories(file(id).getParent());
            // the file is never seen half written, not even after a crash
            Path part = Files.writeString(file(id).resolveSibling("." + id.task()), to.name());
            Files.move(part, file(id), StandardCopyOption.ATOMIC_MOVE);
            wake(id);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    synchronized void delete(Id id) throws ExecutorException {
        try {
            Files.deleteIfExists(file(id));
            wake(id);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    List<String> tasks(String nodeId) throws ExecutorException {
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
