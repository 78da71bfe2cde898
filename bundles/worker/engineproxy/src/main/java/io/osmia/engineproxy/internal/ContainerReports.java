package io.osmia.engineproxy.internal;

import com.google.common.util.concurrent.Runnables;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusException;
import io.osmia.engineproxy.internal.engine.LocalEngine;
import io.osmia.engineproxy.internal.engine.NodeEngine;
import io.osmia.engineproxy.internal.engine.PauseContainers;
import io.osmia.model.ContainerTasks;
import io.osmia.roles.loops.Ticker;
import io.osmia.transport.HttpCall;
import io.osmia.transport.StandingCall;
import io.osmia.transport.StandingCall.Pauses;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.ContainerOrders;
import io.osmia.wire.osmia.ContainerReport;
import io.osmia.wire.osmia.ContainersGrpc;
import io.osmia.wire.swarmkit.Task;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * One call that reports the containers of this node to the leader and receives its orders. One thread inspects and sends,
 * so a report never overtakes a newer one. The engine's events are followed only once there is a container.
 */
final class ContainerReports extends StandingCall.Call<ContainerReport, ContainerOrders> {

    private static final Logger LOG = LoggerFactory.getLogger(ContainerReports.class);

    private static final Duration ENGINE_CHECK = Duration.ofSeconds(1);
    private static final Pattern ID = Pattern.compile("\\p{XDigit}{64}");
    private static final Set<String> REMOVALS = Set.of("destroy", "remove", "delete");

    private static final Set<String> NEW_NAMESPACE = Set.of("start", "die", "died");

    /** Podman has words of its own among these. */
    private static final Pattern CHANGES = Pattern
            .compile("create|start|restart|die|died|stop|cleanup|pause|unpause|rename|health_status.*");

    private interface Step {
        void run(NodeEngine.Current node) throws IOException;
    }

    private final String nodeId;
    private final NodeEngine engine;
    private final ContainerWork work;
    private final BlockingQueue<Step> steps = new LinkedBlockingQueue<>();
    private final Thread thread = Thread.ofVirtual().name("container-reports").unstarted(this::run);
    private final CompletableFuture<Boolean> over = new CompletableFuture<>();

    /** The latest orders of the containers that have networks, by task id. Only used by that thread. */
    private final Map<String, Task> inNetworks = new HashMap<>();

    /** Only used by that thread. */
    private @Nullable HttpCall events;

    private ContainerReports(String nodeId, NodeEngine engine, ContainerWork work) {
        this.nodeId = nodeId;
        this.engine = engine;
        this.work = work;
    }

    static StandingCall begin(Channel manager, String nodeId, NodeEngine engine, ContainerWork work) {
        return StandingCall.begin("container-calls", Pauses.doubling(Duration.ofMillis(500), Duration.ofMinutes(1)),
                () -> {
                    ContainerReports call = new ContainerReports(nodeId, engine, work);
                    ContainersGrpc.newStub(manager).report(call);
                    return call;
                });
    }

    /** The leader's first message is empty. Without it the engine is left alone: SwarmKit and a leader without the bundle refuse the call. */
    @Override
    protected void take(ContainerOrders orders) {
        if (thread.getState() == Thread.State.NEW) {
            thread.start();
        }
        orders.getDeletedTaskIdsList().forEach(work::cancel);
        orders.getDeletedTaskIdsList().forEach(id -> steps.add(_ -> release(id)));
        for (Task task : orders.getTasksList()) {
            steps.add(this::follow);
            steps.add(_ -> order(task));
        }
        if (orders.getRefresh() > 0) {
            steps.add(node -> send(inspect(node, orders.getRefreshContainerId()).setRefreshed(orders.getRefresh())));
        }
    }

    private void order(Task task) {
        if (ContainerTasks.hasNetworks(task)) {
            inNetworks.put(task.getId(), task);
        }
        work.order(task, over,
                (containerId, outcome) -> steps.add(node -> send(inspect(node, containerId).addOutcomes(outcome))));
    }

    private void release(String taskId) {
        if (inNetworks.remove(taskId) instanceof Task task) {
            work.cancel(taskId);
            work.release(taskId, () -> steps.add(node -> send(inspect(node, ContainerTasks.containerId(task)))));
        }
    }

    @Override
    protected void ended(Status why) {
        LOG.debug("containers: the call to the leader has ended: {}", why);
        over.complete(true);
        thread.interrupt();
    }

