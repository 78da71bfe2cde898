package io.osmia.monitoring.internal;

import com.google.protobuf.Message;
import io.osmia.store.Table;
import io.osmia.wire.ProbeResults;
import io.osmia.wire.osmia.ClusterEvents;
import io.osmia.wire.osmia.ClusterSummary;
import io.osmia.wire.osmia.NodeSummaries;
import io.osmia.wire.osmia.NodeSummary;
import io.osmia.wire.osmia.ServiceSummaries;
import io.osmia.wire.osmia.ServiceSummary;
import io.osmia.wire.osmia.ServiceTasks;
import io.osmia.wire.osmia.TaskCounts;
import io.osmia.wire.osmia.TaskWindow;
import io.osmia.wire.osmia.WatchServicesRequest;
import io.osmia.wire.osmia.WatchTasksRequest.Order;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import static org.assertj.core.api.Assertions.assertThat;

/** The feeds and summaries of the overview. */
class OverviewTest extends OverviewFixture {

    private static final List<TaskState> STATES = List.of(TaskState.PENDING, TaskState.STARTING, TaskState.RUNNING,
            TaskState.COMPLETE, TaskState.FAILED);

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void theDifferencesAddUpToWhatANewStreamGets(long seed) throws InterruptedException {
        Random random = new Random(seed);
        Set<String> boxes = Set.of("n0", "n1", "n2");
        List<TaskList.Key> keys =
                Stream.of(Order.values()).flatMap(order -> Stream.of(new TaskList.Key("s0", "", false, order, false),
                        new TaskList.Key("", "n1", true, order, true))).toList();
        Feed<Overview.Round, NodeSummaries> nodes = open(DifferenceFeed.nodes(boxes));
        Feed<Overview.Round, ServiceSummaries> services =
                open(DifferenceFeed.services(WatchServicesRequest.getDefaultInstance()));
        List<Feed<Overview.Round, TaskWindow>> windows =
                keys.stream().map(key -> open(LatestFeed.window(key, 1, 5))).toList();
        Map<String, Message> known = new TreeMap<>();
        for (int step = 0; step < 400; step++) {
            change(random);
            ClusterSummary cluster = round().cluster();
            if (random.nextInt(3) > 0) {
                continue; // the client is slow
            }
            read(nodes, services, windows, known);
            Overview.Round fresh = overview(store.view()).round(members, false, Map.of(), NOW);
            Map<String, Message> expected = new TreeMap<>();
            read(updated(DifferenceFeed.nodes(boxes), fresh),
                    updated(DifferenceFeed.services(WatchServicesRequest.getDefaultInstance()), fresh),
                    keys.stream().map(key -> updated(LatestFeed.window(key, 1, 5), fresh)).toList(), expected);
            assertThat(known).as("step %d", step).isEqualTo(expected);
            assertThat(cluster).as("step %d", step).isEqualTo(fresh.cluster());
        }
    }

    @Test
    void tasksAreSortedByTheNumbersInHostNames() {
        for (String node : List.of("10", "2", "9")) {
            node(node, NodeStatus.State.READY);
            task("t" + node, "web", 1, node, TaskState.RUNNING, "", true);
        }

        TaskList list = new TaskList(new TaskList.Key("web", "", false, Order.HOSTNAME, true), store.view());

        assertThat(list.window(0, 2)).extracting(Task::getId).containsExactly("t10", "t9");
    }

    private void change(Random random) {
        String node = "n" + random.nextInt(3);
        String service = "s" + random.nextInt(2);
        String task = "t" + random.nextInt(30);
        switch (random.nextInt(12)) {
            case 0 -> node(node, random.nextBoolean() ? NodeStatus.State.READY : NodeStatus.State.DOWN);
            case 1 -> service(service, random.nextInt(20), random.nextBoolean() ? "one" : "two",
                    UpdateStatus.UpdateState.UPDATING);
            case 2 -> remove(Table.TASKS, task);
            case 3 ->
                remove(random.nextBoolean() ? Table.NODES : Table.SERVICES, random.nextBoolean() ? node : service);
            default -> task(task, service, random.nextInt(8), random.nextInt(4) == 0 ? "" : node,
                    STATES.get(random.nextInt(STATES.size())), random.nextInt(3) == 0 ? "why" : "",
                    random.nextInt(4) > 0);
        }
    }

