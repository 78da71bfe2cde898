package io.osmia.dispatcher.internal.usage;

import io.grpc.BindableService;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.osmia.model.TaskFacts;
import io.osmia.roles.Clock;
import io.osmia.roles.ClusterUsage;
import io.osmia.roles.Leadership;
import io.osmia.roles.RouteTraffic;
import io.osmia.roles.loops.Ticker;
import io.osmia.store.By;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.teams.TeamScope;
import io.osmia.transport.Caller;
import io.osmia.transport.NodeCallRegistry;
import io.osmia.transport.QueriedNode;
import io.osmia.transport.memory.Unary;
import io.osmia.wire.osmia.ListMachineLoadsRequest;
import io.osmia.wire.osmia.ListMachineLoadsResponse;
import io.osmia.wire.osmia.ListRouteTrafficRequest;
import io.osmia.wire.osmia.ListRouteTrafficResponse;
import io.osmia.wire.osmia.ListUsageRequest;
import io.osmia.wire.osmia.ListUsageResponse;
import io.osmia.wire.osmia.RequestCounts;
import io.osmia.wire.osmia.StatisticsGrpc;
import io.osmia.wire.osmia.TaskUsage;
import io.osmia.wire.osmia.UsageQuery;
import io.osmia.wire.osmia.UsageReport;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/** Serves {@code osmia.v1.Statistics} on the leader. */
@Component(service = {BindableService.class, ClusterUsage.class,
    RouteTraffic.class}, configurationPid = "io.osmia.usage")
@Designate(ocd = StatisticsService.Config.class)
public final class StatisticsService extends StatisticsGrpc.StatisticsImplBase implements ClusterUsage, RouteTraffic {

    /** A node needs up to four seconds for each of two readings, and one second between them. */
    private static final Duration TIME_LIMIT = Duration.ofSeconds(10);

    /** Placements wait for the load of the machines, so a silent node gets little time. */
    private static final Duration LOAD_TIME_LIMIT = Duration.ofSeconds(3);

    /** Settings, file {@code conf/io.osmia.usage.cfg}. */
    @ObjectClassDefinition(name = "Usage", description = "How the leader measures tasks")
    @interface Config {

        @AttributeDefinition(description = "Whether tasks are sampled for charts only in the hour after a visit")
        boolean on_demand() default false;
    }

    private final Store store;
    private final Clock clock;
    private final UsageRecorder recorder;
    private final Ticker recording;
    private final RouteRecorder routes;
    private final Ticker counting;
    private final NodeCallRegistry<QueriedNode<UsageReport, UsageQuery>> nodes = new NodeCallRegistry<>();

    @Activate
    public StatisticsService(Config config, @Reference Leadership leadership, @Reference Store store,
            @Reference Clock clock) {
        this.store = store;
        this.clock = clock;
        this.recorder = new UsageRecorder(store, this::askNodes, clock, config.on_demand());
        this.recording = new Ticker("usage-history", UsageRecorder.PERIOD, recorder::recordIfDue);
        this.routes = new RouteRecorder(store, new RouteHistory(), this::askForCounters);
        this.counting = new Ticker("route-history", PERIOD.minus(RouteRecorder.TIME_LIMIT), routes::record);
    }

    @Override
    public StreamObserver<UsageReport> report(StreamObserver<UsageQuery> queries) {
        return nodes.add(new QueriedNode<>(queries, UsageReport::getQueryId, UsageReport.getDefaultInstance()));
    }

    @Override
    public void listUsage(ListUsageRequest request, StreamObserver<ListUsageResponse> answer) {
        View view = TeamScope.view(store.view(), Caller.currentRole());
        if (request.getHistory()) {
            Unary.answer(answer, ListUsageResponse.newBuilder().addAllHistory(recorder.history(request, view)).build());
            return;
        }
        List<Task> tasks = Stream
                .concat(request.getServiceIdsList().stream().map(By::service),
                        request.getNodeIdsList().stream().map(By::node))
                .flatMap(selector -> view.find(Table.TASKS, selector).stream())
                .filter(TaskFacts::isRunning)
                .distinct()
                .toList();
        // With a handler, an answer to a client that has left is dropped instead of throwing.
        ((ServerCallStreamObserver<ListUsageResponse>) answer).setOnCancelHandler(() -> {});
        Thread.ofVirtual().name("usage").start(() -> {
            Set<String> all = tasks.stream().map(Task::getId).collect(Collectors.toSet());
            Unary.answer(answer, ListUsageResponse.newBuilder().addAllTasks(measure(tasks, all).values()).build());
        });
    }

