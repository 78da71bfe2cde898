package io.osmia.executor.podman.internal;

import com.google.gson.JsonObject;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.Health;
import io.osmia.api.executor.Mount;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskExit;
import io.osmia.executor.podman.internal.ContainerState.Phase;
import io.osmia.executor.shared.HealthOutput;
import io.osmia.executor.shared.SignalNumbers;
import io.osmia.executor.shared.engine.ContainerEvents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Controls one task's container. Podman has all of its state, so a new object can replace this one at any time. */
final class PodmanController implements TaskController {

    /**
     * Interval for checking a container without events. The second value applies while events are not being received.
     */
    private static final Duration LOOK = Duration.ofMinutes(10);
    private static final Duration LOOK_WITHOUT_EVENTS = Duration.ofSeconds(1);
    private static final Duration KILL_BOUND = Duration.ofSeconds(15);
    private static final Duration KILL_AGAIN = Duration.ofSeconds(2);

    /** Time limit for reading a status that is not cached. */
    private static final Duration GLANCE = Duration.ofMillis(90);

    private final PodmanParts host;
    private final String name;
    private final String specDigest;
    private volatile ExecutorTask task;

    PodmanController(PodmanParts host, ExecutorTask task, String name, String specDigest) {
        this.host = host;
        this.task = task;
        this.name = name;
        this.specDigest = specDigest;
    }

    /** The task's container; a different container with the same name is ignored. */
    private Optional<ContainerState> look() throws ExecutorException, InterruptedException {
        return host.containers().inspect(name).filter(found -> found.taskId().equals(task.id()));
    }

    @Override
    public void prepare() throws ExecutorException, InterruptedException {
        ExecutorTask now = task;
        Images.Local image;
        try {
            image = host.images().get(now.workload().image(), now.workload().registryAuth());
            makeVolumes(now);
            makeSources(now);
        } catch (UnavailableException e) {
            throw e;
        } catch (ExecutorException e) {
            if (look().isPresent()) {
                return; // the container was created before its image was removed
            }
            throw e;
        }
        DiscardedLimits.check(host.api(), now);
        HealthSettings health = HealthSettings.of(now.workload().healthCheck(), image.healthCheck());
        JsonObject request = ContainerRequest.of(host.images().withVolumes(now, image), specDigest, image.name(),
                health, host.network());
        HostGateway.resolveIn(request);
        LogSettings.bound(request);
        LogSettings.adaptToDefaultDriver(request, host.api().info());
        Limits.adaptTo(Path.of("/sys/fs/cgroup/cgroup.controllers"), request);
        DockerDefaults.addTo(request, host.api().socket());
        host.files().write(now);
        Mounts.addFiles(request, host.files().mounts(now));
        if (!now.network().isNone()) {
            hostsFile().write(now);
            hostsFile().addTo(request);
        }
        // Does not check first whether the container exists: Podman does that, and it saves one call per task.
        Optional<JsonObject> made = host.containers().create(name, request, task.id(), health);
        if (made.isPresent()) {
            keepIfItHolds(made.get(), now);
        } else if (look().isEmpty()) {
            throw Refusals.never("container name " + name + " is taken by a container that is not task " + task.id());
        }
    }

    private HostsFile hostsFile() {
        return new HostsFile(host.files().folder().resolveSibling("hosts").resolve(task.id()));
    }

    private void keepIfItHolds(JsonObject made, ExecutorTask now) throws ExecutorException, InterruptedException {
        try {
            DiscardedLimits.check(made, now);
        } catch (ExecutorException e) {
            host.containers().delete(name, task);
            throw e;
        }
    }

    private void makeVolumes(ExecutorTask now) throws ExecutorException, InterruptedException {
        for (JsonObject request : Mounts.volumesToMake(now.workload().mounts())) {
            String volume = Json.text(request, "Name");
            if (host.api().get(PodmanApi.at("volumes", volume, "json"), Containers.BOUND).ok()) {
                continue;
            }
            Answer made = host.api().post(PodmanApi.at("volumes", "create"), request, Containers.BOUND);
            if (!made.ok() && !host.api().get(PodmanApi.at("volumes", volume, "json"), Containers.BOUND).ok()) {
                throw Refusals.of(name, "make volume " + volume, made);
            }
        }
    }

    /** Creates missing sources of bind mounts. Podman's API cannot do that, but Podman runs on this machine. */
    private void makeSources(ExecutorTask now) throws ExecutorException {
        for (Mount mount : now.workload().mounts()) {
            if (mount.type() == Mount.Type.BIND && mount.bind().createMountpoint()) {
                try {
                    Files.createDirectories(Path.of(mount.source()));
                } catch (IOException e) {
                    throw new ExecutorException(
                            "podman: container " + name + ": cannot make folder " + mount.source() + " to mount: " + e,
                            false, e);
                }
            }
        }
    }

