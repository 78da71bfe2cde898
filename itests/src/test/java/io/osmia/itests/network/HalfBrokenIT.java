package io.osmia.itests.network;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.StatusRuntimeException;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.harness.Wanted;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.osmia.ListProblemsRequest;
import io.osmia.wire.osmia.ProblemsGrpc;
import io.osmia.wire.swarmkit.JoinTokens;
import io.osmia.wire.swarmkit.ListNodesRequest;
import io.osmia.wire.swarmkit.NodeRole;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Blocked ports, and a dead node on a living machine (rules 3.13.6, 5.11, 8.4.10). The first of three machines has the manager. */
@LongTest
@ExtendWith({NodeLogs.class, SharedCluster.class})
@Timeout(value = 6, unit = TimeUnit.MINUTES)
class HalfBrokenIT {

    private static final String BLOCKED = "network-path-blocked";
    private static final String OUTSIDE = "manager-not-in-raft";

    @TempDir(factory = OnDisk.class)
    private static Path dir;
    private static HostCluster cluster;
    private static Hosts hosts;
    private static List<String> inTask;

    @BeforeAll
    static void threeMachines() throws Exception {
        Wanted.command("wg", "wireguard-tools");
        cluster = new HostCluster(dir, 3);
        hosts = cluster.withoutWireGuard().start(JoinTokens::getWorker).hosts();
        cluster.osmia("network", "create", "back");
        cluster.osmia("network", "create", "--opt", "encrypted", "safe");
        cluster.service("web", Perl.GREETER, "--mode", "global", "--network", "back");
        cluster.service("pay", Perl.GREETER, "--mode", "global", "--network", "safe");
        inTask = HostCluster.inside(cluster.task("client", 2, "sleep", "--network", "back", "--network", "safe"));
    }

    @BeforeEach
    void allAnswer() {
        await("all tasks have names", () -> addresses("web") == 3 && addresses("pay") == 3);
    }

    @AfterAll
    static void end() {
        cluster.close();
    }

