package io.osmia.agent.internal.attachments;

import io.osmia.agent.AttachedContainer;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.OtherContainers;
import io.osmia.api.executor.OtherContainers.Running;
import io.osmia.api.executor.OwnNamespace;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskExit;
import io.osmia.api.executor.TaskNetwork;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The controller of one attachment task. */
final class AttachmentController implements TaskController, OwnNamespace {

    private final String taskId;
    private final String container;
    private final TaskNetwork network;
    private final Supplier<List<OtherContainers>> engines;

    /** @param container name or id of the container */
    AttachmentController(String taskId, String container, TaskNetwork network,
            Supplier<List<OtherContainers>> engines) {
        this.taskId = taskId;
        this.container = container;
        this.network = network;
        this.engines = engines;
    }

    private ExecutorException trouble(IOException e) {
        return new ExecutorException("container " + container + ": " + e, true, e);
    }

    private Running find() throws ExecutorException, InterruptedException {
        List<OtherContainers> present = engines.get();
        if (present.isEmpty()) {
            throw ExecutorException
                    .temporary("container " + container + ": no container engine of this node is reachable");
        }
        for (OtherContainers engine : present) {
            Optional<Running> found = engine.running(container);
            if (found.isPresent()) {
                return found.get();
            }
        }
        throw ExecutorException.permanent("no container " + container + " runs on this node");
    }

    @Override
    public void prepare() throws ExecutorException, InterruptedException {
        long pid = find().pid();
        if (AttachedContainer.sharesOurs(pid)) {
            throw ExecutorException.permanent("container " + container
                    + " has no network of its own: start it without the network of its machine (--network host)");
        }
        Path own = Path.of(network.namespace());
        String all = String.valueOf(own.getFileName()).replace(taskId, "*");
        try (DirectoryStream<Path> connected = Files.newDirectoryStream(own.resolveSibling(""), all)) {
            for (Path other : connected) {
                if (!other.equals(own) && AttachedContainer.isIn(pid, other)) {
                    throw ExecutorException.permanent(
                            "container " + container
                                    + " is in a network of the cluster already, and can be in one only");
                }
            }
        } catch (IOException e) {
            throw trouble(e);
        }
    }

    @Override
    public long namespaceHolder() throws ExecutorException, InterruptedException {
        return find().pid();
    }

    @Override
    public void start() throws ExecutorException, InterruptedException {
        try {
            Optional<AttachedContainer> begun = AttachedContainer.read(network);
            if (begun.isPresent()) {
                begun.get().point(network);
            } else {
                Running found = find();
                AttachedContainer.of(found.pid(), found.resolvConf()).begin(network);
            }
        } catch (IOException e) {
            throw trouble(e);
        }
    }

    /** Polls each second, since there is no notification for the end of a process that is not a child. */
    @Override
    public TaskExit await() throws ExecutorException, InterruptedException {
        while (attached().filter(attached -> attached.runs(network)).isPresent()) {
            TimeUnit.SECONDS.sleep(1);
        }
        shutdown();
        return new TaskExit(OptionalInt.of(0), "", Instant.now());
    }

    private Optional<AttachedContainer> attached() throws ExecutorException {
        try {
            return AttachedContainer.read(network);
        } catch (IOException e) {
            throw trouble(e);
        }
    }

    /**
     * Restores the container's name servers. The node removes the interfaces afterwards, as for any task that has
     * ended.
     */
    @Override
    public void shutdown() throws ExecutorException {
        Optional<AttachedContainer> attached = attached();
        try {
            if (attached.isPresent()) {
                attached.get().end(network);
            }
        } catch (IOException e) {
            throw trouble(e);
        }
    }

    @Override
    public void terminate() throws ExecutorException {
        shutdown();
    }

    @Override
    public void remove() throws ExecutorException {
        shutdown();
    }

    @Override
    public void update(ExecutorTask task) {
        // An attachment does not change.
    }

    @Override
    public Status status() {
        try {
            OptionalLong pid = AttachedContainer.read(network).map(AttachedContainer::pid).map(OptionalLong::of)
                    .orElseGet(OptionalLong::empty);
            return new Status(container, pid, Instant.EPOCH);
        } catch (IOException e) {
            return new Status(container, OptionalLong.empty(), Instant.EPOCH);
        }
    }

    @Override
    public void close() {
        // This controller holds no resources.
    }
}
