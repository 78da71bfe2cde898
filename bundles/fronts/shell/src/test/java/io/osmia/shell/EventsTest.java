package io.osmia.shell;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.Timestamp;
import io.grpc.Status;
import io.osmia.model.Displacement;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Meta;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Object;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import io.osmia.wire.swarmkit.Version;
import io.osmia.wire.swarmkit.WatchActionKind;
import io.osmia.wire.swarmkit.WatchMessage;
import io.osmia.wire.swarmkit.WatchRequest;
import io.osmia.wire.swarmkit.WatchRequest.WatchEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code osmia events}. */
@DisplayName("rule 10.7")
class EventsTest {

    private static final Meta META = Meta.newBuilder()
            .setUpdatedAt(Timestamp.newBuilder().setSeconds(Cli.NOW - 60).setNanos(5_000_000))
            .build();

    private Cli cli;
    private final Service web = Samples.service("web1idweb1idweb1id", "web", 1).toBuilder().setMeta(META).build();

    @BeforeEach
    void startNode() throws IOException {
        cli = new Cli();
    }

    @AfterEach
    void close() throws Exception {
        cli.close();
    }

    private void changes(long version, WatchActionKind action, Object.Builder... objects) {
        WatchMessage.Builder message =
                WatchMessage.newBuilder().setVersion(Version.newBuilder().setIndex(version));
        for (Object.Builder object : objects) {
            message.addEventsBuilder().setAction(action).setObject(object);
        }
        cli.watch.messages.add(message.build());
    }

    @Test
    void aPreemptionNamesBothTasks() {
        Task victim = Samples.task("t1", web, 3, TaskState.RUNNING);
        Task.Builder db = Samples.task("t2", Samples.service("db1id", "db", 1), 1, TaskState.ASSIGNED).toBuilder();
        Displacement.await(db, List.of(victim));
        changes(7, WatchActionKind.WATCH_ACTION_UPDATE,
                Object.newBuilder().setTask(Displacement.givingWay(victim, db.build())),
                Object.newBuilder().setTask(db));
        cli.control.nodes.add(Samples.node("node1id", "one", NodeStatus.State.READY));

        assertThat(cli.run("events").out()).contains("web.3  t1  RUNNING on one, is preempted by db.1",
                "db.1  t2  ASSIGNED on one, preempts web.3");
    }