    private static void read(Feed<Overview.Round, NodeSummaries> nodes, Feed<Overview.Round, ServiceSummaries> services,
            List<Feed<Overview.Round, TaskWindow>> windows,
            Map<String, Message> into) {
        Optional.ofNullable(nodes.take()).ifPresent(message -> {
            message.getChangedList().forEach(node -> into.put(node.getId(), node));
            message.getRemovedList().forEach(into::remove);
        });
        Optional.ofNullable(services.take()).ifPresent(message -> {
            message.getChangedList().forEach(service -> into.put(service.getId(), service));
            message.getRemovedList().forEach(into::remove);
        });
        for (Feed<Overview.Round, TaskWindow> window : windows) {
            Optional.ofNullable(window.take()).ifPresent(message -> into.put(window.list().toString(), message));
        }
    }

    @Test
    void aNodeCountsItsTasksAndWhatTheyReserveUntilTheyEnd() throws InterruptedException {
        Feed<Overview.Round, NodeSummaries> feed = open(DifferenceFeed.nodes(Set.of("a")));
        node("a", NodeStatus.State.READY);
        service("web", 2, "one", UpdateStatus.UpdateState.UNKNOWN);
        task("runs", "web", 1, "a", TaskState.RUNNING, "", true);
        task("stops", "web", 2, "a", TaskState.RUNNING, "", false);
        task("ended", "web", 2, "a", TaskState.FAILED, "", false);
        task("container", "", 0, "a", TaskState.RUNNING, "", true);
        round();

        NodeSummary node = feed.take().getChanged(0);
        assertThat(node.getReservedMemoryBytes()).isEqualTo(300);
        assertThat(node.getServicesList())
                .containsExactly(ServiceTasks.newBuilder().setServiceId("web").setServiceName("web")
                        .setTasks(TaskCounts.newBuilder().setRunning(1)).build());
        task("elsewhere", "web", 3, "b", TaskState.RUNNING, "", true);
        round();
        assertThat(feed.take()).isNull();
    }

    @Test
    void aTaskOnANodeThatIsDownIsNotReadyAndHasNoRole() throws InterruptedException {
        node("a", NodeStatus.State.READY);
        service("pg", 1, "one", UpdateStatus.UpdateState.UNKNOWN);
        task("t", "pg", 1, "a", TaskState.RUNNING, "", true);
        Service.Builder service = store.view().get(Table.SERVICES, "pg").toBuilder();
        service.getSpecBuilder().getTaskBuilder().getContainerBuilder().putLabels("osmia.ready", "tcp://:1")
                .putLabels("osmia.role.primary", "tcp://:2");
        put(Table.SERVICES, service.build());
        Task task = store.view().get(Table.TASKS, "t");
        put(Table.TASKS, task.toBuilder().setSpec(service.getSpec().getTask())
                .setStatus(new ProbeResults(true, List.of("primary")).in(task.getStatus())).build());
        assertThat(round().summaries().service("pg").orElseThrow()).returns(1, ServiceSummary::getReady)
                .returns(Map.of("primary", 1), ServiceSummary::getRolesMap);

        node("a", NodeStatus.State.DOWN);

        Summaries later = round().summaries();
        assertThat(later.service("pg").orElseThrow()).returns(0, ServiceSummary::getReady)
                .returns(Map.of("primary", 0), ServiceSummary::getRolesMap);
        assertThat(later.task(store.view().get(Table.TASKS, "t")).getReady()).isEqualTo("unknown");
    }

    @Test
    void eventsBeginWithTheRecentOnesAndNameOnlyTheFailuresOfTasks() throws InterruptedException {
        service("web", 1, "one", UpdateStatus.UpdateState.UNKNOWN);
        task("t", "web", 1, "a", TaskState.STARTING, "", true);
        round();
        Feed<Overview.Round, ClusterEvents> all = open(new EventLog("", version -> history.headMap(version + 1)));
        Feed<Overview.Round, ClusterEvents> ofTask = open(new EventLog("t", version -> history.headMap(version + 1)));
        service("web", 2, "two", UpdateStatus.UpdateState.UPDATING);
        round();
        task("t", "web", 1, "a", TaskState.FAILED, "exit 3", true);
        task("t", "web", 1, "a", TaskState.FAILED, "exit 3", false);
        remove(Table.SERVICES, "web");
        round();

        assertThat(all.take().getEventsList())
                .extracting(event -> event.getAction() + " " + event.getName() + " " + event.getDetail())
                .containsExactly("create web ", "update web image one -> two, replicas 1 -> 2, update started",
                        "update web.1 exit 3", "remove web ");
        assertThat(ofTask.take().getEventsList()).extracting(event -> event.getState() + " " + event.getDetail())
                .containsExactly("STARTING ", "FAILED exit 3", "FAILED desired state running -> shutdown");
    }

    private static <M> Feed<Overview.Round, M> updated(Feed<Overview.Round, M> feed, Overview.Round round) {
        feed.update(round);
        return feed;
    }
}
