package io.osmia.executor.podman.internal;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.OtherContainers;
import io.osmia.executor.shared.ContainerLabels;
import io.osmia.executor.shared.MountLabels;
import io.osmia.executor.shared.Pause;
import io.osmia.executor.shared.engine.ContainerEvents;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Operations on containers, by name. Podman would restart a container that has ended, so a start must not simply be
 * repeated: while a start is in progress no second one begins, and it continues when its caller is interrupted.
 */
final class Containers {

    static final Duration BOUND = Duration.ofSeconds(15);
    private static final int LOOKS = 3;
    private static final Duration LONG_BOUND = Duration.ofSeconds(60);
    private static final Duration PAUSE = Duration.ofMillis(200);

    /** How long before the end of a killed container the request to kill it may have been made. */
    private static final Duration KILLED_BEFORE = Duration.ofMinutes(1);

    private static final Pattern NAME_TAKEN = Pattern.compile("(already|is) in use|container already exists");
    private static final Pattern ENDED = Pattern.compile("(improper:|in state) (stopped|exited)");

    private final PodmanApi api;
    private final ContainerEvents containerEvents;
    private final UnseenEnds unseenEnds;
    private final Map<String, CompletableFuture<Optional<Answer>>> starts = new ConcurrentHashMap<>();

    /** The last known states. */
    private final Map<String, ContainerState> known = new ConcurrentHashMap<>();

    /** For containers that SIGKILL has ended: whether Podman was asked to kill them. */
    private final Map<String, End> ends = new ConcurrentHashMap<>();

    /** Containers that were told to stop; they are not started any more. */
    private final Set<String> halted = ConcurrentHashMap.newKeySet();

    /** Whether a client had Podman kill the container in the run that began at this time. */
    private record End(Instant startedAt, boolean killed) {}

    Containers(PodmanApi api, ContainerEvents containerEvents) {
        this.api = api;
        this.containerEvents = containerEvents;
        this.unseenEnds = new UnseenEnds(api);
    }

    /** The container; empty when it certainly does not exist. */
    Optional<ContainerState> inspect(String name) throws ExecutorException, InterruptedException {
        Optional<ContainerState> found = read(name, look(name));
        if (found.isEmpty()) {
            known.remove(name);
            return found;
        }
        ContainerState state = unseenEnds.corrected(name, found.get());
        if (state.mayBeOutOfMemory() && !wasKilled(name, state)) {
            // Podman 4.3 does not notice a kill for lack of memory, because it looks for conmon's notification in the
            // wrong folder.
            state = state.noticingOutOfMemory();
        }
        known.put(name, state);
        return Optional.of(state);
    }

    /**
     * Inspects the container. If a process ends while Podman reads its details, the whole request fails. A repeated
     * request then sees the end.
     */
    private Answer look(String name) throws ExecutorException, InterruptedException {
        Answer answer = api.get(PodmanApi.at("containers", name, "json"), BOUND);
        for (int again = 0; again < LOOKS && !answer.ok() && answer.complaint().contains("no such process"); again++) {
            answer = api.get(PodmanApi.at("containers", name, "json"), BOUND);
        }
        return answer;
    }

