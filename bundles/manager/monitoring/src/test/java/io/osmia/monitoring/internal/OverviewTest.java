package io.osmia.monitoring.internal;

import com.google.protobuf.Any;
import com.google.protobuf.Message;
import io.osmia.api.notification.Problem;
import io.osmia.model.ProblemGroup;
import io.osmia.orchestrator.DirtyCheck;
import io.osmia.roles.Membership;
import io.osmia.store.Change;
import io.osmia.store.Subscription;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.machine.LocalStore;
import io.osmia.wire.ProbeResults;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.ClusterEvents;
import io.osmia.wire.osmia.ClusterSummary;
import io.osmia.wire.osmia.Concern;
import io.osmia.wire.osmia.IssuedCertificate;
import io.osmia.wire.osmia.NodeSummaries;
import io.osmia.wire.osmia.NodeSummary;
import io.osmia.wire.osmia.ServiceSummaries;
import io.osmia.wire.osmia.ServiceSummary;
import io.osmia.wire.osmia.ServiceTasks;
import io.osmia.wire.osmia.TaskCounts;
import io.osmia.wire.osmia.TaskWindow;
import io.osmia.wire.osmia.WatchServicesRequest;
import io.osmia.wire.osmia.WatchTasksRequest.Order;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.BlacklistedCertificate;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Extension;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import static org.assertj.core.api.Assertions.assertThat;

/** The feeds over a store without replication. */
class OverviewTest {

    private static final long TERM = 1;
    private static final Instant NOW = Instant.ofEpochSecond(1_800_000_000L);
    private static final List<TaskState> STATES = List.of(TaskState.PENDING, TaskState.STARTING, TaskState.RUNNING,
            TaskState.COMPLETE, TaskState.FAILED);

    private final LocalStore store = new LocalStore(() -> NOW);
    private final Subscription commits = store.subscribe("test", 10_000);
    private final Overview overview = overview(commits.start());
    private final SortedMap<Long, List<Change<?>>> history = new TreeMap<>();
    private final List<Feed<Overview.Round, ?>> feeds = new ArrayList<>();
    private Instant now = NOW;
    private Map<String, List<Concern>> reported = Map.of();
    private List<Membership.Member> members = List.of(member("a", true, true));

    OverviewTest() {
        store.requireTerm(TERM);
    }

    @AfterEach
    void close() {
        store.close();
    }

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
    void aRejectedTaskHasNoOutputToRead() throws InterruptedException {
        service("web", 1, "one", UpdateStatus.UpdateState.UNKNOWN);
        task("t", "web", 1, "a", TaskState.REJECTED, "bind source path does not exist", false);

        assertThat(round().cluster().getConcernsList()).extracting(problem -> problem.getCommand())
                .containsExactly("osmia service ps web");
    }

