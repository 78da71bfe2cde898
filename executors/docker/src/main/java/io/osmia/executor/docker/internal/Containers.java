package io.osmia.executor.docker.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.osmia.api.executor.OtherContainers;
import io.osmia.api.executor.TaskExit;
import io.osmia.executor.shared.ContainerLabels;
import io.osmia.executor.shared.MountLabels;
import io.osmia.executor.shared.Pause;
import io.osmia.executor.shared.engine.EngineFormats;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Operations on the engine's containers, by name. They succeed when their effect exists already. */
final class Containers {

    /** Additional time that the engine may need after the grace period until a container has ended. */
    private static final Duration KILL = Duration.ofSeconds(30);

    /** Time that the engine may need to report the cause of an end after the end itself; much on a busy machine. */
    private static final Duration LATE = Duration.ofSeconds(5);

    private static final Duration POLL = Duration.ofMillis(50);

    private static final Duration JUST_NOW = Duration.ofSeconds(10);

    /** The engine remembers so many events, and none from before its start. */
    private static final int KEPT_EVENTS = 256;

    private final Engine engine;
    private final Semaphore heavy;

    Containers(Engine engine) {
        this.engine = engine;
        this.heavy = new Semaphore(engine.settings().parallel(), true);
    }

    Optional<Container> inspect(String name) throws EngineException, InterruptedException {
        return look(name).map(Container::of);
    }

    /** Finds a running container, including containers that this executor did not create. */
    Optional<OtherContainers.Running> running(String name) throws EngineException, InterruptedException {
        return look(name)
                .filter(found -> found.path("State").path("Pid").asLong() > 0)
                .map(found -> new OtherContainers.Running(
                        found.path("State").path("Pid").asLong(),
                        found.path("ResolvConfPath").asText()));
    }

    Optional<JsonNode> look(String name) throws EngineException, InterruptedException {
        return engine.lookUp(path(name, "/json"), "inspect container " + name);
    }

    /**
     * Returns the container, or its state a moment later if that may contain more: the engine learns from separate
     * events that a container has ended and that its memory limit was the cause.
     */
    Container settled(Container seen) throws EngineException, InterruptedException {
        if (seen.endMayBeUnseen()) {
            return sawEnd(seen, engine.get("/info", "report its time")) ? seen : seen.withUnseenEnd();
        }
        if (!seen.mayBeOutOfMemory() || seen.finishedAt().isBefore(Instant.now().minus(JUST_NOW))) {
            return seen;
        }
        Container latest = seen;
        for (long end = System.nanoTime() + LATE.toNanos(); latest.mayBeOutOfMemory() && System.nanoTime() < end;) {
            Pause.sleep(POLL);
            latest = inspect(seen.name()).filter(again -> again.id().equals(seen.id())).orElse(seen);
        }
        return latest;
    }

    /**
     * Whether the engine has seen the end of the container. If so, there is an event for it, recorded before the state
     * changes to ended. The end of the time range has to come from the engine's own clock: if it were in the future
     * there, the engine would wait for more events.
     */
    private boolean sawEnd(Container ended, JsonNode info) throws EngineException, InterruptedException {
        String filters = Query.filters(Map.of("container", List.of(ended.id()), "event", List.of("die")));
        String path = pastEvents(info) + "&filters=" + filters;
        return engine.get(path, "report how " + ended.name() + " ended").isObject();
    }

    private static String pastEvents(JsonNode info) {
        return "/events?since=1&until="
                + EngineFormats.seconds(EngineFormats.instant(info.path("SystemTime").asText()));
    }

    /**
     * The exit of an ended container. Without {@code live-restore}, an engine that stops takes its containers along, and many programs
     * then end with 0. So that code counts only if the engine has not restarted since (rule 6.14.10).
     *
     * @param away whether the engine is known to have been unavailable around the end
     */
    TaskExit exit(Container ended, boolean away) throws EngineException, InterruptedException {
        TaskExit exit = settled(ended).exit();
        boolean withEngine = exit.message().isEmpty() && (ended.exitCode() == 0 ? hasRestartedSince(ended, away)
                : away && !hasLiveRestore(engine.get("/info", "report its settings")));
        return withEngine ? new TaskExit(exit.code(), TaskExit.ENGINE_STOPPED, exit.at(), true) : exit;
    }

    private boolean hasRestartedSince(Container ended, boolean away) throws EngineException, InterruptedException {
        JsonNode info = engine.getOnNewConnection("/info", "report its time");
        return !hasLiveRestore(info) && !sawEnd(ended, info)
                && (away || engine.count(pastEvents(info), "report its events") < KEPT_EVENTS);
    }

    private static boolean hasLiveRestore(JsonNode info) {
        return info.path("LiveRestoreEnabled").asBoolean(true);
    }

    /**
     * The containers of the node's tasks: name, task id and digest. A task of which only the pause container is left
     * counts too, so that the pause container is removed.
     */
    List<Listed> list(String nodeId) throws EngineException, InterruptedException {
        String filters = Query.filters(
                Map.of("label",
                        List.of(Labels.SPEC_DIGEST, ContainerLabels.NODE_ID + "=" + nodeId)));
        Set<Listed> found = new LinkedHashSet<>();
        for (JsonNode node : engine.get("/containers/json?all=1&filters=" + filters, "list its containers")) {
            Map<String, String> labels = Container.labels(node.path("Labels"));
            String name = Query.name(node);
            String digest = labels.getOrDefault(Labels.SPEC_DIGEST, "");
            if (labels.containsKey(ContainerLabels.TASK_ID)) {
                found.add(new Listed(name, labels.get(ContainerLabels.TASK_ID), digest));
            } else if (labels.containsKey(Labels.PAUSES_FOR)) {
                found.add(new Listed(PauseContainer.container(name), labels.get(Labels.PAUSES_FOR), digest));
            }
        }
        return List.copyOf(found);
    }

