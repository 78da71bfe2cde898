package io.osmia.executor.docker.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.Health;
import io.osmia.api.executor.NamespaceAtStart;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskExit;
import io.osmia.executor.docker.internal.ContainerTracker.Entry;
import io.osmia.executor.shared.HealthOutput;
import io.osmia.executor.shared.MountLabels;
import io.osmia.executor.shared.Pause;
import io.osmia.executor.shared.engine.ContainerEvents;
import io.osmia.executor.shared.engine.Pulls;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/** Controls one task's container. The engine has all of its state, so a new object can replace this one at any time. */
final class DockerController implements TaskController, NamespaceAtStart {

    static final String UNHEALTHY = "dockerexec: " + TaskExit.UNHEALTHY;
    static final String DESTROYED = "dockerexec: container destroyed";

    /** How long to wait for an event before asking the engine again, while it is available and while it is not. */
    private static final Duration LISTEN = Duration.ofSeconds(60);

    private static final Duration AWAY = Duration.ofSeconds(2);
    /** Replaces {@link #LISTEN} without a health check: {@link DockerWatch} notices an end whose event was lost. */
    private static final Duration UNCHECKED = Duration.ofMinutes(30);

    private static final Duration MAKING = Duration.ofMillis(50);
    private static final Duration KILL_BOUND = Duration.ofSeconds(10);

    private final DockerParts host;
    private final String id;
    private final String name;
    private final String specDigest;
    private final PauseContainer pause;
    private volatile ExecutorTask task;

    DockerController(DockerParts host, ExecutorTask task, String name, String specDigest) {
        this.host = host;
        this.id = task.id();
        this.name = name;
        this.specDigest = specDigest;
        this.pause = new PauseContainer(host, name);
        this.task = task;
    }

    @Override
    public void prepare() throws ExecutorException, InterruptedException {
        ContainerRequest request = ContainerRequest.of(host.files().mounted(task), specDigest);
        try {
            if (exists()) {
                return;
            }
            check(request);
            Images.Provided image = host.images().provide(task, request.image());
            if (!image.task().workload().mounts().equals(task.workload().mounts())) {
                request = ContainerRequest.of(host.files().mounted(image.task()), specDigest);
            }
            if (!task.network().isNone() && host.watch().hook().install()) {
                request.useHook(task);
            }
            host.adaptFileMounts(request, task);
            for (ObjectNode volume : Mounts.toCreate(task)) {
                host.containers().createVolume(volume);
            }
            host.writeFiles(task);
            create(request, image.notPulled());
        } catch (EngineException e) {
            throw e.ofTask(id, "prepare container " + name);
        }
    }

    private void check(ContainerRequest request) throws ExecutorException, InterruptedException {
        ApiVersion api = host.engine().api();
        if (api.compareTo(request.needs()) < 0) {
            throw ContainerRequest.refused(
                    task, request.why() + " needs an engine with API " + request.needs() + "; this one has " + api);
        }
    }

    private void create(ContainerRequest request, Optional<Pulls.Failure> notPulled)
            throws ExecutorException, InterruptedException {
        ObjectNode body = host.watch().logBound().bounded(host.containers(), request.body());
        long end = System.nanoTime() + host.engine().settings().work().toNanos();
        while (true) {
            try {
                Entry entry = host.tracker().of(name);
                long asked = host.tracker().now();
                JsonNode answer = host.containers().create(name, body);
                Optional<String> discarded = DiscardedLimits.limit(answer, task);
                if (discarded.isPresent()) {
                    host.containers().remove(name);
                    throw ContainerRequest.refused(task, "this node cannot enforce its limits: " + discarded.get());
                }
                entry.know(Container.created(answer.path("Id").asText(), name, body), asked);
                return;
            } catch (EngineException e) {
                if (e.notFound() && notPulled.isPresent()) {
                    throw new ExecutorException(
                            "docker: task " + id + ": no image " + request.image()
                                    + " here, and it could not be pulled: " + notPulled.get().why(),
                            notPulled.get().temporary(),
                            e);
                }
                if (!e.conflict() || System.nanoTime() > end) {
                    throw e;
                }
            }
            if (exists()) {
                return;
            }
            // An earlier, interrupted call is still creating the container.
            Pause.sleep(MAKING);
        }
    }

    /**
     * @throws ExecutorException when another container has this name
     */
    private boolean exists() throws ExecutorException, InterruptedException {
        Optional<Container> container = host.containers().inspect(name);
        if (container.isPresent() && !container.get().isOf(id)) {
            throw ContainerRequest.refused(
                    task, "a container that is not this task's has the name " + name + "; rename or remove it");
        }
        return container.isPresent();
    }

    @Override
    public long namespaceHolder() throws ExecutorException, InterruptedException {
        try {
            return pause.hold(task, specDigest);
        } catch (EngineException e) {
            throw e.ofTask(id, "make a network namespace with container " + pause.name());
        }
    }

    @Override
    public void releaseNamespace() throws ExecutorException, InterruptedException {
        remove(pause.name(), container -> container.pausesFor(id));
    }