    @Test
    void problemsComeWithTheirNextStepTheMostSevereFirst() throws InterruptedException {
        members = List.of(member("a", true, true), member("b", false, true), member("c", false, false));
        node("c", NodeStatus.State.READY);
        node("d", NodeStatus.State.DOWN);
        service("paused", 1, "one", UpdateStatus.UpdateState.PAUSED);
        task("t1", "paused", 1, "a", TaskState.RUNNING, "", true);
        service("waits", 1, "one", UpdateStatus.UpdateState.UNKNOWN);
        task("t2", "waits", 1, "", TaskState.PENDING, "x".repeat(1 << 20), true);
        service("fails", 1, "one", UpdateStatus.UpdateState.UNKNOWN);
        task("t3", "fails", 1, "a", TaskState.FAILED, "exit 3", false);
        service("recovered", 1, "one", UpdateStatus.UpdateState.UNKNOWN);
        task("t4", "recovered", 1, "a", TaskState.FAILED, "exit 3", false);
        task("t5", "recovered", 1, "a", TaskState.RUNNING, "", true);

        assertThat(round().cluster().getConcernsList())
                .allMatch(problem -> problem.getReason().length() <= Texts.LONGEST && !problem.getNextStep().isEmpty())
                .extracting(problem -> problem.getSeverity() + " " + problem.getCommand())
                .containsExactly("CRITICAL osmia node inspect d", "CRITICAL osmia service logs fails",
                        "CRITICAL osmia task why t2",
                        "WARNING osmia cluster status", "WARNING osmia node inspect c",
                        "WARNING osmia service rollback paused");

        members = List.of(member("a", false, true), member("b", false, false), member("c", false, false));
        assertThat(round().cluster().getConcerns(0).getReason()).startsWith("There is no leader");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void aCrashLoopIsOneProblemAlsoWhileItsTaskRuns(int taskHistory) throws InterruptedException {
        Cluster.Builder cluster = Cluster.newBuilder().setId("cluster");
        cluster.getSpecBuilder().getOrchestrationBuilder().setTaskHistoryRetentionLimit(taskHistory);
        put(Table.CLUSTERS, cluster.build());
        service("web", 1, "one", UpdateStatus.UpdateState.UNKNOWN);
        for (int ago : List.of(20, 0)) {
            task("t" + ago, "web", 1, "a", TaskState.FAILED, "exit 3", false);
            Task.Builder failed = store.view().get(Table.TASKS, "t" + ago).toBuilder();
            failed.getStatusBuilder().setTimestamp(Times.of(NOW.minusSeconds(ago)));
            put(Table.TASKS, failed.build());
            if (taskHistory == 1) {
                remove(Table.TASKS, failed.getId());
            }
        }
        task("t", "web", 1, "a", TaskState.RUNNING, "", true);
        now = NOW.plusSeconds(39);
        assertThat(round().problems()).extracting(Concern::getReason)
                .containsExactly("Crash loop: 0 of 1 tasks run; web.1 has failed: exit 3");
        assertThat(round().summaries().service("web").orElseThrow().getState()).isEqualTo("failing");
        now = NOW.plusSeconds(45);
        assertThat(round().services()).containsExactly("web");
        assertThat(round().problems()).isEmpty();
    }

    @Test
    void aCauseCoversOnlyTheEffectsThatNeedNoMoreAttentionThanItself() throws InterruptedException {
        service("web", 2, "one", UpdateStatus.UpdateState.PAUSED);
        task("t1", "web", 1, "a", TaskState.FAILED, "exit 3", false);
        task("t2", "web", 2, "a", TaskState.RUNNING, "", true);
        reported = Map.of("plugin", Stream.of(Problem.warning("mild", "stack", "", "shop", "").afterFailureOf("web"),
                Problem.critical("severe", "stack", "", "shop", "").afterFailureOf("web"),
                Problem.warning("unrelated", "stack", "", "shop", "").afterFailureOf("db"))
                .map(problem -> ProblemMessages.of(problem).toBuilder().setSource("plugin").build()).toList());
        lead(5);
        reported = Map.of(); // a follower reads the records

        List<ProblemGroup> groups = ProblemGroup.open(round().problems());
        assertThat(groups).extracting(group -> group.cause().getCode()).containsExactly("severe", "tasks-failing",
                "unrelated");
        assertThat(groups.get(1).effects()).extracting(Concern::getCode).containsExactly("update-paused", "mild");
        assertThat(round().cluster().getConcernsTotal()).isEqualTo(3);

        Concern.Builder cause = groups.get(1).cause().toBuilder();
        cause.getAcknowledgementBuilder().setBy("administrator");
        store.batch(TERM, List.of(tx -> ProblemMessages.STORED.put(tx, cause.getKey(), cause.build())));
        assertThat(round().cluster().getConcernsTotal()).isEqualTo(4);
    }

    @Test
    void aTaskThatStartsForLongIsAProblem() throws InterruptedException {
        service("web", 1, "one", UpdateStatus.UpdateState.UNKNOWN);
        task("t", "web", 1, "a", TaskState.PREPARING, "", true);
        assertThat(round().problems()).isEmpty();
        now = NOW.plus(Duration.ofMinutes(31));
        assertThat(round().problems()).extracting(Concern::getCode).containsExactly("tasks-waiting");
    }

    @Test
    void theRecordOfAReportedProblemServesOtherManagersUntilItsSourceEndsIt() throws InterruptedException {
        Concern stale = ProblemMessages.of(Problem.warning("stale", "cluster", "", "backups", "")).toBuilder()
                .setSource("backups").build();
        reported = Map.of("backups", List.of(stale));
        lead(5);
        long version = store.view().version();
        reported = Map.of();
        lead(30);
        assertThat(store.view().version()).isEqualTo(version);
        assertThat(round().problems()).containsExactly(stale.toBuilder().setSince(Times.of(NOW)).build());

        Concern.Builder known = round().problems().getFirst().toBuilder();
        known.getAcknowledgementBuilder().setUntil(Times.of(now.plusSeconds(20)));
        store.batch(TERM, List.of(tx -> ProblemMessages.STORED.put(tx, stale.getKey(), known.build())));
        lead(20);
        assertThat(round().cluster().getConcernsTotal()).isZero();
        lead(1);
        assertThat(round().cluster().getConcernsTotal()).isOne();

        reported = Map.of("backups", List.of());
        lead(1);
        assertThat(ProblemMessages.stored(store.view())).isEmpty();
        assertThat(EndedProblems.all(store.view())).extracting(Concern::getCode).containsExactly("stale");
    }

    @Test
    void aDifferenceWithoutAKnownCauseIsAProblemAfterThePatienceAlsoForANewLeader() throws InterruptedException {
        service("short", 2, "one", UpdateStatus.UpdateState.UNKNOWN);
        task("t1", "short", 1, "a", TaskState.RUNNING, "", true);
        service("stalled", 1, "two", UpdateStatus.UpdateState.UPDATING);
        task("t2", "stalled", 1, "a", TaskState.RUNNING, "", true);
        now = NOW.plus(Duration.ofMinutes(29));
        assertThat(round().problems()).isEmpty();
        now = NOW.plus(Duration.ofMinutes(31));
        assertThat(round().problems()).isEqualTo(overview(store.view()).round(members, false, reported, now).problems())
                .extracting(Concern::getCode).containsExactly("tasks-missing", "update-stalled");

        task("t3", "short", 2, "a", TaskState.RUNNING, "", true);
        service("stalled", 1, "one", UpdateStatus.UpdateState.ROLLBACK_COMPLETED);
        assertThat(round().problems()).extracting(Concern::getCode).doesNotContain("tasks-missing", "update-stalled");
    }

    @ParameterizedTest
    @CsvSource({"5, 0", "45, 1"})
    void aRiseShowsAtOnceAndEndsTheAcknowledgementIfItLasts(int seconds, int openAfterwards)
            throws InterruptedException {
        service("web", 2, "one", UpdateStatus.UpdateState.UNKNOWN);
        task("t1", "web", 1, "a", TaskState.FAILED, "exit 3", false);
        task("t2", "web", 2, "a", TaskState.RUNNING, "", true);
        lead(5);
        Concern.Builder known = round().problems().getFirst().toBuilder();
        known.getAcknowledgementBuilder().setBy("administrator");
        store.batch(TERM, List.of(tx -> ProblemMessages.STORED.put(tx, known.getKey(), known.build())));
        task("t2", "web", 2, "a", TaskState.FAILED, "exit 3", false);
        assertThat(round().cluster().getConcernsTotal()).isOne();
        lead(seconds);
        task("t3", "web", 2, "a", TaskState.RUNNING, "", true);
        assertThat(round().cluster().getConcernsTotal()).isEqualTo(openAfterwards);
    }

    /** Each call is a new leader. */
    private void lead(int seconds) throws InterruptedException {
        ProblemLedger ledger = new ProblemLedger(store.view(), now);
        for (int i = 0; i < seconds; i++) {
            store.batch(TERM, ledger.step(round().problems(), store.view(), now).edits());
            now = now.plusSeconds(1);
        }
    }

    @Test
    void aFollowerCountsAManagerWhoseNodeIsDownAsUnreachable() throws InterruptedException {
        members = List.of(member("a", false, true), member("b", true, true), member("c", false, true));
        assertThat(round().cluster().getConcernsList()).isEmpty();
        node("c", NodeStatus.State.DOWN);
        assertThat(round().cluster().getConcernsList())
                .anyMatch(problem -> problem.getReason().startsWith("2 of 3 managers"));
    }

    @Test
    void theNewestCertificateOfAClientIsAProblemInItsLastTenth() {
        put(Table.CLUSTERS, Cluster.newBuilder().setId("c")
                .putBlacklistedCertificates("revoked", BlacklistedCertificate.getDefaultInstance()).build());
        put(Table.EXTENSIONS, Extension.newBuilder().setId("e").setAnnotations(named("osmia.certificate")).build());
        Map.of("ending", 5, "fresh", 50, "expired", -1, "forgotten", -31, "revoked", 5, "renewed", 5)
                .forEach(this::certificate);
        certificate("renewed", 99);

        assertThat(new CertificateProblems().find(store.view(), NOW)).extracting(Problem::name)
                .containsExactly("ending", "expired");
    }

    private void certificate(String name, int daysLeft) {
        Instant end = NOW.plus(Duration.ofDays(daysLeft));
        put(Table.RESOURCES, Resource.newBuilder().setId(name + daysLeft).setAnnotations(named(name + daysLeft))
                .setKind("osmia.certificate")
                .setPayload(Any.pack(IssuedCertificate.newBuilder().setName(name)
                        .setIssued(Times.of(end.minus(Duration.ofDays(100)))).setExpires(Times.of(end)).build()))
                .build());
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

    private static Overview overview(View view) {
        return new Overview("a", new DirtyCheck((_, _) -> true), Duration.ofMinutes(30), view);
    }

    private <M> Feed<Overview.Round, M> open(Feed<Overview.Round, M> feed) {
        feeds.add(feed);
        return feed;
    }

    private static <M> Feed<Overview.Round, M> updated(Feed<Overview.Round, M> feed, Overview.Round round) {
        feed.update(round);
        return feed;
    }

    private Overview.Round round() throws InterruptedException {
        while (commits.poll(Duration.ZERO) instanceof Subscription.Committed(var commit)) {
            history.put(commit.version(), commit.changes());
            overview.apply(commit, NOW);
        }
        Overview.Round round = overview.round(members, false, reported, now);
        feeds.forEach(feed -> feed.update(round));
        return round;
    }

    private static Membership.Member member(String id, boolean leader, boolean reachable) {
        return new Membership.Member(id.hashCode(), id, "", "", leader, reachable);
    }

    private static Annotations named(String name) {
        return Annotations.newBuilder().setName(name).build();
    }

    private void node(String id, NodeStatus.State state) {
        Node.Builder node = Node.newBuilder().setId(id);
        node.getStatusBuilder().setState(state);
        node.getDescriptionBuilder().setHostname("host-" + id);
        put(Table.NODES, node.build());
    }

    private static TaskSpec spec(String image) {
        TaskSpec.Builder spec = TaskSpec.newBuilder();
        spec.getContainerBuilder().setImage(image);
        spec.getResourcesBuilder().getReservationsBuilder().setMemoryBytes(100);
        return spec.build();
    }

    private void service(String id, int replicas, String image, UpdateStatus.UpdateState update) {
        Service.Builder service = Service.newBuilder().setId(id);
        service.getSpecBuilder().setAnnotations(named(id)).setTask(spec(image)).getReplicatedBuilder()
                .setReplicas(replicas);
        service.getUpdateStatusBuilder().setState(update);
        put(Table.SERVICES, service.build());
    }

    private void task(String id, String service, int slot, String node, TaskState state, String err, boolean wanted) {
        put(Table.TASKS,
                Task.newBuilder().setId(id).setServiceId(service).setServiceAnnotations(named(service)).setSlot(slot)
                        .setNodeId(node).setSpec(spec("one"))
                        .setDesiredState(wanted ? TaskState.RUNNING : TaskState.SHUTDOWN)
                        .setStatus(TaskStatus.newBuilder().setState(state).setErr(err))
                        .build());
    }

    @SuppressWarnings("unchecked") // the builder of a T builds a T
    private <T extends Message> void put(Table<T> table, T object) {
        var meta = object.getDescriptorForType().findFieldByName("meta");
        store.update(TERM, tx -> tx.get(table, table.id(object)) instanceof Message stored
                ? tx.update(table, (T) object.toBuilder().setField(meta, stored.getField(meta)).build())
                : tx.create(table, object));
    }

    private void remove(Table<?> table, String id) {
        if (store.view().get(table, id) != null) {
            store.update(TERM, tx -> {
                tx.delete(table, id);
                return id;
            });
        }
    }
}