    private static void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what).atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(500))
                .ignoreException(StatusRuntimeException.class).until(condition);
    }

    private static int addresses(String service) throws Exception {
        return Perl.resolve(inTask, "tasks." + service).size();
    }

    private static boolean has(String code) {
        return ProblemsGrpc.newBlockingStub(cluster.manager().channel())
                .listProblems(ListProblemsRequest.getDefaultInstance())
                .getProblemsList().stream().anyMatch(problem -> problem.getCode().equals(code));
    }

    private static String statusWith(String code) throws Exception {
        await(code, () -> has(code));
        String status = cluster.manager().cli("status").out();
        System.out.println(status);
        return status;
    }

    /** Lets the third machine drop the arriving packets that match. */
    private static AutoCloseable dropping(String match) throws Exception {
        hosts.sh(3,
                "nft 'add table inet wall; add chain inet wall c { type filter hook input priority 0; }; add rule inet wall c "
                        + match + " drop'");
        return () -> hosts.sh(3, "nft delete table inet wall");
    }

    @Test
    void aPortThatAnotherProgramHasTakenIsNamed() throws Throwable {
        String taken = "another program uses UDP port 4789";
        List<Process> holder = new ArrayList<>();
        try {
            cluster.whileStopped(3, () -> {
                hosts.sh(3, "for switch in $(ls /run/netns | grep osm-n-); do ip -n $switch link set vx0 down; done");
                holder.add(Perl.start(hosts.node(3), "$| = 1; select undef, undef, undef, 0.05 until $socket ="
                        + " IO::Socket::INET->new(LocalPort => 4789, Proto => 'udp'); print qq(bound\\n); sleep"));
                assertThat(holder.getFirst().inputReader().readLine()).isEqualTo("bound");
            });
            cluster.service("late", Perl.GREETER, "--network", "back", "--constraint", "node.hostname==n3");
            await("status names the port", () -> cluster.manager().cli("status").out().contains(taken));
            assertThat(cluster.doctor(3).out()).contains(taken);
        } finally {
            holder.forEach(Process::destroyForcibly);
        }
        cluster.awaitRunning("late", 1);
        assertThat(cluster.doctor(3).out()).doesNotContain(taken);
        cluster.osmia("service", "rm", "late");
        await("the problem ends", () -> !has(BLOCKED));
    }

    @ParameterizedTest
    @CsvSource({"4789, web, pay", "51820, pay, web"})
    void aPortThatIsBlockedInOneDirectionIsAProblemUntilItOpens(int port, String hit, String spared) throws Exception {
        try (var _ = dropping("ip saddr " + hosts.address(2) + " udp dport " + port)) {
            assertThat(statusWith(BLOCKED)).containsOnlyOnce("traffic is blocked")
                    .contains("between n3 and n2 (UDP port " + port + ").");
            assertThat(addresses(hit)).isEqualTo(2);
            assertThat(addresses(spared)).isEqualTo(3);
        }
        await("the end of the problem", () -> !has(BLOCKED));
    }

    /** Without nft, a node stays as it is at each start until its networks are ready. */
    @Test // rule 5.5.3
    void encryptedTrafficReachesANodeWhoseNetworksHaveNotStarted() throws Throwable {
        List<String> addresses = Perl.resolve(inTask, "tasks.pay");
        cluster.whileStopped(3, () -> hosts.sh(3, "mount --bind /dev/null /usr/sbin/nft"));
        try {
            await("the leader knows",
                    () -> cluster.manager().control().listNodes(ListNodesRequest.getDefaultInstance()).getNodesList()
                            .stream()
                            .anyMatch(node -> node.getDescription().getEngine().containsLabels(NetworkLabels.OFF)));
            Awaitility.await().during(Duration.ofSeconds(3)).atMost(Duration.ofSeconds(20)).untilAsserted(() -> {
                for (String address : addresses) {
                    assertThat(Perl.ask(inTask, address + ":80")).as(address).isNotEmpty();
                }
            });
        } finally {
            cluster.whileStopped(3, () -> hosts.sh(3, "umount /usr/sbin/nft"));
        }
    }

    @Test
    void aManagerWhoseRaftPortIsBlockedIsAProblemUntilItJoins() throws Exception {
        try (var _ = dropping("tcp dport 4243")) {
            cluster.manager().cli("node", "promote", "n3");
            assertThat(statusWith(OUTSIDE)).contains("n3 is not in the Raft group", "leader n1",
                    hosts.address(3) + ":4243");
            cluster.osmia("node", "update", "--label-add", "leader=writes", "n1");
            assertThat(Perl.ask(inTask, "web:80")).isNotEmpty();
        }
        await("the end of the problem", () -> !has(OUTSIDE));
        assertThat(cluster.manager().cli("node", "demote", "n3").code()).isZero();
        await("a single manager",
                () -> cluster.manager().control().listNodes(ListNodesRequest.getDefaultInstance()).getNodesList()
                        .stream()
                        .filter(node -> node.getRole() == NodeRole.MANAGER).count() == 1);
    }

    @Test
    void aDatabaseKeepsItsTrafficWhileOnlyItsNodeIsDead() throws Throwable {
        Task db = cluster.task("db", 3, Perl.GREETER, "--network", "back", "--publish", "5432:80", "--hostname", "data",
                "--volume-policy", "stay",
                "--mount", "type=bind,source=" + Files.createDirectory(dir.resolve("data")) + ",target=/mnt");
        await("the database answers", HalfBrokenIT::databaseAnswers);

        cluster.whileStopped(3, () -> {
            assertThat(statusWith("tasks-lost")).contains("tasks are on nodes that are down: n3.");
            await("other tasks there lose their traffic", () -> addresses("web") == 2);
            assertThat(databaseAnswers()).isTrue();
            assertThat(cluster.osmia("service", "ls")).containsPattern("db .* 0/1 .* lost");

            cluster.on(1).kill();
            cluster.on(1).launch();
            await("a new leader", () -> has("tasks-lost") && cluster.ready() == 2);
            cluster.task("later", 1, "sleep", "--network", "back");
            await("the facts of the new leader", () -> addresses("later") == 1);
            assertThat(databaseAnswers()).isTrue();

            hosts.unplug(3);
            try {
                await("a silent machine loses the traffic", () -> addresses("db") == 0);
            } finally {
                hosts.plugIn(3);
            }
            await("the traffic returns", HalfBrokenIT::databaseAnswers);
        });

        await("the node runs new tasks", () -> addresses("web") == 3 && !has("tasks-lost"));
        assertThat(cluster.running("db")).extracting(Task::getId).containsExactly(db.getId());
        assertThat(ProcessHandle.of(db.getStatus().getContainer().getPid())).isPresent();
        assertThat(databaseAnswers()).isTrue();
    }

    private static boolean databaseAnswers() throws Exception {
        return Stream
                .of(Perl.ask(inTask, "db:80"), Perl.ask(inTask, "tasks.db:80"),
                        hosts.ask(hosts.client(), hosts.address(2) + ":5432"))
                .allMatch(answer -> answer.startsWith("data "));
    }
}
