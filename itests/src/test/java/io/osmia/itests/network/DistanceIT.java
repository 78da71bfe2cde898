package io.osmia.itests.network;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.ByteString;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Wanted;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.CreateSecretRequest;
import io.osmia.wire.swarmkit.ListClustersRequest;
import io.osmia.wire.swarmkit.SecretSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.UpdateClusterRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A cluster whose machines are far apart, with jitter, loss, and a firewall between them that forgets. */
@LongTest
@ExtendWith(NodeLogs.class)
@Timeout(value = 25, unit = TimeUnit.MINUTES)
class DistanceIT {

    /** Puts wirefilter between a machine's port and the bridge. It delays and drops in both directions, and ends with the namespace. */
    private static final String WIRE = """
            ip link add near$n up type bridge
            for tap in a$n b$n; do ip tuntap add $tap mode tap; ip link set $tap up; done
            ip link set p$n master near$n
            ip link set a$n master near$n
            ip link set b$n master br0
            vde_switch --daemon --hub --tap a$n --sock $wire </dev/null >$wire.log 2>&1
            setsid -f sh -c "tail -f /dev/null | wirefilter -v $wire:tap://b$n -d $delay+5 -l $loss" </dev/null >>$wire.log 2>&1
            """;

    private static final String SERVER =
            "my $s = IO::Socket::INET->new(LocalPort => 80, Listen => 9); while (my $c = $s->accept) { print $c 'home' }";
    private static final String CLIENT = "alarm 5; my $s = IO::Socket::INET->new($ARGV[0]); print <$s>";
    private static final int SECRETS = 60;
    private static final int SECRET_BYTES = 500_000;
    private static final Pattern PROGRESS = Pattern.compile("has received ([\\d.]+) of");

    @TempDir(factory = OnDisk.class)
    private Path dir;

    private HostCluster cluster;
    private Hosts hosts;
    private ForgetfulFirewall firewall;

    /** The figures are those between any two machines; the loss is that of each direction. */
    private void start(int roundTripMillis, double lossPercent) throws Exception {
        Wanted.command("wirefilter", "vde-wirefilter");
        Wanted.command("vde_switch", "vde-switch");
        cluster = new HostCluster(dir, 4).listeningEverywhere().withoutPodman(1, 2, 3, 4);
        hosts = cluster.hosts();
        firewall = new ForgetfulFirewall(hosts, Duration.ofSeconds(40));
        // Only br0 tracks connections, or the firewall would see each packet three times.
        hosts.onBridge("echo 0 >/proc/sys/net/bridge/bridge-nf-call-iptables");
        for (int host = 1; host <= 4; host++) {
            cluster.withoutDocker(host);
            hosts.onBridge("n=%s wire=%s delay=%s loss=%s\n".formatted(host, dir.resolve("w" + host),
                    roundTripMillis / 4, lossPercent / 2) + WIRE);
        }
        hosts.sh(hosts.client(), "ip addr add 203.0.113.254/24 dev eth0");
        for (int host = 1; host <= 3; host++) {
            hosts.sh(host, "ip addr flush dev eth0; ip addr add 203.0.113." + host
                    + "/24 dev eth0; ip route add default via 203.0.113.254");
        }
        cluster.addNode().launch();
        cluster.awaitJoined(1);
    }

    @AfterEach
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void aLossyLinkCausesNoElectionAndLosesNoWrite() throws Exception {
        start(300, 5);
        for (int host = 2; host <= 3; host++) {
            join(cluster.tokens().getManager());
            cluster.awaitJoined(host);
        }
        assertWritesWithoutElection(120);
    }

    @Test
    void forgottenConnectionsCostNoTaskAlsoBehindNatAndThroughWireGuard() throws Exception {
        Wanted.command("wg", "wireguard-tools");
        start(150, 2);
        joinManagersAndAWorkerBehindNat();
        Task home = cluster.task("home", 4, SERVER, "--publish", "8080:80");
        awaitAnswersThroughEachManager();

        // After two of these the worker has its spare connections.
        firewall.awaitExpiry();
        firewall.awaitExpiry();
        assertWritesWithoutElection(30);
        String doctor = cluster.doctor(1).out();
        System.out.println(doctor);
        assertThat(doctor).containsPattern("203.0.113.2: round trip 1[2-7]\\d.\\d ms, \\d+.\\d % of")
                .doesNotContainPattern("113.2: .* 0.0 %")
                .contains("203.0.113.3: ", "203.0.113.4: ");

        long sessions = HostCluster.sessions(cluster.on(4));
        long start = System.nanoTime();
        NatRouter.sh(hosts, 4, "conntrack -F");
        await("a new session", () -> HostCluster.sessions(cluster.on(4)) > sessions);
        System.out.println("DistanceIT: the worker has a session after " + Duration.ofNanos(System.nanoTime() - start));
        awaitAnswersThroughEachManager();

        firewall.forgetAll();
        for (int host = 1; host <= 3; host++) {
            Node manager = cluster.on(host);
            await("a write",
                    () -> manager.cli("node", "update", "--label-add", "write=" + System.nanoTime(), "n4").code() == 0);
        }
        firewall.awaitExpiry();
        assertThat(cluster.manager().tasks()).extracting(Task::getId).containsExactly(home.getId());
    }