    @Override
    public void listMachineLoads(ListMachineLoadsRequest request, StreamObserver<ListMachineLoadsResponse> answer) {
        ((ServerCallStreamObserver<ListMachineLoadsResponse>) answer).setOnCancelHandler(() -> {});
        Thread.ofVirtual().name("machine-loads").start(() -> {
            Unary.answer(answer, measureMachines(store.view()));
        });
    }

    @Override
    public void listRouteTraffic(ListRouteTrafficRequest request, StreamObserver<ListRouteTrafficResponse> answer) {
        Unary.answer(answer, routes.list(TeamScope.view(store.view(), Caller.currentRole()), request.getServiceId()));
    }

    @Override
    public List<RequestCounts> readings(String address) {
        return routes.history().readings(address);
    }

    @Override
    public Map<String, RequestCounts> totals() {
        return routes.history().totals();
    }

    private CompletableFuture<UsageReport> askForCounters(String nodeId, UsageQuery.Builder query) {
        return nodes.of(nodeId).map(node -> node.ask(id -> query.setId(id).build(), RouteRecorder.TIME_LIMIT))
                .orElseGet(() -> CompletableFuture.completedFuture(UsageReport.getDefaultInstance()));
    }

    private ListMachineLoadsResponse measureMachines(View view) {
        Map<String, CompletableFuture<UsageReport>> reports = new TreeMap<>();
        for (Node node : view.find(Table.NODES, By.ALL)) {
            if (node.getStatus().getState() == NodeStatus.State.READY) {
                nodes.of(node.getId()).ifPresent(call -> reports.put(node.getId(),
                        call.ask(id -> UsageQuery.newBuilder().setId(id).setMachine(true).build(), LOAD_TIME_LIMIT)));
            }
        }
        ListMachineLoadsResponse.Builder loads = ListMachineLoadsResponse.newBuilder();
        reports.forEach(
                (id, report) -> MachineLoads.of(view, id, report.join(), clock.now()).ifPresent(loads::addLoads));
        return loads.build();
    }

    @Override
    public Map<String, TaskUsage> measure(List<Task> tasks, Set<String> fresh) {
        Map<String, TaskUsage> measured = askNodes(tasks, fresh);
        recorder.offer(measured);
        return measured;
    }

    private Map<String, TaskUsage> askNodes(List<Task> tasks, Set<String> fresh) {
        List<CompletableFuture<List<TaskUsage>>> answers = tasks.stream()
                .collect(Collectors.groupingBy(Task::getNodeId, Collectors.mapping(Task::getId, Collectors.toList())))
                .entrySet().stream()
                .map(node -> ask(node.getKey(), node.getValue(), fresh))
                .toList();
        Map<String, TaskUsage> measured = new TreeMap<>();
        answers.forEach(answer -> answer.join().forEach(usage -> measured.put(usage.getTaskId(), usage)));
        return measured;
    }

    private CompletableFuture<List<TaskUsage>> ask(String nodeId, List<String> taskIds, Set<String> fresh) {
        QueriedNode<UsageReport, UsageQuery> node = nodes.of(nodeId).orElse(null);
        Node stored = store.view().get(Table.NODES, nodeId);
        if (node == null || stored == null || stored.getStatus().getState() == NodeStatus.State.DOWN) {
            return CompletableFuture.completedFuture(
                    select(taskIds, UsageReport.getDefaultInstance(),
                            "the node is disconnected or a Docker Engine"));
        }
        UsageQuery.Builder query = UsageQuery.newBuilder()
                .addAllTaskIds(taskIds)
                .addAllFreshTaskIds(taskIds.stream().filter(fresh::contains).toList());
        return node.ask(id -> query.setId(id).build(), TIME_LIMIT)
                .thenApply(report -> select(taskIds, report, "the node did not answer"));
    }

    /** An entry for each requested task and no other, so that a node cannot report on the tasks of other nodes. */
    private static List<TaskUsage> select(List<String> taskIds, UsageReport report, String otherwise) {
        Map<String, TaskUsage> reported = new HashMap<>();
        report.getTasksList().forEach(usage -> reported.put(usage.getTaskId(), usage));
        return taskIds.stream()
                .map(id -> reported.getOrDefault(id,
                        TaskUsage.newBuilder().setTaskId(id).setProblem(otherwise).build()))
                .toList();
    }

    /** The nodes then call the next leader. */
    @Deactivate
    public void close() {
        recording.close();
        counting.close();
        nodes.close(NodeCallRegistry.NOT_LEADING);
    }
}