    @Override
    public void start() throws ExecutorException, InterruptedException {
        if (!task.files().isEmpty() && look().filter(found -> found.phase() == Phase.PREPARED).isPresent()) {
            host.files().write(task);
        }
        if (!task.network().isNone()) {
            hostsFile().write(task);
        }
        host.containers().start(name, task.id());
        try (ContainerEvents.Listener listener = host.containerEvents().listen(name)) {
            while (true) {
                ContainerState state = look().orElseThrow(this::missing);
                if (state.ended() && !state.healthy() && !state.unhealthy() && state.exitCode() != 0) {
                    throw Refusals.never(
                            "container " + name + " exited with code " + state.exitCode() + " before it was healthy");
                }
                if (host.health().unhealthy(name, state)) {
                    stop(stopSignal(), task.workload().stopGracePeriod());
                    throw Refusals.never(
                            "container " + name + ": " + TaskExit.UNHEALTHY
                                    + HealthOutput.suffix(state.healthOutput()));
                }
                if (state.ended() || (state.runs() && state.healthy())) {
                    return;
                }
                awaitNews(listener, state);
            }
        }
    }

    private ExecutorException missing() {
        return Refusals.never("container " + name + " does not exist");
    }

    /** Waits for a change of the container, or until the next health check is due, and then runs that check. */
    private void awaitNews(ContainerEvents.Listener listener, ContainerState state)
            throws ExecutorException, InterruptedException {
        Duration look = host.watch().receivesEvents() ? LOOK : LOOK_WITHOUT_EVENTS;
        Duration due = host.health().untilDue(name, state);
        listener.await(due.compareTo(look) < 0 ? due : look);
        host.health().runIfDue(name, state);
    }

    @Override
    public TaskExit await() throws ExecutorException, InterruptedException {
        try (ContainerEvents.Listener listener = host.containerEvents().listen(name)) {
            while (true) {
                try {
                    ContainerState state = look().orElseThrow(this::missing);
                    if (state.ended()) {
                        return host.health().exit(name, state);
                    }
                    if (host.health().unhealthy(name, state)) {
                        stop(stopSignal(), task.workload().stopGracePeriod());
                        return look().map(end -> host.health().exit(name, end)).orElseGet(
                                () -> new TaskExit(OptionalInt.empty(), TaskExit.UNHEALTHY, Instant.now()));
                    }
                    awaitNews(listener, state);
                } catch (UnavailableException e) {
                    if (host.api().isClosed()) {
                        throw e;
                    }
                    listener.await(LOOK_WITHOUT_EVENTS);
                }
            }
        }
    }

    private int stopSignal() throws ExecutorException {
        return task.workload().stopSignal().isEmpty() ? 0 : ContainerRequest.stopSignal(task.workload());
    }

    @Override
    public void shutdown() throws ExecutorException, InterruptedException {
        host.containers().halt(name);
        stop(stopSignal(), task.workload().stopGracePeriod());
    }

    @Override
    public void terminate() throws ExecutorException, InterruptedException {
        host.containers().halt(name);
        stop(SignalNumbers.KILL, Duration.ZERO);
    }

    /**
     * @param signal 0 for the image's stop signal, which Podman knows
     */
    private void stop(int signal, Duration grace) throws ExecutorException, InterruptedException {
        boolean asked = false;
        Instant killAt = Instant.now().plus(grace);
        Instant giveUpAt = killAt.plus(KILL_BOUND);
        try (ContainerEvents.Listener listener = host.containerEvents().listen(name)) {
            while (true) {
                ContainerState state = look().orElse(null);
                if (state == null || !state.runs()) {
                    return;
                }
                if (state.phase() == Phase.PAUSED) {
                    host.containers().unpause(name);
                }
                Instant now = Instant.now();
                if (now.isAfter(giveUpAt)) {
                    throw ExecutorException.temporary(
                            "podman: container " + name + " has not ended after the kill signal; trying again");
                }
                boolean kill = asked && !now.isBefore(killAt);
                int next = kill ? SignalNumbers.KILL : signal == 0 ? state.stopSignal() : signal;
                if ((kill || !asked) && !host.containers().signal(name, next)) {
                    return;
                }
                asked = true;
                Duration left = Duration.between(Instant.now(), killAt);
                listener.await(left.isPositive() && left.compareTo(KILL_AGAIN) < 0 ? left : KILL_AGAIN);
            }
        }
    }

    @Override
    public void update(ExecutorTask changed) throws ExecutorException {
        this.task = changed;
    }

    @Override
    public void remove() throws ExecutorException, InterruptedException {
        shutdown();
        Optional<ContainerState> there = host.containers().inspect(name);
        if (there.isPresent() && !there.get().taskId().equals(task.id())) {
            host.containers().forget(name);
        } else {
            // Also called when there is no container: it removes the remains of an interrupted creation.
            host.containers().delete(name, task);
        }
        host.health().forget(name);
        host.files().remove(task.id());
        hostsFile().remove();
    }

    @Override
    public Status status() {
        return host.containers().glance(name, GLANCE)
                .filter(state -> state.taskId().equals(task.id()))
                .map(state -> new Status(
                        state.id(),
                        state.processId(),
                        state.startedAt(),
                        state.healthNow(),
                        state.published(task.ports())))
                .orElseGet(() -> new Status("", OptionalLong.empty(), Instant.EPOCH, Health.NONE, List.of()));
    }

    @Override
    public void close() {
        // nothing to release
    }
}