    @Test
    void eachChangeIsALine() {
        changes(7, WatchActionKind.WATCH_ACTION_CREATE,
                Object.newBuilder().setService(web),
                Object.newBuilder()
                        .setTask(Samples.task("t1", web, 3, TaskState.RUNNING).toBuilder().setMeta(META)));
        changes(9, WatchActionKind.WATCH_ACTION_REMOVE, Object.newBuilder().setService(web));
        cli.control.nodes.add(Samples.node("node1id", "one", NodeStatus.State.READY));
        Cli.Result result = cli.run("events");
        assertThat(result.out()).isEqualTo("""
                2027-01-15T07:59:00.005Z  service    create  web  web1idweb1id
                2027-01-15T07:59:00.005Z  task       create  web.3  t1  RUNNING on one
                2027-01-15T08:00:00.000Z  service    remove  web  web1idweb1id
                """);
        assertThat(result.err()).isEqualTo(
                "osmia: this manager is stopping; try again; --since 9 continues after the last change\n");
        assertThat(result.code()).isEqualTo(3);
        assertThat(cli.run("events", "--versions").out().lines())
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("-  2027-"),
                        line -> assertThat(line).startsWith("7  2027-"),
                        line -> assertThat(line).startsWith("9  2027-"));
        assertThat(cli.watch.requests.getFirst()).isEqualTo(WatchRequest.getDefaultInstance());
    }

    @Test
    void textOfUsersStaysText() {
        Resource.Builder resource = Resource.newBuilder().setId("r\u001b[2J").setKind("a\nb").setMeta(META);
        resource.getAnnotationsBuilder().setName("\u001b]0;title\u0007\r\n");
        changes(1, WatchActionKind.WATCH_ACTION_UPDATE, Object.newBuilder().setResource(resource));
        assertThat(cli.run("events").out())
                .isEqualTo("2027-01-15T07:59:00.005Z  a\\nb       update  \\x1b]0;title\\x07\\r\\n  r\\x1b[2J\n");
    }

    @Test
    void theStateIsThatOfTheMoment() {
        Task task = Samples.task("t1", web, 0, TaskState.RUNNING);
        Node two = Samples.node("node2id", "two", NodeStatus.State.DOWN);
        two = two.toBuilder()
                .setSpec(two.getSpec().toBuilder().setAvailability(NodeSpec.Availability.DRAIN))
                .setStatus(two.getStatus().toBuilder().setMessage("heartbeat failure"))
                .build();
        Service.Builder updated = web.toBuilder();
        updated.getUpdateStatusBuilder().setState(UpdateState.PAUSED).setMessage("task t1\nfailed");
        changes(1, WatchActionKind.WATCH_ACTION_UPDATE,
                Object.newBuilder().setTask(task.toBuilder().setDesiredState(TaskState.SHUTDOWN)),
                Object.newBuilder().setNode(two),
                Object.newBuilder().setTask(Samples.failing(task, "exit 1").toBuilder().setNodeId("node2id")),
                Object.newBuilder().setService(updated));
        assertThat(cli.run("events").out().lines().map(line -> line.substring(line.indexOf("update") + 8)))
                .containsExactly(
                        "web.node1id  t1  RUNNING on node1id, desired SHUTDOWN",
                        "two  node2id  DOWN, DRAIN: heartbeat failure",
                        "web.two  t1  RUNNING on two: exit 1",
                        "web  web1idweb1id  PAUSED: task t1 failed");
        assertThat(cli.run("-n", "events").out()).contains("web.node2id  t1  RUNNING on node2id");
    }

    @Test
    void programsGetAnObjectInEachLine() {
        changes(7, WatchActionKind.WATCH_ACTION_CREATE,
                Object.newBuilder().setService(web), Object.newBuilder().setNetwork(Network.newBuilder().setId("n1")));
        assertThat(cli.run("events", "--format", "json").out().lines())
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("{").contains("\"name\":\"web\"").doesNotContain("\"7\"}}"),
                        line -> assertThat(line).isEqualTo(
                                "{\"events\":[{\"action\":\"WATCH_ACTION_CREATE\",\"object\":{\"network\":{\"id\":\"n1\"}}}],"
                                        + "\"version\":{\"index\":\"7\"}}"));
    }

    @Test
    void joinTokensAreNotShown() {
        Cluster.Builder cluster = Cluster.newBuilder().setId("c1");
        cluster.getRootCaBuilder().setCaCertHash("hash").getJoinTokensBuilder().setWorker("SWMTKN-1")
                .setManager("SWMTKN-2");
        changes(1, WatchActionKind.WATCH_ACTION_UPDATE, Object.newBuilder().setCluster(cluster));
        assertThat(cli.run("events", "--format", "json").out()).contains("hash").doesNotContain("SWMTKN");
    }

    private List<WatchEntry> entries(String... filters) {
        List<String> words = new ArrayList<>(List.of("events"));
        List.of(filters).forEach(filter -> words.addAll(List.of("--filter", filter)));
        assertThat(cli.run(words.toArray(String[]::new)).code()).isEqualTo(3);
        return cli.watch.requests.getLast().getEntriesList();
    }

    @Test
    void filtersSelectChanges() {
        cli.control.services.add(web);
        cli.control.nodes.add(Samples.node("node1id", "one", NodeStatus.State.READY));
        assertThat(entries("type=service", "type=task", "type=recipe", "name=web", "event=create", "event=remove"))
                .allSatisfy(entry -> assertThat(entry.getActionValue()).isEqualTo(5))
                .satisfiesExactly(
                        entry -> assertThat(entry.getFilters(0).getName()).isEqualTo("web"),
                        entry -> assertThat(entry.getFilters(0).getNamePrefix()).isEqualTo("web."),
                        entry -> assertThat(entry.getKind()).isEqualTo("recipe"));
        assertThat(entries("id=ab", "id=cd"))
                .hasSize(20)
                .allSatisfy(entry -> assertThat(entry.getFilters(0).getIdPrefix()).isIn("ab", "cd"))
                .extracting(WatchEntry::getKind)
                .contains("node", "network", "resource");
        assertThat(entries("service=web"))
                .satisfiesExactlyInAnyOrder(
                        entry -> assertThat(entry.getFilters(0).getId()).isEqualTo(web.getId()),
                        entry -> assertThat(entry.getFilters(0).getServiceId()).isEqualTo(web.getId()));
        assertThat(entries("service=web", "node=one")).singleElement().satisfies(entry -> {
            assertThat(entry.getFilters(0).getServiceId()).isEqualTo(web.getId());
            assertThat(entry.getFilters(1).getNodeId()).isEqualTo("node1id");
        });
        cli.run("events", "--since", "12");
        assertThat(cli.watch.requests.getLast().getResumeFrom().getIndex()).isEqualTo(12);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "colour=red | 2 | there is no filter 'colour=red'; write KEY=VALUE, with one of the keys type, event,",
        "web | 2 | there is no filter 'web'",
        "name= | 2 | there is no filter 'name='",
        "event=start | 2 | there is no event 'start'; valid events: create, update and remove",
        "service=web | 1 | service web not found"})
    void whatSelectsNothingIsRefused(String filter, int code, String message) {
        Cli.Result result = cli.run("events", "--filter", filter);
        assertThat(result.err()).startsWith("osmia: " + message);
        assertThat(result.code()).isEqualTo(code);
        assertThat(cli.watch.requests).isEmpty();
    }

    @Test
    void missedChangesAreAFailure() {
        cli.watch.end = Status.OUT_OF_RANGE.withDescription("requested index is unavailable due to compaction");
        Cli.Result result = cli.run("events", "--since", "1");
        assertThat(result.err()).isEqualTo("osmia: the manager no longer has all of these events"
                + " (requested index is unavailable due to compaction); without --since it shows new ones\n");
        assertThat(result.code()).isEqualTo(1);
    }
}