    @Override
    public boolean connectsAtStart() throws ExecutorException, InterruptedException {
        try {
            return present(host.current(name)).hooked();
        } catch (EngineException e) {
            throw e.ofTask(id, "inspect container " + name);
        }
    }

    @Override
    public void start() throws ExecutorException, InterruptedException {
        start(_ -> {
            throw ExecutorException.temporary(
                    "docker: task " + id + ": container " + name + " was created anew, and is not connected yet");
        });
    }

    @Override
    public void start(Connector connector) throws ExecutorException, InterruptedException {
        try (ContainerEvents.Listener listener = host.containerEvents().listen(name)) {
            if (startOnce(connector)) {
                awaitHealthy(listener);
            }
        } catch (EngineException e) {
            if (pause.isMissed(e)) {
                throw new ExecutorException("docker: task " + id + ": container " + pause.name()
                        + ", which holds its network namespace, does not run", true, e);
            }
            throw e.ofTask(id, "start container " + name);
        }
    }

    /**
     * Starts the container unless it was started before. Returns whether it runs; the exit of a container that has
     * ended is reported by {@link #await}.
     */
    private boolean startOnce(Connector connector) throws ExecutorException, InterruptedException {
        Entry entry = host.tracker().of(name);
        int stops = entry.stops();
        entry.starting.lockInterruptibly();
        try {
            boolean broken = false;
            boolean renewed = false;
            while (true) {
                Container container = look();
                if (!container.created()) {
                    return !container.ended();
                }
                host.writeFiles(task);
                // The order matters: if a concurrent stop does not see this flag, the check below sees the stop.
                entry.startInDoubt = true;
                if (entry.stops() != stops) {
                    entry.startInDoubt = false;
                    if (renewed) {
                        host.containers().remove(name); // a concurrent removal may have seen no container
                    }
                    throw ExecutorException.permanent(
                            "docker: task " + id + ": container " + name + " was stopped before it was started");
                }
                try {
                    if (send(container, connector, entry, broken)) {
                        return true;
                    }
                    broken = true;
                } catch (EngineException e) {
                    if (renewed || !(container.hasRemains(e) || hasLostItsHook(container, e))) {
                        throw e;
                    }
                    renewed = true;
                    host.containers().remove(name);
                    prepare();
                }
            }
        } finally {
            entry.starting.unlock();
        }
    }

    /** The engine may have been replaced by one without CDI. */
    private boolean hasLostItsHook(Container container, EngineException failure)
            throws EngineException, InterruptedException {
        return container.hooked() && failure.kind() == EngineException.Kind.REFUSED && !host.watch().hook().install();
    }

    /**
     * Sends the start request. After a refusal it is certain that nothing was started; without a response it is not.
     *
     * @param again whether this is the second attempt. At the first one the broken connection may have been an old,
     *     idle one; at the second it was new, so the failure is reported
     * @return false when the connection broke: the caller has to check the container's state
     */
    private boolean send(Container container, Connector connector, Entry entry, boolean again)
            throws ExecutorException, InterruptedException {
        HookPipes pipes = new HookPipes(container.id(), connector);
        try {
            if (container.hooked()) {
                host.watch().hook().install(); // a reboot removes the device
                host.containers().start(name, pipes);
            } else {
                host.containers().start(name);
            }
            entry.startInDoubt = false;
            return true;
        } catch (EngineException e) {
            if (e.kind() == EngineException.Kind.REFUSED) {
                entry.startInDoubt = false;
            }
            if (e.kind() != EngineException.Kind.UNREACHABLE || again) {
                throw pipes.failure().orElse(e);
            }
            return false;
        }
    }

    /** Rule 6.15.6. */
    private void awaitHealthy(ContainerEvents.Listener listener) throws ExecutorException, InterruptedException {
        boolean checked = false;
        while (true) {
            Container container = look();
            if (container.health() == Health.UNHEALTHY) {
                host.containers().stop(name, task.workload().stopGracePeriod());
                throw ExecutorException
                        .permanent(UNHEALTHY + " " + name + HealthOutput.suffix(container.healthOutput()));
            }
            if (container.ended()
                    && container.exitCode() != 0
                    && container.health() != Health.HEALTHY
                    && (checked || container.health() == Health.STARTING)) {
                throw ExecutorException.permanent("docker: task " + id + ": container " + name
                        + " exited with code " + container.exitCode() + " before it was healthy");
            }
            if (container.health() != Health.STARTING || !container.running()) {
                return;
            }
            checked = true;
            listener.await(LISTEN);
        }
    }

    @Override
    public TaskExit await() throws ExecutorException, InterruptedException {
        try (ContainerEvents.Listener listener = host.containerEvents().listen(name)) {
            boolean away = false;
            for (boolean waited = false;; waited = true) {
                boolean told = false;
                try {
                    // After a wait without an event, that event may have been lost.
                    Container container = waited ? look() : present(host.current(name));
                    // An end before this call is reported as recovery reports it.
                    Optional<TaskExit> exit = exit(container, away || (waited && !host.watch().state().available()));
                    if (exit.isPresent()) {
                        return exit.get();
                    }
                    told = true;
                } catch (EngineException e) {
                    // An error of the engine does not mean that the container has ended.
                    if (e.kind() == EngineException.Kind.DETACHED) {
                        throw e.ofTask(id, "wait for container " + name);
                    }
                }
                away = !told;
                listener.await(told && host.watch().state().available() ? inspectionInterval() : AWAY);
            }
        }
    }

