package io.osmia.containers.internal;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.osmia.transport.NodeCall;
import io.osmia.wire.osmia.ContainerOrders;
import io.osmia.wire.osmia.ContainerReport;
import io.osmia.wire.osmia.EngineContainer;
import io.osmia.wire.osmia.EngineOutcome;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The open call of one node: the containers that it has reported, and the tasks that it was sent. Thread-safe. */
final class ReportingNode extends NodeCall<ContainerReport, ContainerOrders> {

    /** The reports up to one moment. */
    record Reported(Collection<EngineContainer> containers, List<EngineOutcome> outcomes, long refreshed) {}

    private final Consumer<String> onReport;

    /** By the engine's id. */
    private final Map<String, EngineContainer> containers = new ConcurrentHashMap<>();

    private volatile boolean complete;

    // the following are guarded by this
    private final List<EngineOutcome> outcomes = new ArrayList<>();
    private final NavigableMap<Long, CompletableFuture<Boolean>> refreshes = new TreeMap<>();
    private Map<String, Task> sent = Map.of();
    private long lastRefresh;
    private long refreshed;

    /** @param onReport gets the id of the node after each report */
    ReportingNode(StreamObserver<ContainerOrders> orders, Consumer<String> onReport) {
        super(orders);
        this.onReport = onReport;
    }

    @Override
    public void onNext(ContainerReport report) {
        take(report);
        onReport.accept(nodeId());
    }

    private synchronized void take(ContainerReport report) {
        report.getChangedList().forEach(container -> containers.put(container.getId(), container));
        report.getRemovedList().forEach(containers::remove);
        outcomes.addAll(report.getOutcomesList());
        refreshed = Math.max(refreshed, report.getRefreshed());
        if (report.getComplete()) {
            complete = true;
        }
    }

    boolean isComplete() {
        return complete;
    }

    Map<String, EngineContainer> containers() {
        return Collections.unmodifiableMap(containers);
    }

    synchronized Reported reported() {
        return new Reported(List.copyOf(containers.values()), List.copyOf(outcomes), refreshed);
    }

    /** The store has the consequences of these reports, and these are the node's container tasks now. */
    synchronized void stored(Reported reported, List<Task> tasks) {
        outcomes.subList(0, reported.outcomes().size()).clear();
        Map<Long, CompletableFuture<Boolean>> answered = refreshes.headMap(reported.refreshed(), true);
        answered.values().forEach(refresh -> refresh.complete(true));
        answered.clear();

        Map<String, Task> current = tasks.stream().collect(Collectors.toMap(Task::getId, task -> task));
        ContainerOrders changes = ContainerOrders.newBuilder()
                .addAllTasks(tasks.stream().filter(task -> !task.equals(sent.get(task.getId()))).toList())
                .addAllDeletedTaskIds(sent.keySet().stream().filter(id -> !current.containsKey(id)).toList())
                .build();
        sent = current;
        if (!changes.equals(ContainerOrders.getDefaultInstance())) {
            send(changes);
        }
    }

    /** Completes when the store has the present state of the container. */
    synchronized CompletableFuture<Boolean> refresh(String containerId) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        refreshes.put(++lastRefresh, done);
        send(ContainerOrders.newBuilder().setRefreshContainerId(containerId).setRefresh(lastRefresh).build());
        return done;
    }

    @Override
    protected synchronized void ended(Status why) {
        refreshes.values().forEach(refresh -> refresh.complete(false));
    }
}