    /** The last known state; if there is none, the state as far as it can be read within the time limit. */
    Optional<ContainerState> glance(String name, Duration bound) {
        ContainerState seen = known.get(name);
        if (seen != null) {
            return Optional.of(seen);
        }
        try {
            return read(name, api.glance(PodmanApi.at("containers", name, "json"), bound));
        } catch (ExecutorException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private static Optional<ContainerState> read(String name, Answer answer) throws UnavailableException {
        return found(name, answer).map(ContainerState::of);
    }

    private static Optional<JsonObject> found(String name, Answer answer) throws UnavailableException {
        if (answer.notFound()) {
            return Optional.empty();
        }
        if (!answer.ok()) {
            throw new UnavailableException("podman: cannot inspect container " + name + ": " + answer.complaint());
        }
        return Optional.of(answer.object());
    }

    /** Finds a running container, including containers that this executor did not create. */
    Optional<OtherContainers.Running> running(String name) throws ExecutorException, InterruptedException {
        return found(name, look(name))
                .filter(found -> Json.number(Json.object(found, "State"), "Pid") > 0)
                .map(found -> new OtherContainers.Running(
                        Json.number(Json.object(found, "State"), "Pid"),
                        Json.text(found, "ResolvConfPath")));
    }

    boolean isKnownToRun(String name) {
        return known.get(name) instanceof ContainerState seen && seen.runs();
    }

    /** Whether the container may have ended although Podman reports it as running. */
    boolean mayHaveEndedUnseen(String name) {
        ContainerState seen = known.get(name);
        return seen != null && UnseenEnds.suspected(seen);
    }

    /**
     * Whether a client had Podman stop the container or send it a signal. The result is stored, because Podman has to
     * read all its events for it.
     */
    private boolean wasKilled(String name, ContainerState state) throws UnavailableException, InterruptedException {
        End known = ends.get(name);
        if (known != null && known.startedAt().equals(state.startedAt())) {
            return known.killed();
        }
        Instant since = state.finishedAt().minus(KILLED_BEFORE);
        JsonObject filters = new JsonObject();
        filters.add("container", Json.array(List.of(name)));
        filters.add("event", Json.array(List.of("kill", "stop")));
        Answer answer = api.get(
                PodmanApi.at("events")
                        .addQueryParameter("stream", "false")
                        .addQueryParameter("since", Long.toString(since.getEpochSecond()))
                        .addQueryParameter("filters", filters.toString()),
                BOUND);
        if (!answer.ok()) {
            return true;
        }
        boolean killed = !answer.body().isJsonNull();
        ends.put(name, new End(state.startedAt(), killed));
        return killed;
    }

    /**
     * @return Podman's response; empty when the container existed already
     */
    Optional<JsonObject> create(String name, JsonObject request, String taskId, HealthSettings health)
            throws ExecutorException, InterruptedException {
        Instant giveUpAt = Instant.now().plus(LONG_BOUND);
        while (true) {
            Answer answer = api.post(PodmanApi.at("containers", "create"), request, LONG_BOUND);
            if (answer.ok()) {
                known.put(name, ContainerState.made(Json.text(answer.object(), "Id"), taskId, health));
                return Optional.of(answer.object());
            }
            if (inspect(name).isPresent()) {
                return Optional.empty();
            }
            if (!NAME_TAKEN.matcher(answer.complaint()).find()) {
                throw Refusals.of(name, "make it", answer);
            }
            // An earlier, interrupted call may still be creating the container.
            if (Instant.now().isAfter(giveUpAt)) {
                throw ExecutorException.temporary(
                        "podman: container " + name + ": its name is taken, but the container is not found: "
                                + answer.complaint());
            }
            Pause.sleep(PAUSE);
        }
    }

    /** Starts the task's container if it was never started. Returns when no start is in progress any more. */
    void start(String name, String taskId) throws ExecutorException, InterruptedException {
        CompletableFuture<Optional<Answer>> start = starts.computeIfAbsent(name, n -> begin(n, taskId));
        try {
            Optional<Answer> answer =
                    start.get(LONG_BOUND.plus(LONG_BOUND).plus(BOUND).toMillis(), TimeUnit.MILLISECONDS);
            if (answer.isPresent() && !answer.get().ok()) {
                throw Refusals.of(name, "start it", answer.get());
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof ExecutorException known
                    ? known
                    : new UnavailableException("podman: container " + name + ": " + e.getCause(), e);
        } catch (TimeoutException e) {
            throw new UnavailableException("podman: container " + name + " is not started within "
                    + LONG_BOUND.plus(LONG_BOUND).plus(BOUND).toSeconds() + " s", e);
        }
    }

    /** Checks the state again within the start operation, because another start may have finished just before. */
    private CompletableFuture<Optional<Answer>> begin(String name, String taskId) {
        CompletableFuture<Optional<Answer>> start = new CompletableFuture<>();
        Thread.ofVirtual().name("podman-start-" + name).start(() -> {
            try {
                ContainerState state = inspect(name)
                        .filter(found -> found.taskId().equals(taskId))
                        .orElseThrow(() -> Refusals.never("container " + name + " does not exist"));
                if (state.phase() != ContainerState.Phase.PREPARED) {
                    start.complete(Optional.empty());
                    return;
                }
                start.complete(Optional.of(api.postIf(
                        () -> !halted.contains(name), PodmanApi.at("containers", name, "start"), LONG_BOUND)
                        .orElseThrow(() -> Refusals.never(
                                "container " + name + " was told to stop before it was started"))));
            } catch (ExecutorException | InterruptedException | RuntimeException e) {
                start.completeExceptionally(e);
            } finally {
                starts.remove(name, start);
            }
        });
        return start;
    }

    /**
     * Prevents any later start. Returns when a start in progress has finished.
     *
     * @throws ExecutorException temporary, when the start does not finish in time
     */
    void halt(String name) throws ExecutorException, InterruptedException {
        halted.add(name);
        if (!awaitStart(starts.get(name), LONG_BOUND)) {
            throw ExecutorException.temporary("podman: container " + name + ": a start of it has been under way for "
                    + LONG_BOUND.toSeconds() + " s; it is stopped after that");
        }
    }

    /** Waits for starts in progress, so that the next executor sees their result. */
    void awaitStarts(Duration bound) throws InterruptedException {
        boolean ignored =
                awaitStart(CompletableFuture.allOf(starts.values().toArray(CompletableFuture[]::new)), bound);
    }

    /** Whether the start has finished. Its result is visible in the state of the container. */
    private static boolean awaitStart(@Nullable CompletableFuture<?> start, Duration bound)
            throws InterruptedException {
        if (start == null) {
            return true;
        }
        try {
            start.get(bound.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException e) {
            return true;
        } catch (TimeoutException e) {
            return false;
        }
    }

    /** Sends a signal; false when the container does not run. */
    boolean signal(String name, int signal) throws ExecutorException, InterruptedException {
        Answer answer = api.post(
                PodmanApi.at("containers", name, "kill").addQueryParameter("signal", Integer.toString(signal)),
                null,
                BOUND);
        if (answer.ok()) {
            return true;
        }
        // If conmon was killed, Podman reports the container as running for ever, but this request reveals the end.
        if (answer.notFound()
                || ENDED.matcher(answer.complaint()).find()
                || !inspect(name).map(ContainerState::runs).orElse(false)) {
            return false;
        }
        throw ExecutorException.temporary(
                "podman: container " + name + ": cannot send signal " + signal + ": " + answer.complaint());
    }

    void pause(String name) throws ExecutorException, InterruptedException {
        Answer answer = api.post(PodmanApi.at("containers", name, "pause"), null, BOUND);
        if (!answer.ok()) {
            throw Refusals.never("container " + name + " cannot be paused: " + answer.complaint());
        }
    }

    /** Returns whether Podman has done it. */
    boolean unpause(String name) throws ExecutorException, InterruptedException {
        return api.post(PodmanApi.at("containers", name, "unpause"), null, BOUND).ok();
    }

    /**
     * Removes the container and its anonymous volumes, even if it is running. Podman may still be cleaning up after its
     * end.
     */
    void delete(String name, ExecutorTask task) throws ExecutorException, InterruptedException {
        List<String> adopted = MountLabels.adoptedVolumes(task);
        for (String volume : adopted) {
            deleteCreatorOf(volume);
        }
        // Podman also deletes an anonymous volume that is mounted by its name. Of some tasks the agent knows only the id.
        boolean keepsVolumes = !adopted.isEmpty() || (task.workload().image().isEmpty() && hasAdopted(task.id()));
        delete(name, !keepsVolumes);
    }

    private boolean hasAdopted(String taskId) throws ExecutorException, InterruptedException {
        JsonObject filters = new JsonObject();
        filters.add("label", Json.array(List.of(ContainerLabels.TASK_ID + "=" + taskId, MountLabels.ADOPTED)));
        return !list(filters).isEmpty();
    }

    /** The ended task for which Podman has created an anonymous volume would later take it along. */
    private void deleteCreatorOf(String volume) throws ExecutorException, InterruptedException {
        JsonObject filters = new JsonObject();
        filters.add("volume", Json.array(List.of(volume)));
        filters.add("label", Json.array(List.of(ContainerLabels.TASK_ID)));
        filters.add("status", Json.array(List.of("exited")));
        for (JsonObject user : list(filters)) {
            if (!Json.object(user, "Labels").has(MountLabels.ADOPTED)) {
                delete(Json.texts(user, "Names").getFirst(), false);
            }
        }
    }

    private void delete(String name, boolean withVolumes) throws ExecutorException, InterruptedException {
        Instant giveUpAt = Instant.now().plus(BOUND);
        String complaint = deleteOnce(name, withVolumes);
        while (!complaint.isEmpty()) {
            if (Instant.now().isAfter(giveUpAt)) {
                throw ExecutorException.temporary(
                        "podman: container " + name + " cannot be removed yet: " + complaint);
            }
            Pause.sleep(PAUSE);
            complaint = deleteOnce(name, withVolumes);
        }
        forget(name);
    }

    /** Deletes the cached information about a removed container. */
    void forget(String name) {
        halted.remove(name);
        ends.remove(name);
        unseenEnds.forget(name);
        containerEvents.wake(name);
    }

    /** Tries to remove the container. Returns the reason when it still exists; empty on success. */
    private String deleteOnce(String name, boolean withVolumes) throws ExecutorException, InterruptedException {
        Answer answer = api.delete(
                PodmanApi.at("containers", name)
                        .addQueryParameter("force", "true")
                        .addQueryParameter("v", Boolean.toString(withVolumes))
                        .addQueryParameter("volumes", Boolean.toString(withVolumes))
                        .addQueryParameter("timeout", "0"),
                LONG_BOUND);
        if (!answer.ok() && !answer.notFound()) {
            return answer.complaint();
        }
        Answer look = look(name);
        if (look.notFound()) {
            known.remove(name);
            return "";
        }
        return look.ok() ? "it is still there" : look.complaint();
    }

    /** The labels of all containers that have this label. */
    List<JsonObject> labelled(String label, String value) throws ExecutorException, InterruptedException {
        JsonObject filters = new JsonObject();
        filters.add("label", Json.array(List.of(label + "=" + value)));
        return list(filters);
    }

    /** Names of all running containers. */
    Set<String> running() throws ExecutorException, InterruptedException {
        JsonObject filters = new JsonObject();
        filters.add("label", Json.array(List.of(ContainerLabels.TASK_ID)));
        filters.add("status", Json.array(List.of("running")));
        Set<String> names = new HashSet<>();
        list(filters).forEach(container -> names.addAll(Json.texts(container, "Names")));
        return names;
    }

    private List<JsonObject> list(JsonObject filters) throws ExecutorException, InterruptedException {
        Answer answer = api.get(
                PodmanApi.at("containers", "json")
                        .addQueryParameter("all", "true")
                        .addQueryParameter("filters", filters.toString()),
                LONG_BOUND);
        if (!answer.ok() || !(answer.body().isJsonArray() || answer.body().isJsonNull())) {
            throw new UnavailableException("podman: cannot list containers: " + answer.complaint());
        }
        List<JsonObject> found = new ArrayList<>();
        if (answer.body().isJsonArray()) {
            for (JsonElement element : answer.body().getAsJsonArray()) {
                found.add(element.getAsJsonObject());
            }
        }
        return found;
    }
}