    /** An entry of the list of containers. */
    record Listed(String name, String taskId, String specDigest) {}

    /**
     * Creates a container.
     *
     * @return the engine's response
     * @throws EngineException with a conflict when a container of that name exists
     */
    JsonNode create(String name, ObjectNode body) throws EngineException, InterruptedException {
        String path = "/containers/create?name=" + Query.encode(name);
        return heavily(() -> engine.post(path, body, engine.settings().work(), "create container " + name)).body();
    }

    /**
     * Starts the container. Call this only for a container that was never started, because the engine would restart an
     * ended one. It sends only one request: after {@link EngineException.Kind#UNREACHABLE} the caller has to check the
     * container's state before trying again.
     */
    void start(String name) throws EngineException, InterruptedException {
        heavily(() -> sendStart(name));
    }

    /** The same for a container with the {@link NetworkHook}. */
    void start(String name, HookPipes pipes) throws EngineException, InterruptedException {
        heavily(() -> pipes.during(() -> sendStart(name)));
    }

    private Engine.Answer sendStart(String name) throws EngineException, InterruptedException {
        return engine.postOnce(path(name, "/start"), engine.settings().work(), "start container " + name);
    }

    private Engine.Answer heavily(Verb verb) throws EngineException, InterruptedException {
        if (!heavy.tryAcquire(engine.settings().work().toMillis(), TimeUnit.MILLISECONDS)) {
            throw EngineException.refused(503, "the " + engine.settings().parallel()
                    + " containers ahead of this one were not created or started within "
                    + engine.settings().work().toSeconds() + " s");
        }
        try {
            return verb.run();
        } finally {
            heavy.release();
        }
    }

    /** Stops the container: it is killed after the grace period. Returns when it has ended. */
    void stop(String name, Duration grace) throws EngineException, InterruptedException {
        long seconds = grace.plusMillis(999).toSeconds();
        Duration bound = grace.plus(KILL);
        unlessGone(() -> engine.post(path(name, "/stop?t=" + seconds), null, bound, "stop container " + name));
    }

    /** Kills the container. Returns when it has ended. */
    void kill(String name) throws EngineException, InterruptedException {
        unlessGone(() -> engine.post(path(name, "/kill?signal=KILL"), null, KILL, "kill container " + name));
    }

    void signal(String name, String signal) throws EngineException, InterruptedException {
        engine.postOnce(
                path(name, "/kill?signal=" + Query.encode(signal)),
                engine.settings().call(),
                "signal container " + name);
    }

    void pause(String name) throws EngineException, InterruptedException {
        engine.postOnce(path(name, "/pause"), engine.settings().call(), "pause container " + name);
    }

    void unpause(String name) throws EngineException, InterruptedException {
        engine.postOnce(path(name, "/unpause"), engine.settings().call(), "unpause container " + name);
    }

    /** Fetches the resource usage once; the engine may need two seconds for that. */
    JsonNode statistics(String name, Duration bound) throws EngineException, InterruptedException {
        return engine.get(
                path(name, "/stats?stream=0&one-shot=1"), bound, "report the resource usage of container " + name);
    }

    /** Removes the container and its anonymous volumes, even if it is running. */
    void remove(String name) throws EngineException, InterruptedException {
        unlessGone(() -> engine.delete(
                path(name, "?force=1&v=1"), engine.settings().work(), "remove container " + name));
    }

    /**
     * Removes the ended task for which the engine has created an anonymous volume. Later, when no other container has the volume, that
     * removal would delete it.
     */
    void removeCreatorOf(String volume) throws EngineException, InterruptedException {
        String filters = Query.filters(
                Map.of("volume", List.of(volume), "label", List.of(Labels.SPEC_DIGEST), "status", List.of("exited")));
        for (JsonNode user : engine.get("/containers/json?all=1&filters=" + filters, "list the users of " + volume)) {
            if (!user.path("Labels").has(MountLabels.ADOPTED)) {
                String name = Query.name(user);
                unlessGone(() -> engine.delete(path(name, ""), engine.settings().work(), "remove container " + name));
            }
        }
    }

    void createVolume(ObjectNode body) throws EngineException, InterruptedException {
        engine.post("/volumes/create", body, engine.settings().work(),
                "create volume " + body.path("Name").asText());
    }

    private static String path(String name, String verb) {
        return "/containers/" + Query.encode(name) + verb;
    }

    /** A request to the engine. */
    interface Verb {
        Engine.Answer run() throws EngineException, InterruptedException;
    }

    /** Treats containers that do not exist, do not run or are being removed as stopped. */
    private static void unlessGone(Verb verb) throws EngineException, InterruptedException {
        try {
            verb.run();
        } catch (EngineException e) {
            if (!e.notFound() && !e.conflict()) {
                throw e;
            }
        }
    }
}
