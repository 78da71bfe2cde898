package io.osmia.itests.network;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Wanted;
import io.osmia.wire.swarmkit.JoinTokens;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Published ports on two machines with IPv6, other programs and firewalls. The tasks run on the first, and listen on IPv4 alone. */
@LongTest
@ExtendWith(NodeLogs.class)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PublishedPortsIT {

    private static final int CLIENT = 3;

    /** Returns what it gets on port 82, and a last word after the client's end. */
    private static final String MIRROR = """
            my $s = IO::Socket::INET->new(LocalPort => 82, Listen => 50) or die;
            while (my $c = $s->accept) { next if fork; print $c $b while sysread($c, $b, 65536); print $c 'end'; exit }
            """;

    private static final String CONNECT = """
            use IO::Socket::IP; $| = 1;
            my $s = IO::Socket::IP->new(PeerAddr => $ARGV[0], Proto => $ARGV[1] || 'tcp', Timeout => 2) or die $!;
            """;

    @TempDir(factory = OnDisk.class)
    private static Path dir;

    private static HostCluster cluster;
    private static Hosts hosts;
    private static Task web;

    @BeforeAll
    static void start() throws Exception {
        cluster = new HostCluster(dir, 2).withoutDocker(1).withoutDocker(2).withoutPodman(1, 2);
        hosts = cluster.hosts();
        hosts.addIpv6();
        hosts.installUfw(2);
        program(8081, true);
        cluster.withoutWireGuard().start(JoinTokens::getWorker);
        cluster.osmia("cluster", "update", "--heartbeat-period", "40s");
        web = cluster.task("web", 1, "if (!fork) {" + Perl.ECHO + "} if (!fork) {" + MIRROR + "} " + Perl.GREETER,
                "-p", "8080-8081:80", "-p", "8082:82", "-p", "53:53/udp", "-p", "[::]:7011:80", "-p",
                "127.0.0.1:7012:80",
                "-p", "published=7013,target=80,preserve-source", "-p", "published=7014,target=80,mode=host",
                "--stop-signal", "SIGKILL");
        awaitServed("10.0.5.2:8080");
    }

    @AfterAll
    static void end() {
        if (cluster != null) {
            cluster.close();
        }
    }

    /** Starts a program on [::] of the second machine; it ends with the machine. */
    private static Process program(int port, boolean ipv6Only) throws IOException {
        Process program = Perl.start(hosts.node(2), """
                use IO::Socket::IP; $| = 1;
                my $s = IO::Socket::IP->new(LocalHost => '::', LocalPort => $ARGV[0], V6Only => $ARGV[1], Listen => 9, ReuseAddr => 1) or die $!;
                print qq(up\\n); while (my $c = $s->accept) { print $c 'program' }
                """, Integer.toString(port), ipv6Only ? "1" : "0");
        assertThat(program.inputReader().readLine()).isEqualTo("up");
        return program;
    }

    private static String ask(String server) throws Exception {
        return hosts.perl(CLIENT, CONNECT + "print <$s>", server).out();
    }

    private static String send(String server) throws Exception {
        return hosts.perl(CLIENT, CONNECT + "$s->send('ping'); alarm 2; $s->recv($b, 500); print $b", server, "udp")
                .out();
    }

    private static void awaitServed(String server) {
        eventually(() -> assertThat(ask(server)).as(server).startsWith(web.getId()));
    }

    private static void awaitStatus(String text) {
        eventually(() -> assertThat(cluster.manager().cli("status").out()).contains(text));
    }

    private static void eventually(ThrowingRunnable assertion) {
        Awaitility.await().atMost(Node.SOON).pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(1))
                .untilAsserted(assertion);
    }

    /** The commands of the manual that begin with this text. */
    private static String ofTheManual(String start) throws IOException {
        List<String> lines = Files.readAllLines(Path.of("../distribution/docs/install.md")).stream()
                .filter(line -> line.matches(" {4}" + start + ".*")).toList();
        assertThat(lines).isNotEmpty();
        return String.join("\n", lines);
    }

    private static ProcessHandle relay() throws Exception {
        String socket = hosts.sh(2, "ss -Hltnp src [2001:db8::2]:8080");
        return ProcessHandle.of(Long.parseLong(socket.replaceFirst(".*pid=(\\d+).*", "$1"))).orElseThrow();
    }

    @Test
    @Order(1)
    void ipv6IsClosedUntilTheClusterOpensIt() throws Exception {
        assertThat(ask("[2001:db8::2]:8080") + ask("[2001:db8::2]:7011")).isEmpty();
        awaitServed("10.0.5.2:8080");
        assertThat(ask("10.0.5.2:7011")).as("a port for IPv6 alone").isEmpty();
        assertThat(cluster.manager().cli("cluster", "update", "--label-add", "osmia.publish-ipv6=yes").err())
                .contains("is true or false");

        cluster.osmia("cluster", "update", "--publish-ipv6");

        for (String server : List.of("1]:8080", "2]:8080", "2]:7011", "1]:7014")) {
            awaitServed("[2001:db8::" + server);
        }
        assertThat(send("[2001:db8::2]:53")).isEqualTo(web.getId() + " ping");
        assertThat(List.of(ask("[2001:db8::1]:7013"), ask("[2001:db8::2]:7013"))).doesNotHaveDuplicates()
                .allMatch(answer -> answer.contains(" 240.110."));
        assertThat(ask("[2001:db8::2]:7012") + ask("[2001:db8::2]:7014") + ask("10.0.5.2:7011")).isEmpty();
    }

    @Test
    @Order(2)
    void aMachineFollowsRouterAdvertisementsAndServesOnTheNewAddress() throws Exception {
        hosts.sh(CLIENT, "ip addr add 2001:db8:1::3/64 dev eth0 nodad");
        hosts.sh(2, "ip token set ::2 dev eth0");
        hosts.dnsmasq(CLIENT, "--port=0", "--leasefile-ro", "--enable-ra", "--dhcp-range=2001:db8:1::,ra-only");

        awaitServed("[2001:db8:1::2]:8080");

        assertThat(hosts.sh(2, "ip -6 route show default")).contains("proto ra");
        assertThat(send("[2001:db8:1::2]:53")).endsWith(" ping");
    }

    @Test
    @Order(3)
    void aLargeStreamArrivesWholeWithUrgentDataAndAHalfClose() throws Exception {
        assertThat(hosts.perl(CLIENT, CONNECT + """
                alarm 60; my $data = pack('N*', 1 .. 250_000) x 10;
                if (!fork) { print $s $data; send($s, '!', MSG_OOB); print $s $data; $s->shutdown(1); exit }
                my $got = ''; $got .= $b while sysread($s, $b, 500);
                print $got eq $data . $data . 'end' ? 'whole' : length $got
                """, "[2001:db8::2]:8082").out()).isEqualTo("whole");
    }

    @Test
    @Order(4)
    void theRelayOutlivesItsNodeAndTheNodeReplacesADeadRelay() throws Throwable {
        Process open =
                Perl.start(hosts.node(CLIENT), CONNECT + "do { print $s qq(here\\n); print scalar <$s> } while <STDIN>",
                        "[2001:db8::2]:8082");
        assertThat(open.inputReader().readLine()).isEqualTo("here");

        cluster.whileStopped(2, () -> {
            assertThat(ask("[2001:db8::2]:8080")).startsWith(web.getId());
            assertThat(send("[2001:db8::2]:53")).endsWith(" ping");
        });
        cluster.osmia("service", "update", "web", "--publish-rm", "7011:80", "--publish-add", "0.0.0.0:7011:80");
        awaitServed("10.0.5.2:7011");

        open.outputWriter().append("\n").close();
        assertThat(open.inputReader().readLine()).isEqualTo("here");
        relay().destroyForcibly();
        awaitServed("[2001:db8::2]:8080");
    }

    @Test
    @Order(5)
    void aProgramKeepsItsFamilyOfAPortAlsoWhileItRestarts() throws Exception {
        assertThat(ask("10.0.5.2:8081")).startsWith(web.getId());
        assertThat(ask("[2001:db8::2]:8081")).isEqualTo("program");
        Process program = program(2222, false);
        cluster.task("git", 1, Perl.GREETER, "-p", "2222:80", "--stop-signal", "SIGKILL");
        awaitStatus("another program listens on the published port 2222/tcp");

        program.destroyForcibly().waitFor();
        hosts.sh(2, "ip addr add 2001:db8::22/64 dev eth0 nodad");
        awaitServed("[2001:db8::22]:8080"); // so the node has looked at its machine again

        assertThat(ask("10.0.5.2:2222") + ask("[2001:db8::2]:2222")).isEmpty();
        cluster.osmia("service", "update", "git", "--force");
        eventually(() -> assertThat(List.of(ask("10.0.5.2:2222"), ask("[2001:db8::2]:2222"))).doesNotContain(""));
    }

    @Test
    @Order(6)
    void vxlanOfTheClusterIsAcceptedFromNodesAlone() throws Exception {
        String vni = hosts.sh(2, "ls /run/netns | sed -n s/osm-n-//p");
        String packet = CONNECT + "$s->send(pack('NN', 1 << 27, $ARGV[2] << 8) . qq(\\0) x 60)";

        hosts.perl(1, packet, "10.0.5.2:4789", "udp", vni);
        hosts.perl(CLIENT, packet, "10.0.5.2:4789", "udp", "4097");
        assertThat(hosts.sh(2, "nft list table ip osm_vxlan")).contains("counter packets 0 ");

        hosts.perl(CLIENT, packet, "10.0.5.2:4789", "udp", vni);
        eventually(() -> assertThat(hosts.sh(2, "nft list table ip osm_vxlan")).contains("counter packets 1 "));
    }

    @Test
    @Order(7)
    void aTaskCannotSendFromTheAddressesThatProxiesTrust() throws Exception {
        String inGateway = "ip netns exec osm-gw nft ";
        hosts.sh(1, inGateway + "'table ip seen { set sources { type ipv4_addr; flags dynamic; }; chain c {"
                + " type filter hook prerouting priority -400; udp dport 9 add @sources { ip saddr }; }; }'");
        String own = HostCluster.address(web);
        hosts.sh(1, "ip -n osm-t-" + web.getId() + " addr add 240.111.9.9/32 dev lo");

        Perl.run(HostCluster.inside(web),
                "IO::Socket::INET->new(LocalAddr => $_, PeerAddr => '10.0.0.2:9', Proto => 'udp')->send('x') for @ARGV",
                "240.111.9.9", own);

        eventually(() -> assertThat(hosts.sh(1, inGateway + "list table ip seen")).contains(own)
                .doesNotContain("240.111."));
    }

    @Test
    @Order(8)
    void theTableOfTheManualClosesAPortInBothFamilies() throws Exception {
        hosts.sh(2, ofTheManual("nft add .* inet private"));
        try {
            assertThat(ask("10.0.5.2:8080") + ask("[2001:db8::2]:8080")).isEmpty();
            assertThat(hosts.perl(1, "print IO::Socket::INET->new('10.0.5.2:8080')->getline").out())
                    .startsWith(web.getId());
        } finally {
            hosts.sh(2, "nft delete table inet private");
        }
    }

    @Test
    @Order(9)
    void theDoctorReadsATableThatAProgramOwns() throws Exception {
        Process owner =
                new ProcessBuilder(Stream.concat(hosts.node(2).stream(), Stream.of("nft", "-i")).toList()).start();
        try {
            owner.outputWriter().append("""
                    add table inet firewalld { flags owner; }
                    add chain inet firewalld filter_INPUT { type filter hook input priority 10; ct state established accept; reject; }
                    """).flush();
            await("the table exists", () -> hosts.sh(2, "nft list ruleset").contains("filter_INPUT"));

            assertThat(cluster.doctor(2).out()).contains("for node in 10.0.5.1; do firewall-cmd",
                    "address=$node port port=4789");
        } finally {
            owner.destroyForcibly().waitFor();
        }
    }

    @Test
    @Order(10)
    void theZonesOfFirewalldDecide() throws Exception {
        Wanted.command("firewalld", "firewalld");
        String bus = "export DBUS_SYSTEM_BUS_ADDRESS=unix:path=" + dir.resolve("bus") + "; ";
        hosts.sh(2, bus
                + "dbus-daemon --system --nopidfile --address $DBUS_SYSTEM_BUS_ADDRESS; firewalld --nofork --nopid --log-file "
                + dir.resolve("firewalld.log") + " >/dev/null 2>&1 &");
        try {
            await("firewalld runs", () -> hosts.sh(2, bus + "firewall-cmd --state 2>&1 || true").equals("running"));
            hosts.sh(2, bus
                    + "firewall-cmd --add-rich-rule='rule family=ipv4 source address=10.0.5.1 port port=4789 protocol=udp accept';"
                    + " firewall-cmd --zone=trusted --add-interface=osm0; firewall-cmd --add-port=7013/tcp");

            eventually(() -> assertThat(hosts.sh(2, "nft list ruleset")).contains("osm_firewall"));
            awaitServed("10.0.5.2:7013");
            assertThat(ask("10.0.5.2:8080")).isEmpty();
            eventually(() -> assertThat(cluster.osmia("node", "inspect", "--format", "json", "n2"))
                    .contains("firewalld:22/tcp,7013/tcp,4789/udp"));
        } finally {
            hosts.sh(2, "pkill --ns $$ --nslist net firewalld");
        }
        awaitServed("10.0.5.2:8080");
    }

    @Test
    @Order(11)
    void ufwDecidesAlthoughItIsEnabledAfterTheNode() throws Exception {
        awaitServed("10.0.5.2:8080");

        hosts.sh(2, ofTheManual("ufw "));

        eventually(() -> assertThat(ask("10.0.5.2:8080")).isEmpty());
        assertThat(ask("10.0.5.2:7013") + ask("[2001:db8::2]:7013") + send("10.0.5.2:53")).isEmpty();
        awaitStatus("is closed on the machines with a firewall, and open on n1. (warning, firewall-missing");
        assertThat(hosts.ask(2, "127.0.0.1:7012")).startsWith(web.getId());
        hosts.sh(2, "ufw allow 7013/tcp; ufw allow from 10.0.5.1 to any port 8080 proto tcp; ufw limit 8081/tcp");
        awaitServed("10.0.5.2:7013");
        awaitServed("[2001:db8::2]:7013");
        awaitServed("10.0.5.2:8081");
        assertThat(hosts.ask(1, "10.0.5.2:8080")).startsWith(web.getId());
        assertThat(ask("10.0.5.2:8080")).isEmpty();
        assertThat(cluster.doctor(2).out()).containsPattern("firewall +ok");
    }

    @Test
    @Order(12)
    void turningIpv6OffAndLeavingEndTheRelay() throws Exception {
        cluster.osmia("cluster", "update", "--publish-ipv6=false");
        eventually(() -> assertThat(hosts.sh(2, "ss -Hltn sport 7013")).isEmpty());

        cluster.osmia("cluster", "update", "--publish-ipv6");
        awaitServed("[2001:db8::2]:7013");
        assertThat(Distribution.osmia("node", "leave", "--state-dir", cluster.on(2).stateDir().toString()).code())
                .isZero();

        eventually(
                () -> assertThat(hosts.sh(2, "ss -Hltn sport 7013; nft list tables")).doesNotContain("7013", "osm_"));
    }
}