    private void run() {
        try {
            NodeEngine.Current node = awaitEngine();
            if (node.scope().isShared() || !ids(node).isEmpty()) {
                follow(node);
                for (String id : ids(node)) {
                    send(inspect(node, id));
                }
            }
            send(ContainerReport.newBuilder().setComplete(true));
            for (String taskId : new PauseContainers(node).tasks(nodeId)) { // its container may be gone by now
                work.release(taskId, Runnables.doNothing());
            }
            while (isCurrent(node)) {
                if (steps.poll(Ticker.aligned(ENGINE_CHECK).toNanos(), TimeUnit.NANOSECONDS) instanceof Step step) {
                    step.run(node);
                }
            }
        } catch (IOException | StatusException | InterruptedException | RuntimeException e) {
            LOG.debug("containers: the reports of node {} end: {}", nodeId, e.toString());
        } finally {
            Objects.requireNonNull(requests()).cancel("the engine has changed or does not answer", null);
            Optional.ofNullable(events).ifPresent(HttpCall::close);
        }
    }

    private boolean isCurrent(NodeEngine.Current node) throws IOException, StatusException {
        NodeEngine.Current now = engine.current();
        return now.permissions().equals(node.permissions()) && now.engine().equals(node.engine());
    }

    private NodeEngine.Current awaitEngine() throws InterruptedException {
        while (true) {
            try {
                return engine.current();
            } catch (IOException | StatusException e) {
                Thread.sleep(Ticker.aligned(ENGINE_CHECK));
            }
        }
    }

    private List<String> ids(NodeEngine.Current node) throws IOException {
        return node.engine().containers(node.scope().isShared() ? "" : ContainerTasks.TASK_LABEL)
                .stream()
                .filter(container -> isReported(node, GoJson.member(container, "Labels")))
                .map(container -> GoJson.text(container, "Id"))
                .toList();
    }

    /** The leader knows the containers of services from their tasks. */
    private static boolean isReported(NodeEngine.Current node, JsonElement labels) {
        return node.scope().shows(labels) && !node.scope().isTask(labels);
    }

    /** A report with the present state of one container; an empty one for an empty id. */
    private ContainerReport.Builder inspect(NodeEngine.Current node, String id) throws IOException {
        ContainerReport.Builder report = ContainerReport.newBuilder();
        if (ID.matcher(id).matches()) {
            Optional<JsonElement> container = Inspections.read(node.engine(), id)
                    .filter(found -> isReported(node, GoJson.member(GoJson.member(found, "Config"), "Labels")));
            if (container.isPresent()) {
                report.addChanged(Inspections.container(node.networks().amend(node, container.get())));
            } else {
                report.addRemoved(id);
            }
        }
        return report;
    }

    private void send(ContainerReport.Builder report) {
        Objects.requireNonNull(requests()).onNext(report.build());
    }

    /** Engines send the headers before they subscribe, so the request asks for the events since this moment. */
    private void follow(NodeEngine.Current node) throws IOException {
        if (events != null) {
            return;
        }
        HttpCall connection = node.engine().open(LocalEngine.request("GET", "/events",
                "since", Long.toString(Instant.now().getEpochSecond()), "filters", "{\"type\":[\"container\"]}")
                .build());
        events = connection;
        Thread.ofVirtual().name("container-events").start(() -> {
            try {
                new BufferedReader(new InputStreamReader(connection.body(), UTF_8)).lines()
                        .forEach(line -> event(node, JsonParser.parseString(line)));
            } catch (IOException | RuntimeException e) {
                LOG.debug("containers: the engine's events have ended: {}", e.toString());
            }
            steps.add(_ -> {
                throw new EOFException("the engine's events have ended");
            });
        });
    }

    private void event(NodeEngine.Current node, JsonElement event) {
        JsonElement actor = GoJson.member(event, "Actor");
        String id = GoJson.text(actor, "ID");
        String action = GoJson.text(event, "Action");
        if (node.scope().isTask(GoJson.member(actor, "Attributes"))) {
            return;
        }
        if (REMOVALS.contains(action)) {
            steps.add(_ -> send(ContainerReport.newBuilder().addRemoved(id)));
        } else if (CHANGES.matcher(action).matches()) {
            steps.add(_ -> send(inspect(node, id)));
        }
        if (NEW_NAMESPACE.contains(action)) {
            steps.add(_ -> node.networks().taskOf(id).map(inNetworks::get).ifPresent(this::order));
        }
    }
}
