package io.osmia.itests.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.StatusRuntimeException;
import io.osmia.itests.LongTest;
import io.osmia.itests.chaos.Round.Blow;
import io.osmia.itests.chaos.Round.Plan;
import io.osmia.itests.chaos.Round.Situation;
import io.osmia.itests.chaos.Round.Slowness;
import io.osmia.itests.harness.AskingAgain;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.HostProcesses;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Services;
import io.osmia.itests.history.History;
import io.osmia.itests.history.Linearizability;
import io.osmia.itests.history.Verdict;
import io.osmia.wire.osmia.ManagerStatus;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.ListConfigsRequest;
import io.osmia.wire.swarmkit.RestartPolicy;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Disturbs a cluster in one {@link Round} after the other, while clients write all the time. */
@ExtendWith(NodeLogs.class)
@Timeout(value = 6, unit = TimeUnit.HOURS)
class ChaosIT {

    private static final int RANDOM_ROUNDS = Integer.getInteger("osmia.chaos.rounds", 8);

    /** Lines in a node's log that mean a fault, even if the node recovers. */
    private static final Pattern FAULTS =
            Pattern.compile("OutOfMemoryError|Ratis acknowledges|has lost the vote");

    /** The same, unless the node's disk was full. */
    private static final Pattern LOG_FAULTS = Pattern.compile("the log failed|Failed to append");

    private static final int CLIENTS = 8;
    private static final int LEAST_SUCCEEDED = 1_000;
    private static final int OBJECTS = 12;
    private static final int REPLICAS = 3;

    /** After a failure it has the nodes' logs and disks, and the history. */
    @TempDir(factory = OnDisk.class, cleanup = CleanupMode.ON_SUCCESS)
    Path dir;

    private final long seed = Long.getLong("osmia.seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final History history = new History();

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void confirmedWritesSurviveAPowerCutOfAllMachines() throws Exception {
        play(List.of(new Plan(Situation.NEW_TASKS, EnumSet.of(Slowness.DISK), Blow.POWER_CUT_OF_ALL, false)));
    }

    @Test
    @LongTest
    void confirmedWritesStayInOneOrderAndNoRuleOfRaftIsBroken() throws Exception {
        List<Plan> plans = new ArrayList<>(List.of(
                new Plan(Situation.CATCH_UP, EnumSet.allOf(Slowness.class), Blow.CABLE_PULLED, true),
                new Plan(Situation.SNAPSHOT, EnumSet.of(Slowness.DISK), Blow.KILL_AT_SEGMENT, false),
                new Plan(Situation.STEADY, Set.of(), Blow.CONNECTION_FORGOTTEN, false),
                new Plan(Situation.SNAPSHOT, Set.of(), Blow.ALL_FORGOTTEN, false)));
        for (int round = 0; round < RANDOM_ROUNDS; round++) {
            plans.add(Plan.of(random));
        }
        play(plans);
    }

    @Test
    @LongTest
    void theLeaderCommitsEntriesWhoseAcknowledgementsWereLost() throws Exception {
        play(Collections.nCopies(3, new Plan(Situation.STEADY, Set.of(), Blow.REPLIES_LOST, false)));
    }

    private void play(List<Plan> plans) throws Exception {
        FaultyDisk.wanted();
        System.out.println("ChaosIT: seed " + seed + ", in " + dir);
        try (ChaosCluster chaos = new ChaosCluster(dir)) {
            try {
                chaos.start();
                disturb(chaos, plans);
            } finally {
                history.write(dir.resolve("history"));
                chaos.keepDisks();
                assertThat(chaos.rules.broken()).as("broken rules").isEmpty();
            }
            Verdict verdict = new Linearizability(LEAST_SUCCEEDED).check(history);
            System.out.println("ChaosIT: " + (verdict instanceof Verdict.NoOrder no ? no.key() : verdict) + ", "
                    + chaos.rules.checkedReplies() + " replies and votes checked");
            assertThat(verdict).isInstanceOf(Verdict.Fits.class);
        }
    }

    private void disturb(ChaosCluster chaos, List<Plan> plans) throws Exception {
        Cluster cluster = chaos.cluster;
        List<Node> managers = chaos.managers.stream().map(machine -> machine.node).toList();
        Path starts = dir.resolve("starts");
        createService(cluster, "kept", "w1", "sleep", "100000");
        createService(cluster, Round.SERVICE, "spare", "sh", "-c",
                "echo $OSMIA_TASK_ID >> " + starts + "; exec sleep 100000");
        cluster.awaitRunning(2 * REPLICAS, Node.SOON);
        Map<String, HostProcesses.Identity> kept = HostProcesses.live(cluster.node("w1").stateDir());

        try (Clients clients =
                new Clients(managers, history, () -> chaos.machines().stream().anyMatch(Machine::isStarting))) {
            clients.names(names(0));
            clients.start(CLIENTS, seed);
            for (int number = 0; number < plans.size(); number++) {
                clients.names(names(number));
                Round round = new Round(chaos, plans.get(number), new Random(random.nextLong()));
                System.out.println("ChaosIT: %tT round %d: %s".formatted(System.currentTimeMillis(), number, round));
                round.run();
                assertNoFault(chaos);
            }
            ChaosCluster.await(LEAST_SUCCEEDED + " operations that succeeded",
                    () -> history.succeeded() >= LEAST_SUCCEEDED);
            clients.end();
            managers.forEach(clients::readAll);
            assertLasting(managers, clients.lasting());
        }
        assertSameDigests(managers);
        ChaosCluster.await("the tasks that run are those with a process",
                () -> ids(cluster.awaitRunning(2 * REPLICAS, Node.SOON))
                        .equals(cluster.processes().keySet()));
        assertThat(cluster.processes()).as("processes of the undisturbed worker").containsAllEntriesOf(kept);
        assertThat(Files.readAllLines(starts)).as("tasks that were started").doesNotHaveDuplicates();
    }

    private static void createService(Cluster cluster, String name, String host, String... command) {
        ServiceSpec.Builder spec = Services.spec(name, REPLICAS, command);
        spec.getTaskBuilder().getPlacementBuilder().addConstraints("node.hostname==" + host);
        spec.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.RestartCondition.ANY).getDelayBuilder()
                .setNanos(1);
        AskingAgain.create(() -> cluster.anyManager().control()
                .createService(CreateServiceRequest.newBuilder().setSpec(spec).build()));
    }

