package io.osmia.itests.network;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.util.Durations;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Services;
import io.osmia.itests.harness.Wanted;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.JoinTokens;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Services that find each other on three machines, and are reached from outside. */
@ExtendWith(NodeLogs.class)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class NetworkIT {

    private static final int MACHINES = 3;

    /** Says who answers, from where the question came, and what the service {@code db} says. */
    private static final String WEB =
            "use Sys::Hostname; my $s = IO::Socket::INET->new(LocalPort => 80, Listen => 100, ReuseAddr => 1) or die;"
                    + " while (my $c = $s->accept) { my $d = IO::Socket::INET->new(PeerAddr => 'db:6379', Timeout => 5);"
                    + " print $c hostname, ' ', $c->peerhost, ' ', $d ? <$d> : 'no db', qq(\\n); close $c }";

    private static final String DB =
            "my $s = IO::Socket::INET->new(LocalPort => 6379, Listen => 100, ReuseAddr => 1) or die;"
                    + " while (my $c = $s->accept) { print $c 'data for ', $c->peerhost; close $c }";

    private static final String ECHO =
            "use Sys::Hostname; my $s = IO::Socket::INET->new(LocalPort => 53, Proto => 'udp') or die;"
                    + " while ($s->recv(my $b, 500)) { $s->send(hostname . qq( $b)) }";

    @TempDir(factory = OnDisk.class)
    private static Path dir;

    private static HostCluster cluster;
    private static Hosts hosts;

    @BeforeAll
    static void threeMachines() throws Exception {
        cluster = new HostCluster(dir, MACHINES);
        hosts = cluster.hosts();
        cluster.start(JoinTokens::getWorker);
    }

    @AfterAll
    static void end() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void servicesFindEachOtherAndEveryNodeAnswersForThem() throws Exception {
        cluster.osmia("network", "create", "--driver", "overlay", "backend");
        cluster.service("db", DB, "--network", "backend");
        cluster.service("web", WEB, "--network", "backend", "--publish", "8080:80", "--replicas", "3");
        cluster.service("echo", ECHO, "--network", "backend", "--publish", "5353:53/udp", "--replicas", "2");
        cluster.awaitRunning("db", 1);
        cluster.awaitRunning("web", 3);
        cluster.awaitRunning("echo", 2);
        assertThat(cluster.running("web")).extracting(Task::getNodeId).doesNotHaveDuplicates();
        Set<String> answering = new TreeSet<>();
        for (int host = 1; host <= MACHINES; host++) {
            String published = hosts.address(host) + ":8080";
            await("every task answers at " + published, () -> {
                String answer = hosts.ask(hosts.client(), published);
                assertThat(answer).isNotEmpty().doesNotContain("no db");
                answering.add(answer.split(" ")[0]);
                return answering.size() == 3;
            });
            answering.clear();
            String packets = hosts.address(host) + ":5353";
            await("a packet is answered at " + packets, () -> hosts.send(hosts.client(), packets).endsWith(" ping"));
        }
        assertThat(
                hosts.perl(1, "IO::Socket::INET->new(PeerAddr => $ARGV[0], Timeout => 5) or print $!", "127.0.0.1:8080")
                        .out())
                .contains("refused");
    }

    /** Tells the addresses behind a name, or that a connection to the name with a port works. */
    private static final String ASK =
            "my $s = IO::Socket::INET->new(LocalPort => 80, Listen => 100, ReuseAddr => 1) or die;"
                    + " while (my $c = $s->accept) { my $n = <$c>; chomp $n; if ($n =~ /:/) { print $c"
                    + " IO::Socket::INET->new(PeerAddr => $n, Timeout => 1) ? 'open' : 'shut' } else { my @a = gethostbyname($n);"
                    + " print $c join(' ', sort map { inet_ntoa($_) } @a[4..$#a]) } close $c }";

    private static String asked(String published, String name) throws Exception {
        return hosts.perl(
                hosts.client(),
                "my $s = IO::Socket::INET->new(PeerAddr => $ARGV[0], Timeout => 5) or die $!; print $s qq($ARGV[1]\\n);"
                        + " print <$s>",
                published, name)
                .out();
    }

    @Test
    void namesStandForServicesAliasesAndTasks() throws Exception {
        cluster.osmia("network", "create", "front");
        cluster.osmia("network", "create", "--internal", "secret");
        cluster.service("names", ASK, "--network", "front", "--publish", "8090:80");
        cluster.service("inside", ASK, "--network", "secret", "--publish", "8091:80");
        cluster.service("shop", WEB, "--network", "name=front,alias=store", "--replicas", "2");
        cluster.service("ring", WEB, "--network", "front", "--replicas", "2", "--endpoint-mode", "dnsrr");
        for (String name : List.of("shop", "ring")) {
            cluster.awaitRunning(name, 2);
        }
        cluster.awaitRunning("names", 1);
        cluster.awaitRunning("inside", 1);
        String front = hosts.address(1) + ":8090";
        await("all is told", () -> asked(front, "ring").contains(" "));
        assertThat(asked(front, "store")).isNotEmpty().isEqualTo(asked(front, "SHOP"));
        assertThat(asked(front, "tasks.shop").split(" ")).hasSize(2).doesNotContain(asked(front, "shop"));
        assertThat(asked(front, "ring")).isEqualTo(asked(front, "tasks.ring"));
        assertThat(asked(front, "inside")).as("a name of another network").isEmpty();
        String inside = hosts.address(1) + ":8091";
        String outside = hosts.address(1) + ":4242";
        await("the published port answers", () -> !asked(inside, "inside").isEmpty());
        assertThat(asked(front, outside)).isEqualTo("open");
        assertThat(asked(inside, hosts.address(2) + ":4242")).as("an internal network leads nowhere").isEqualTo("shut");
    }

    /** Connects to an address until somebody answers there, and tells how each attempt ends once the name is known. */
    private static final String SEEK =
            "use Time::HiRes 'time'; my $s = IO::Socket::INET->new(LocalPort => 80, Listen => 10, ReuseAddr => 1) or die;"
                    + " while (my $c = $s->accept) { my $n = <$c>; chomp $n; $c->autoflush; while (1) { my $t = time;"
                    + " last if IO::Socket::INET->new(PeerAddr => $n); select(undef, undef, undef, 0.002);"
                    + " next if $@ =~ /hostname/; my $e = $@ =~ /refused/ ? 'refused' : $@;"
                    + " print $c $e, time - $t < 0.5 ? ' at once' : ' late', qq(\\n) } print $c qq(reached\\n); close $c }";

    @Test
    void aNewNameLeadsNobodyIntoTheVoid() throws Exception {
        cluster.osmia("network", "create", "--internal", "fresh");
        cluster.service("seeker", SEEK, "--network", "fresh", "--publish", "8095:80", "--constraint",
                "node.hostname==n2");
        cluster.awaitRunning("seeker", 1);
        List<String> command = new ArrayList<>(hosts.node(hosts.client()));
        command.addAll(List.of("perl", "-MIO::Socket", "-e",
                "my $s; alarm 120;"
                        + " select(undef, undef, undef, 0.1) until $s = IO::Socket::INET->new(PeerAddr => $ARGV[0]);"
                        + " print $s qq(late:80\\n); $| = 1; print while <$s>",
                hosts.address(2) + ":8095"));
        Process asking = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            cluster.service("late", SERVER, "--network", "fresh", "--replicas", "0");
            Set<String> ends = new TreeSet<>(Set.of(asking.inputReader().readLine()));
            cluster.osmia("service", "update", "late", "--replicas", "1");
            asking.inputReader().lines().forEach(ends::add);
            assertThat(ends).contains("refused at once", "reached")
                    .isSubsetOf("refused at once", "refused late", "reached");
        } finally {
            asking.destroyForcibly();
        }
    }

    @Test
    void aTaskSeesTheClientThroughAnyNode() throws Exception {
        cluster.service("seeing", WEB, "--publish", "published=8050,target=80,preserve-source", "--constraint",
                "node.hostname==n2");
        cluster.awaitRunning("seeing", 1);
        for (int host = 1; host <= MACHINES; host++) {
            String published = hosts.address(host) + ":8050";
            await("the client is seen through " + published, () -> hosts.ask(hosts.client(), published)
                    .contains(" " + hosts.address(hosts.client()) + " "));
        }
    }

    @Test
    void nobodyReadsWhatAnEncryptedNetworkCarries() throws Exception {
        Wanted.command("wg", "wireguard-tools");
        assertThat(seenOnTheWire("clear")).isTrue();
        assertThat(seenOnTheWire("veiled", "--opt", "encrypted")).isFalse();
    }

    /** Whether an answer that goes from one machine to another can be read between them. */
    private static boolean seenOnTheWire(String name, String... flags) throws Exception {
        List<String> create = new ArrayList<>(List.of("network", "create"));
        create.addAll(List.of(flags));
        create.add(name);
        cluster.osmia(create.toArray(String[]::new));
        String marker = "marker-" + name;
        cluster.service(name + "-db", DB.replace("data for", marker), "--network", name, "--constraint",
                "node.hostname==n2");
        cluster.service(name + "-web", WEB.replace("db:6379", name + "-db:6379"), "--network", name, "--constraint",
                "node.hostname==n3", "--publish", "published=8060,target=80,mode=ingress");
        cluster.awaitRunning(name + "-db", 1);
        cluster.awaitRunning(name + "-web", 1);
        Process spy = hosts.spy(marker);
        try {
            // Asked on the machine itself, so that the answer does not pass the wire once more.
            await("the answer arrives", () -> hosts.ask(3, hosts.address(3) + ":8060").contains(marker));
            cluster.osmia("service", "rm", name + "-web");
            return spy.inputReader().ready();
        } finally {
            spy.destroyForcibly();
        }
    }

    /** Asks until it gets a line, and prints how many answers it got and what failed. */
    private static final String LOAD =
            "$SIG{TERM} = sub { $end = 1 }; $| = 1; print qq(begun\\n); while (!$end) { $i++;"
                    + " my $s = IO::Socket::INET->new(PeerAddr => $ARGV[$i % @ARGV], Timeout => 5); my $a = $s ? <$s> : $!;"
                    + " if ($s && $a =~ /served/) { $ok++ } else { $bad{$a // 'cut'}++ } } print qq($ok answers), %bad, qq(\\n)";

    private static final String SERVER =
            "my $s = IO::Socket::INET->new(LocalPort => 80, Listen => 100, ReuseAddr => 1) or die;"
                    + " while (my $c = $s->accept) { print $c qq(served\\n); close $c }";

    @Test
    void noRequestIsLostByAnUpdateNorByTheEndOfANode() throws Exception {
        healthy("busy", 8070);
        List<String> command = new ArrayList<>(hosts.node(hosts.client()));
        command.addAll(List.of("perl", "-MIO::Socket", "-e", LOAD));
        for (int host = 1; host <= MACHINES; host++) {
            command.add(hosts.address(host) + ":8070");
        }
        Process load = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            assertThat(load.inputReader().readLine()).isEqualTo("begun");
            Set<String> before = ids("busy");
            cluster.osmia("service", "update", "busy", "--env-add", "A=1");
            await("all tasks are new",
                    () -> cluster.running("busy").size() == 2 && ids("busy").stream().noneMatch(before::contains));
            Node killed = workerOf("busy");
            killed.kill();
            killed.launch();
            await("the node is back",
                    () -> cluster.ready() == MACHINES && killed.logText().contains("taken over in state RUNNING"));
            load.toHandle().destroy(); // leaves its output open
            assertThat(load.inputReader().readLine()).matches("[0-9]{3,} answers");
        } finally {
            load.destroyForcibly();
        }
    }

    private static Node workerOf(String service) {
        return cluster.on(cluster.running(service).stream().mapToInt(cluster::hostOf).max().orElseThrow());
    }

    private static Set<String> ids(String service) {
        Set<String> ids = new TreeSet<>();
        cluster.running(service).forEach(task -> ids.add(task.getId()));
        return ids;
    }

    /** Its tasks count as running once they answer. */
    private static void healthy(String name, int port) {
        ServiceSpec.Builder spec = Services.spec(name, 2, "perl", "-MIO::Socket", "-e", SERVER);
        spec.getEndpointBuilder().addPortsBuilder().setPublishedPort(port).setTargetPort(80);
        spec.getTaskBuilder()
                .getContainerBuilder()
                .getHealthcheckBuilder()
                .addAllTest(List.of("CMD", "perl", "-MIO::Socket", "-e",
                        "exit !IO::Socket::INET->new(PeerAddr => '127.0.0.1:80', Timeout => 1)"))
                .setInterval(Durations.fromMillis(200));
        cluster.manager().control().createService(CreateServiceRequest.newBuilder().setSpec(spec).build());
        cluster.awaitRunning(name, 2);
    }
}
