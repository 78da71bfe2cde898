package io.osmia.engineproxy.internal;

import com.google.common.base.Ascii;
import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.util.concurrent.Uninterruptibles;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.grpc.StatusException;
import io.osmia.api.executor.ExecutorException;
import io.osmia.engineproxy.internal.engine.LocalEngine;
import io.osmia.engineproxy.internal.engine.NodeEngine;
import io.osmia.engineproxy.internal.engine.Reply;
import io.osmia.model.ContainerTasks;
import io.osmia.model.ImageReference;
import io.osmia.model.TaskFacts;
import io.osmia.transport.Backoff;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.ContainerRecord;
import io.osmia.wire.osmia.EngineInput;
import io.osmia.wire.osmia.EngineOutcome;
import io.osmia.wire.osmia.EngineRequest;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates, renames, connects and removes containers as the leader orders. An order may arrive again, also on another call while its
 * first run goes on, so the orders of one task take turns and each begins with a look at the engine. Thread-safe.
 */
final class ContainerWork {

    private static final Logger LOG = LoggerFactory.getLogger(ContainerWork.class);

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(2);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);
    private static final int LONGEST_MESSAGE = 2_000;

    /** @param containerId empty if the task has no container */
    private record Done(String containerId, EngineOutcome.Builder outcome) {}

    private interface Work {
        Done run(NodeEngine.Current node)
                throws IOException, StatusException, NoSuchObjectException, ExecutorException, InterruptedException;
    }

    private final NodeEngine engine;

    /** For the latest order of each task, a latch that ends its attempts. */
    private final Map<String, CountDownLatch> orders = new ConcurrentHashMap<>();
    private final Set<CompletableFuture<Boolean>> releases = ConcurrentHashMap.newKeySet();
    private final LoadingCache<String, Lock> turns =
            CacheBuilder.newBuilder().weakValues().build(CacheLoader.from(_ -> new ReentrantLock()));

    ContainerWork(NodeEngine engine) {
        this.engine = engine;
    }

    void cancel(String taskId) {
        Optional.ofNullable(orders.remove(taskId)).ifPresent(CountDownLatch::countDown);
    }

    /**
     * Carries the order out on a thread of its own. It is repeated after a failure if no client waits for it, until the
     * next order for its task arrives.
     *
     * @param over completes when the call of the order has ended
     * @param report gets the id of the container, if any, and the outcome
     */
    void order(Task task, Future<?> over, BiConsumer<String, EngineOutcome> report) {
        if (over.isDone()) {
            return; // it must not replace the order of the next call
        }
        CountDownLatch replaced = new CountDownLatch(1);
        Optional.ofNullable(orders.put(task.getId(), replaced)).ifPresent(CountDownLatch::countDown);
        boolean persistent = !TaskFacts.isWanted(task)
                || (ContainerTasks.isCreating(task) ? ContainerTasks.record(task).getMoves() > 0
                        : !ContainerTasks.record(task).getRenaming());
        Thread.ofVirtual().name("container-order").start(() -> {
            for (Duration pause = FIRST_PAUSE; !over.isDone() && replaced.getCount() > 0; pause =
                    Backoff.next(pause, LONGEST_PAUSE)) {
                if (TaskFacts.isWanted(task)) { // a former pause container may still have the same ports
                    List.copyOf(releases).forEach(CompletableFuture::join);
                }
                EngineOutcome outcome = attempt(task, replaced, report);
                if (outcome == null || !persistent || !ContainerTasks.isRefusal(outcome)
                        || outcome.getStatus() == ContainerTasks.GONE) {
                    return;
                }
                LOG.warn("container task {}: {}; next attempt in {} s", task.getId(), outcome.getMessage(),
                        pause.toSeconds());
                var _ = Uninterruptibles.awaitUninterruptibly(replaced, pause);
            }
        });
    }

    /**
     * Null if a later order has replaced this one. The check and the report belong to the turn: otherwise a creation could run or
     * be reported after its removal, which the leader orders only once.
     */
    private @Nullable EngineOutcome attempt(Task task, CountDownLatch replaced,
            BiConsumer<String, EngineOutcome> report) {
        Lock turn = turns.getUnchecked(task.getId());
        turn.lock();
        try {
            if (replaced.getCount() == 0) {
                return null;
            }
            Done done = inTurn(task.getId(), node -> carryOut(node, task));
            EngineOutcome outcome = done.outcome().setTaskId(task.getId()).build();
            report.accept(done.containerId(), outcome);
            return outcome;
        } finally {
            turn.unlock();
        }
    }

    /** Removes the interfaces and the pause container that a task does not need any more, on a thread of its own. */
    @SuppressWarnings("UndefinedEquals") // the futures are compared by identity
    void release(String taskId, Runnable then) {
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        releases.add(released);
        Thread.ofVirtual().name("container-release").start(() -> {
            EngineOutcome outcome = inTurn(taskId, node -> {
                node.networks().release(node, taskId);
                return new Done("", EngineOutcome.newBuilder());
            }).outcome().build();
            releases.remove(released);
            released.complete(true);
            if (ContainerTasks.isRefusal(outcome)) {
                LOG.warn("cannot disconnect the container of task {} from its networks: {}",
                        taskId, outcome.getMessage());
            }
            then.run();
        });
    }

    private Done inTurn(String taskId, Work work) {
        Lock turn = turns.getUnchecked(taskId);
        turn.lock();
        try {
            return work.run(engine.current());
        } catch (ExecutorException | InterruptedException e) { // nobody interrupts these threads
            return refused(500, "on " + engine.nodeName() + ": " + e.getMessage());
        } catch (NoSuchObjectException e) {
            return refused(400, String.valueOf(e.getMessage())); // with 404 a client would pull the image
        } catch (StatusException e) {
            return refused(switch (e.getStatus().getCode()) {
                case INVALID_ARGUMENT -> 400;
                case PERMISSION_DENIED -> 403;
                default -> 503;
            }, String.valueOf(e.getStatus().getDescription()));
        } catch (IOException | RuntimeException e) {
            return refused(503, "the request to the container engine of " + engine.nodeName() + " failed: " + e);
        } finally {
            turn.unlock();
        }
    }

    private Done carryOut(NodeEngine.Current node, Task task)
            throws IOException, StatusException, NoSuchObjectException, ExecutorException, InterruptedException {
        String id = !ContainerTasks.containerId(task).isEmpty() ? ContainerTasks.containerId(task)
                : node.engine().containers(ContainerTasks.TASK_LABEL + "=" + task.getId()).stream()
                        .map(container -> GoJson.text(container, "Id")).findFirst().orElse("");
        if (!TaskFacts.isWanted(task)) {
            return remove(node, id);
        }
        if (!ContainerTasks.isCreating(task)) {
            if (ContainerTasks.hasNetworks(task)) {
                node.networks().keep(node, task);
            }
            if (!ContainerTasks.record(task).getRenaming()) {
                return new Done(id, EngineOutcome.newBuilder());
            }
            return done(id, send(node,
                    LocalEngine.request("POST", "/containers/" + id + "/rename", "name", ContainerTasks.name(task))));
        }
        Done created = id.isEmpty() ? create(node, task) : new Done(id, EngineOutcome.newBuilder().setStatus(201));
        if (ContainerTasks.record(task).getRunning() && !created.containerId().isEmpty()) {
            Reply started = send(node, LocalEngine.request("POST", "/containers/" + created.containerId() + "/start"));
            if (started.status() >= 400) {
                LOG.warn("the rescheduled container {} does not start: {}", ContainerTasks.name(task), started.body());
            }
        }
        return created;
    }

    private Done remove(NodeEngine.Current node, String id) throws IOException, StatusException, NoSuchObjectException {
        if (!id.isEmpty() && node.engine().get("/containers/" + id + "/json").isPresent()) {
            Reply answer = send(node, LocalEngine.request("DELETE", "/containers/" + id, "force", "1"));
            if (answer.status() >= 400 && answer.status() != 404) {
                return done(id, answer);
            }
        }
        return new Done(id, EngineOutcome.newBuilder().setStatus(ContainerTasks.GONE));
    }

    private Done create(NodeEngine.Current node, Task task)
            throws IOException, StatusException, NoSuchObjectException, ExecutorException, InterruptedException {
        ContainerRecord record = ContainerTasks.record(task);
        JsonObject body = JsonParser.parseString(record.getBody()).getAsJsonObject();
        JsonObject labels = GoJson.object(body, "Labels");
        labels.addProperty(ContainerTasks.TASK_LABEL, task.getId());
        labels.addProperty(ContainerTasks.NODE_LABEL, task.getNodeId());
        labels.addProperty(ContainerTasks.BACKUP_LABEL, ContainerTasks.backup(task));
        engine.boundLog(body);
        for (JsonElement volume : GoJson.list(body, ContainerTasks.NEW_VOLUMES)) {
            Reply made = send(node, LocalEngine.request("POST", "/volumes/create").setJson(volume.toString()));
            if (made.status() >= 400) {
                return refused(400, done("", made).outcome().getMessage());
            }
        }
        EngineRequest.Builder request = LocalEngine
                .request("POST", "/containers/create", "name", ContainerTasks.name(task), "platform",
                        record.getPlatform())
                .setVersion(record.getVersion())
                .setJson(body.toString());
        Reply answer = createInNetworks(node, task, request);
        if (answer.status() == 404 && record.getMoves() > 0) { // otherwise the client pulls, with its credentials
            String tag = ImageReference.parse(record.getImage())
                    .filter(image -> image.tag().isEmpty() && image.digest().isEmpty()).map(_ -> "latest").orElse("");
            send(node, LocalEngine.request("POST", "/images/create",
                    "fromImage", record.getImage(), "tag", tag, "platform", record.getPlatform()));
            answer = createInNetworks(node, task, request);
        }
        return done(answer.status() == 201 ? GoJson.text(answer.json(), "Id") : "", answer);
    }

    /** The networks come first, because the leader answers its client as soon as the container exists. */
    private Reply createInNetworks(NodeEngine.Current node, Task task, EngineRequest.Builder request)
            throws IOException, StatusException, NoSuchObjectException, ExecutorException, InterruptedException {
        if (task.getNetworksCount() == 0) {
            return send(node, request);
        }
        EngineRequest admitted = admit(node, request);
        JsonObject body = JsonParser.parseString(admitted.getJson()).getAsJsonObject();
        try {
            node.networks().prepare(node, task, body);
            return node.engine().ask(admitted.toBuilder().setJson(body.toString()).build());
        } finally {
            node.networks().release(node, task.getId()); // has no effect if the container exists
        }
    }

    private EngineRequest admit(NodeEngine.Current node, EngineRequest.Builder request)
            throws IOException, StatusException, NoSuchObjectException {
        return RequestGate.admit(node, engine.nodeName(), request.build(), EngineInput.Rights.ALL).request();
    }

    private Reply send(NodeEngine.Current node, EngineRequest.Builder request)
            throws IOException, StatusException, NoSuchObjectException {
        return node.engine().ask(admit(node, request));
    }

    private static Done done(String containerId, Reply answer) {
        JsonElement body = answer.body().startsWith("{") ? answer.json() : new JsonObject();
        return new Done(containerId, EngineOutcome.newBuilder()
                .setStatus(answer.status())
                .setMessage(Ascii.truncate(answer.message(), LONGEST_MESSAGE, "..."))
                .addAllWarnings(GoJson.texts(body, "Warnings")));
    }

    private static Done refused(int status, String message) {
        return new Done("", EngineOutcome.newBuilder().setStatus(status).setMessage(message));
    }
}
