package io.osmia.itests.network;

import static io.osmia.itests.network.HeldConnection.greeting;
import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.wire.ProbeResults;
import io.osmia.wire.swarmkit.JoinTokens;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Roles of isolated processes on three managers, with the default periods (rule 5.15). It measures times. */
@LongTest
@Isolated
@ExtendWith(NodeLogs.class)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class RoleFailoverIT {

    /** Greets the clients of port 5432. The lines "promote" and "demote" at port 8008 change its answer to probes there. */
    private static final String MEMBER = """
            use Sys::Hostname; $SIG{CHLD} = $SIG{PIPE} = 'IGNORE'; my $probed = fork; my $code = 503;
            my $s = IO::Socket::INET->new(LocalPort => $probed ? 8008 : 5432, Listen => 50) or die;
            while (my $c = $s->accept) {
              if (!$probed) { next if fork; print $c hostname, qq(\\n); <$c>; exit }
              sysread $c, $_, 999; $code = 200 if /^promote/; $code = 503 if /^demote/;
              print $c qq(HTTP/1.0 $code \\r\\n\\r\\n);
            }""";
    /** Connects until it gets a greeting, and prints the time in milliseconds. */
    private static final String SEEK = """
            use Time::HiRes qw(time sleep); alarm 100;
            sleep 0.1 until ($s = IO::Socket::INET->new(PeerAddr => $ARGV[0], Timeout => 1)) && <$s> =~ /^$ARGV[1]/;
            printf '%d', time * 1000""";

    private final Map<Integer, List<String>> members = new HashMap<>();
    private final List<Long> switchovers = new ArrayList<>();
    private HostCluster cluster;
    private List<String> outside;

    @Test
    void trafficFollowsThePrimary(@TempDir(factory = OnDisk.class) Path dir) throws Throwable {
        try (HostCluster started = new HostCluster(dir, 3)) {
            cluster = started;
            cluster.hosts().addIpv6();
            cluster.withoutDocker(1).withoutDocker(2).withoutDocker(3).withoutPodman(1, 2, 3)
                    .start(JoinTokens::getManager);
            outside = cluster.hosts().node(cluster.hosts().client());
            cluster.osmia("cluster", "update", "--publish-ipv6");
            cluster.osmia("network", "create", "back");
            cluster.service("pg", MEMBER, "--mode", "global", "--network", "back", "--hostname", "{{.Node.Hostname}}",
                    "--on-node-lost", "keep", "--ready", "tcp://:5432", "--role", "primary=http://:8008/", "--role",
                    "member=exec:true", "--publish", "5432:5432", "--port-role", "5432=primary", "--exclusive-role",
                    "primary");
            // With an exclusive role, a node's restart does write its tasks (rule 5.17).
            assertThat(cluster.manager().cli("service", "update", "--label-add", "osmia.exclusive-roles=", "pg").code())
                    .isZero();
            await("all pass", () -> cluster.running("pg").stream()
                    .filter(task -> ProbeResults.of(task.getStatus()).equals(new ProbeResults(true, List.of("member"))))
                    .count() == 3);
            cluster.running("pg").forEach(task -> members.put(cluster.hostOf(task), HostCluster.inside(task)));

            tell(1, "promote");
            switchOver(1, 2);
            switchOver(2, 3);
            restartNode(3);
            cluster.osmia("service", "update", "--exclusive-role", "primary", "pg");
            int leader = IntStream.rangeClosed(1, 3).filter(host -> cluster.on(host).equals(cluster.leader()))
                    .findFirst().orElseThrow();
            if (leader != 3) {
                switchOver(3, leader);
            }
            loseMachine(leader, leader % 3 + 1);
            assertThat(switchovers).as("within the period and 2 s").allMatch(millis -> millis < 4_000);
        }
    }

    private void switchOver(int from, int to) throws Exception {
        try (HeldConnection byName = new HeldConnection(members.get(to), "primary.pg:5432", "n" + from);
                HeldConnection byPort = new HeldConnection(outside, cluster.hosts().address(to) + ":5432", "n" + from);
                HeldConnection byIpv6 = new HeldConnection(outside, "[2001:db8::" + to + "]:5432", "n" + from)) {
            List<Process> seekers = seek(to, List.of(1, 2, 3));
            tell(from, "demote");
            tell(to, "promote");
            switchovers.add(millis("a switchover", System.currentTimeMillis(), seekers));
            byName.awaitReset();
            byPort.awaitReset();
            await("the relay ends its connection", () -> !byIpv6.isOpen());
        }
    }

    private void restartNode(int primary) throws Throwable {
        List<Task> before = cluster.running("pg");
        try (HeldConnection held = new HeldConnection(members.get(1), "primary.pg:5432", "n" + primary)) {
            assertUnwritten(before);
            cluster.whileStopped(primary,
                    () -> assertThat(greeting(members.get(1), "primary.pg:5432")).isEqualTo("n" + primary));
            assertUnwritten(before);
            assertThat(held.isOpen()).isTrue();
        }
    }

    private void assertUnwritten(List<Task> tasks) {
        Awaitility.await().during(Duration.ofSeconds(7)).atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(cluster.running("pg")).isEqualTo(tasks));
    }

    private void loseMachine(int lost, int successor) throws Exception {
        try (HeldConnection byName = new HeldConnection(members.get(successor), "primary.pg:5432", "n" + lost);
                HeldConnection byPort =
                        new HeldConnection(outside, cluster.hosts().address(successor) + ":5432", "n" + lost)) {
            long cut = System.currentTimeMillis();
            cluster.hosts().unplug(lost);
            cluster.on(lost).kill();
            List<Process> seekers = seek(successor, List.of(successor, successor % 3 + 1));
            tell(successor, "promote");
            byName.awaitReset();
            byPort.awaitReset();
            System.out.println("RoleFailoverIT: reset after " + (System.currentTimeMillis() - cut) + " ms");
            assertThat(millis("the loss of the leader's machine", cut, seekers)).isLessThan(45_000);
        }
        for (int i = 0; i < 4; i++) {
            assertThat(greeting(members.get(successor), "primary.pg:5432")).isEqualTo("n" + successor);
        }
        await("its node is DOWN", () -> cluster.manager().cli("service", "ps", "pg").out().contains("unknown"));
        assertThat(cluster.osmia("service", "ps", "pg")).containsOnlyOnce("primary");
    }

    private void tell(int host, String order) throws Exception {
        await("the member on n" + host + " listens", () -> !Perl.run(members.get(host),
                "my $s = IO::Socket::INET->new('127.0.0.1:8008') or exit; print $s $ARGV[0]; print <$s>", order)
                .isEmpty());
    }

    private List<Process> seek(int primary, List<Integer> through) throws IOException {
        List<Process> seekers = new ArrayList<>();
        for (int host : through) {
            seekers.add(Perl.start(members.get(host), SEEK, "primary.pg:5432", "n" + primary));
            seekers.add(Perl.start(outside, SEEK, cluster.hosts().address(host) + ":5432", "n" + primary));
        }
        return seekers;
    }

    private static long millis(String event, long start, List<Process> seekers) throws IOException {
        long last = 0;
        for (Process seeker : seekers) {
            last = Math.max(last, Long.parseLong(seeker.inputReader().readLine()));
        }
        System.out.println("RoleFailoverIT: all nodes followed " + event + " after " + (last - start) + " ms");
        return last - start;
    }
}