    private Duration inspectionInterval() {
        return host.tracker().known(name).filter(known -> known.health() == Health.NONE).isPresent() ? UNCHECKED
                : LISTEN;
    }

    /** The exit of the container; empty while it runs. */
    private Optional<TaskExit> exit(Container container, boolean engineWasAway)
            throws ExecutorException, InterruptedException {
        if (container.ended()) {
            return Optional.of(host.containers().exit(container, engineWasAway));
        }
        if (container.health() == Health.UNHEALTHY) {
            host.containers().stop(name, task.workload().stopGracePeriod());
            return Optional.of(look().exit());
        }
        return Optional.empty();
    }

    @Override
    public void shutdown() throws ExecutorException, InterruptedException {
        stop(() -> host.containers().stop(name, task.workload().stopGracePeriod()));
    }

    @Override
    public void terminate() throws ExecutorException, InterruptedException {
        stop(() -> host.containers().kill(name));
    }

    private interface Stop {
        void run() throws EngineException, InterruptedException;
    }

    private void stop(Stop stop) throws ExecutorException, InterruptedException {
        try (ContainerEvents.Listener listener = host.containerEvents().listen(name)) {
            if (neverStarts()) {
                return;
            }
            stop.run();
            long end = System.nanoTime() + KILL_BOUND.toNanos();
            while (runs()) {
                if (System.nanoTime() > end) {
                    throw ExecutorException.temporary("docker: task " + id + ": container " + name
                            + " has not ended yet; trying again");
                }
                listener.await(Duration.ofMillis(200));
            }
        } catch (EngineException e) {
            throw e.ofTask(id, "stop container " + name);
        }
    }

    /** Whether there is nothing to stop. Also prevents concurrent start calls from starting the container later. */
    private boolean neverStarts() throws EngineException, InterruptedException {
        Entry entry = host.tracker().of(name);
        entry.stopping();
        Optional<Container> container = own();
        if (container.isPresent() && container.get().created() && entry.startInDoubt) {
            // The engine may still execute an unanswered start request. Removing the container waits for it, and leaves
            // nothing to start.
            host.containers().remove(name);
            return true;
        }
        return container.isEmpty() || container.get().created() || container.get().ended();
    }

    private boolean runs() throws EngineException, InterruptedException {
        return own().filter(Container::running).isPresent();
    }

    /** The task's container; a different container with the same name is ignored. */
    private Optional<Container> own() throws EngineException, InterruptedException {
        return host.inspect(name).filter(container -> container.isOf(id));
    }

    @Override
    public void update(ExecutorTask changed) {
        task = changed;
    }

    @Override
    public void remove() throws ExecutorException, InterruptedException {
        shutdown();
        for (String volume : MountLabels.adoptedVolumes(task)) {
            try {
                host.containers().removeCreatorOf(volume);
            } catch (EngineException e) {
                throw new ExecutorException("docker: task " + id + ": " + e.getMessage(), true, e);
            }
        }
        remove(name, container -> container.isOf(id));
        // The pause container is always looked for, because the agent may know only the id of a task that it removes.
        releaseNamespace();
        host.files().remove(id);
        host.tracker().forget(name);
    }

    /** Removes the container if it is the task's own. Returns when it is gone. */
    private void remove(String container, Predicate<Container> own) throws ExecutorException, InterruptedException {
        try (ContainerEvents.Listener listener = host.containerEvents().listen(container)) {
            if (host.containers().inspect(container).filter(own).isEmpty()) {
                return;
            }
            host.containers().remove(container);
            long end = System.nanoTime() + KILL_BOUND.toNanos();
            while (host.containers().inspect(container).filter(own).isPresent()) {
                if (System.nanoTime() > end) {
                    throw ExecutorException.temporary("docker: task " + id + ": container " + container
                            + " is not removed yet; trying again");
                }
                listener.await(Duration.ofMillis(200));
            }
        } catch (EngineException e) {
            throw e.ofTask(id, "remove container " + container);
        }
    }

    private Container look() throws ExecutorException, InterruptedException {
        return present(host.inspect(name));
    }

    private Container present(Optional<Container> found) throws ExecutorException {
        return found.filter(container -> container.isOf(id))
                .orElseThrow(() -> ExecutorException.permanent(DESTROYED + " " + name));
    }

    @Override
    public Status status() {
        if (host.tracker().current(name).isEmpty() && host.watch().state().available()) {
            host.glance(name);
        }
        return host.tracker()
                .known(name)
                .filter(container -> container.isOf(id))
                .map(container -> container.status(task.ports()))
                .orElse(new Status("", OptionalLong.empty(), Instant.EPOCH, Health.NONE, List.of()));
    }

    @Override
    public void close() {
        // nothing to release
    }
}
