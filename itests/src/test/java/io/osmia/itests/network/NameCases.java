package io.osmia.itests.network;

import static io.osmia.itests.network.HostCluster.address;
import static io.osmia.itests.network.HostCluster.await;
import static io.osmia.itests.network.HostCluster.inside;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The names that tasks resolve. */
abstract class NameCases {

    private final HostCluster cluster;
    private final Hosts hosts;

    NameCases(HostCluster cluster) {
        this.cluster = cluster;
        this.hosts = cluster.hosts();
    }

    @Test
    void namesStandForServicesAliasesAndTasks() throws Exception {
        cluster.osmia("network", "create", "front");
        cluster.service("shop", Perl.GREETER, "--network", "name=front,alias=store", "--replicas", "2", "--hostname",
                "shop-{{.Task.Slot}}");
        cluster.service("ring", Perl.GREETER, "--network", "front", "--replicas", "2", "--endpoint-mode", "dnsrr");
        List<String> asker = inside(cluster.task("asker", 1, "sleep", "--network", "front"));
        await("all is told",
                () -> Perl.resolve(asker, "ring").size() == 2 && Perl.resolve(asker, "tasks.shop").size() == 2);
        List<String> virtual = Perl.resolve(asker, "SHOP");
        assertThat(virtual).hasSize(1).isEqualTo(Perl.resolve(asker, "store"))
                .isEqualTo(Perl.resolve(asker, "shop.front"));
        assertThat(Perl.resolve(asker, "tasks.shop")).doesNotContainAnyElementsOf(virtual);
        assertThat(Perl.resolve(asker, "ring")).hasSameElementsAs(Perl.resolve(asker, "tasks.ring"));
        Task shop = cluster.running("shop").getFirst();
        String name = "shop." + shop.getSlot() + "." + shop.getId();
        assertThat(Perl.resolve(asker, name)).containsExactly(address(shop));
        String host = "shop-" + shop.getSlot();
        await("the task answers by its host name", () -> Perl.ask(asker, host + ":80").startsWith(host + " "));
        assertThat(Perl.run(asker, "print scalar gethostbyaddr(inet_aton($ARGV[0]), AF_INET)", address(shop)))
                .isEqualTo(name + ".front");
        assertThat(Perl.run(asker, "open my $f, '/etc/resolv.conf'; print grep /nameserver/, <$f>"))
                .isEqualTo("nameserver 127.0.0.11\n");

        assertThat(Perl.resolve(asker, "printer")).as("in the machine's search domain").containsExactly("10.0.9.9");
        assertThat(Perl.resolve(asker, "many.lan.test")).hasSize(NetworkIT.MANY);
        assertThat(Perl.resolve(asker, "nobody.lan.test")).isEmpty();
    }

    @Test
    void peersFindEachOtherBeforeTheyAreHealthy() throws Exception {
        cluster.osmia("network", "create", "peers");
        cluster.service("quorum", "sleep", "--network", "peers", "--replicas", "2", "--list-starting-tasks",
                "--health-cmd", "test $(getent hosts tasks.quorum | wc -l) = 2", "--health-interval", "300ms",
                "--health-retries", "1000");
        cluster.awaitRunning("quorum", 2);
        cluster.osmia("service", "rm", "quorum"); // its checks would slow down the other cases
    }

    @Test
    void theNameServerOfASpecMayBeAServiceOfTheNetwork() throws Exception {
        cluster.osmia("network", "create", "own-dns");
        Task server =
                cluster.task("own-server", 2, "exec 'dnsmasq', @ARGV = split ' ', '--no-daemon --conf-file=/dev/null"
                        + " --no-resolv --no-hosts --host-record=wiki.corp.test,192.168.5.5'", "--network", "own-dns");
        List<String> asker =
                inside(cluster.task("own-asker", 3, "sleep", "--network", "own-dns", "--dns", address(server),
                        "--dns-search", "corp.test", "--dns-option", "attempts:1"));
        await("the server answers", () -> Perl.resolve(asker, "wiki").equals(List.of("192.168.5.5")));
        await("services have their names",
                () -> Perl.resolve(asker, "tasks.own-server").equals(List.of(address(server))));
        assertThat(Perl.resolve(asker, "printer.lan.test")).isEmpty();
    }

    @Test
    void theFirstTaskOfANetworkResolvesNamesWhileItsNodeIsStopped() throws Throwable {
        cluster.osmia("network", "create", "pair");
        List<String> first = inside(cluster.task("first", 2, "sleep", "--network", "pair"));
        Task second = cluster.task("second", 3, Perl.GREETER, "--network", "pair");
        await("the first knows the second", () -> !Perl.ask(first, "second:80").isEmpty());
        cluster.whileStopped(2, () -> {
            assertThat(Perl.resolve(first, "tasks.second")).containsExactly(address(second));
            assertThat(Perl.resolve(first, "many.lan.test")).as("by TCP").hasSize(NetworkIT.MANY);
        });
    }

    /**
     * A Perl client that connects to an address until it succeeds, and prints the result of each attempt once the name
     * resolves.
     */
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
            cluster.service("late", Perl.GREETER, "--network", "fresh", "--replicas", "0");
            Set<String> ends = new TreeSet<>(Set.of(asking.inputReader().readLine()));
            cluster.osmia("service", "update", "late", "--replicas", "1");
            asking.inputReader().lines().forEach(ends::add);
            assertThat(ends).contains("refused at once", "reached")
                    .isSubsetOf("refused at once", "refused late", "reached");
        } finally {
            asking.destroyForcibly();
        }
    }
}