    /** The object names of a round: half are new, the others are from the previous round. */
    private static List<String> names(int round) {
        return IntStream.range(0, OBJECTS).mapToObj(i -> "c" + (round * OBJECTS / 2 + i)).toList();
    }

    private static void assertNoFault(ChaosCluster chaos) throws IOException {
        assertThat(chaos.rules.broken()).as("broken rules").isEmpty();
        for (Machine machine : chaos.machines()) {
            String log = machine.node.logText();
            assertThat(log.lines().filter(FAULTS.asPredicate())).as("log of %s", machine).isEmpty();
            if (!machine.disk.wasFull()) {
                assertThat(log.lines().filter(LOG_FAULTS.asPredicate())).as("log of %s", machine).isEmpty();
            }
            assertThat(machine != chaos.spare() && log.contains("was removed from the raft group"))
                    .as("%s has deleted its raft log", machine)
                    .isFalse();
        }
    }

    private static void assertLasting(List<Node> managers, Set<String> acknowledged) {
        for (Node manager : managers) {
            Set<String> lost = new TreeSet<>(acknowledged);
            Awaitility.await("the configs of " + manager.stateDir())
                    .atMost(Node.SOON)
                    .ignoreException(StatusRuntimeException.class)
                    .until(() -> configs(manager), Objects::nonNull)
                    .forEach(lost::remove);
            assertThat(lost).as("acknowledged and lost at %s", manager.stateDir()).isEmpty();
        }
    }

    private static Set<String> configs(Node manager) {
        return manager.linearizable().withMaxInboundMessageSize(Integer.MAX_VALUE)
                .listConfigs(ListConfigsRequest.getDefaultInstance())
                .getConfigsList()
                .stream()
                .map(config -> config.getSpec().getAnnotations().getName())
                .collect(Collectors.toSet());
    }

    private static void assertSameDigests(List<Node> managers) {
        Awaitility.await("all managers at one version")
                .atMost(Node.SOON)
                .ignoreException(StatusRuntimeException.class)
                .untilAsserted(() -> {
                    List<ManagerStatus> all = managers.stream().map(Node::managerStatus).toList();
                    assertThat(all).extracting(ManagerStatus::getTrouble).containsOnly("");
                    assertThat(all).extracting(ManagerStatus::getStoreVersion)
                            .containsOnly(all.getFirst().getStoreVersion());
                    assertThat(all).extracting(ManagerStatus::getDigest).containsOnly(all.getFirst().getDigest());
                    assertThat(all.getFirst().getDigest()).isNotEmpty();
                });
    }

    private static Set<String> ids(List<Task> tasks) {
        return tasks.stream().map(Task::getId).collect(Collectors.toCollection(TreeSet::new));
    }
}