    @Test
    void aLostSynDoesNotMakeAWorkerTryAForgottenSpareConnection() throws Exception {
        start(150, 0);
        joinManagersAndAWorkerBehindNat();
        Awaitility.await("two spare connections").atMost(Duration.ofMinutes(3)).during(Duration.ofSeconds(2))
                .until(() -> hosts.sh(4, "ss -Htn state established dport 4242 | awk '{ print $4 }' | sort -u").lines()
                        .count() == 3);

        long sessions = HostCluster.sessions(cluster.on(4));
        hosts.sh(4, "nft 'table ip loss { chain c { type filter hook output priority 0;"
                + " tcp dport 4242 tcp flags syn numgen inc mod 1000 0 counter drop; }; }'");
        NatRouter.sh(hosts, 4, "conntrack -F");
        await("a new session", () -> HostCluster.sessions(cluster.on(4)) > sessions);

        assertThat(hosts.sh(4, "nft list table ip loss")).contains("packets 1 ");
        assertThat(cluster.on(4).logText()).doesNotContain("session initiation timed out");
    }

    @Test
    void aJoinContinuesItsSnapshotAfterAnOutageAndStatusShowsTheProgress() throws Exception {
        start(150, 2);
        storeSnapshot();
        hosts.onBridge("tc qdisc add dev p2 root tbf rate 3mbit burst 16k latency 200ms");
        join(cluster.tokens().getManager());

        await("a third of the snapshot", () -> receivedMib() > 10);
        assertThat(cluster.manager().cli("status").out()).contains("n2 is joining").doesNotContain("ports");
        double before = receivedMib();
        hosts.unplug(2);
        await("the leader gives the join up", () -> receivedMib() == 0);
        hosts.plugIn(2);
        await("further progress", () -> receivedMib() > 0);
        assertThat(receivedMib()).isGreaterThanOrEqualTo(before);

        Awaitility.await("the end of the transfer").atMost(Duration.ofMinutes(10)).pollInterval(Duration.ofSeconds(1))
                .until(() -> receivedMib() == 0);
        cluster.awaitJoined(2);
        long received = Long.parseLong(hosts.sh(2, "awk '/eth0/ { print $2 }' /proc/net/dev"));
        System.out.println("DistanceIT: the manager has received " + received + " bytes");
        assertThat(received).as("bytes with all headers").isLessThan(SECRETS * SECRET_BYTES * 13L / 10);
        await("the same state",
                () -> cluster.on(2).managerStatus().getDigest().equals(cluster.on(1).managerStatus().getDigest()));
    }

    private void assertWritesWithoutElection(int count) {
        long term = cluster.manager().managerStatus().getTerm();
        for (int write = 0; write < count; write++) {
            assertThat(cluster.on(1 + write % 3).cli("node", "update", "--label-add", "write=" + write, "n1").err())
                    .isEmpty();
        }
        assertThat(cluster.manager().managerStatus().getTerm()).as("the term").isEqualTo(term);
    }

    private void storeSnapshot() {
        Node first = cluster.manager();
        Random random = new Random(1);
        for (int i = 0; i < SECRETS; i++) {
            byte[] data = new byte[SECRET_BYTES];
            random.nextBytes(data);
            first.control().createSecret(CreateSecretRequest.newBuilder().setSpec(SecretSpec.newBuilder()
                    .setAnnotations(Annotations.newBuilder().setName("s" + i)).setData(ByteString.copyFrom(data)))
                    .build());
        }
        setSnapshotInterval(1);
        await("a snapshot",
                () -> !hosts.sh(1, "find " + first.stateDir() + "/raft -name 'snapshot.*[0-9]' -size +28M").isEmpty());
        setSnapshotInterval(10_000);
    }

    private void setSnapshotInterval(long entries) {
        var stored = cluster.manager().control().listClusters(ListClustersRequest.getDefaultInstance()).getClusters(0);
        UpdateClusterRequest.Builder update = UpdateClusterRequest.newBuilder().setClusterId(stored.getId())
                .setClusterVersion(stored.getMeta().getVersion()).setSpec(stored.getSpec());
        update.getSpecBuilder().getRaftBuilder().setSnapshotInterval(entries);
        cluster.manager().control().updateCluster(update.build());
    }

    /** 0 while {@code status} shows no transfer. */
    private double receivedMib() {
        Matcher progress = PROGRESS.matcher(cluster.manager().cli("status").out());
        return progress.find() ? Double.parseDouble(progress.group(1)) : 0;
    }

    private void joinManagersAndAWorkerBehindNat() throws Exception {
        NatRouter.add(hosts, 4, 1500, "--random-fully");
        NatRouter.sh(hosts, 4, """
                iptables -A FORWARD -m conntrack --ctstate INVALID -j DROP
                cd /proc/sys/net/netfilter
                echo 0 >nf_conntrack_tcp_loose
                echo 30 >nf_conntrack_tcp_timeout_established
                echo 30 >nf_conntrack_udp_timeout_stream
                """);
        for (int host = 2; host <= 4; host++) {
            join(host < 4 ? cluster.tokens().getManager() : cluster.tokens().getWorker());
            cluster.awaitJoined(host);
        }
    }

    private void join(String token) throws IOException {
        cluster.addNode().flag("--join-addr", "203.0.113.1:4242").environment("OSMIA_JOIN_TOKEN", token).launch();
    }

    private void awaitAnswersThroughEachManager() {
        for (int host = 1; host <= 3; host++) {
            String address = "203.0.113." + host + ":8080";
            await("an answer through " + address,
                    () -> hosts.perl(hosts.client(), CLIENT, address).out().equals("home"));
        }
    }
}
