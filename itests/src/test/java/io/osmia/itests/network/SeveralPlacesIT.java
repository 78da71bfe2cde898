package io.osmia.itests.network;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.AskingAgain;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Prepared;
import io.osmia.itests.harness.Wanted;
import io.osmia.itests.volumes.PostgresImage;
import io.osmia.wire.osmia.ListProblemsRequest;
import io.osmia.wire.osmia.ProblemsGrpc;
import io.osmia.wire.swarmkit.ListNodesRequest;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * A cluster across NAT (rules 5.13 and 5.14). The bridge is the Internet, where machine N has 203.0.113.N. The manager n1 has that
 * address itself, the manager n2 has one-to-one NAT, and the workers n3 and n4 are behind home routers with random ports.
 */
@LongTest
@ExtendWith(NodeLogs.class)
@Timeout(value = 25, unit = TimeUnit.MINUTES)
class SeveralPlacesIT {

    private static final String BLOCKED = "network-path-blocked";

    @TempDir(factory = OnDisk.class)
    private static Path dir;

    private static HostCluster cluster;
    private static Hosts hosts;

    @BeforeAll
    static void machines() throws Exception {
        Wanted.command("wg", "wireguard-tools");
        cluster = new HostCluster(dir, 4).listeningEverywhere();
        hosts = cluster.hosts();
        hosts.sh(hosts.client(), "ip addr add 203.0.113.254/24 dev eth0");
        hosts.sh(1,
                "ip addr flush dev eth0; ip addr add 203.0.113.1/24 dev eth0; ip route add default via 203.0.113.254");
        NatRouter.add(hosts, 2, 1460, "");
        NatRouter.sh(hosts, 2, "iptables -t nat -A PREROUTING -i wan -j DNAT --to 192.168.2.2");
        NatRouter.add(hosts, 3, 1500, "--random-fully");
        NatRouter.add(hosts, 4, 1500, "--random-fully");
        PrivateDocker docker = cluster.own(PrivateDocker.start());
        PostgresImage.build(docker, dir);
        cluster.with("io.osmia.executor.docker.cfg", "host = " + docker.host() + "\npull = never\n")
                .with("io.osmia.registries.cfg", "resolve = false\n").withoutPodman(1, 2, 3, 4);
    }

    @AfterAll
    static void end() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void databaseRouteAndDownloadWorkThroughEveryNode() throws Exception {
        cluster.addNode().launch();
        await("the founder is ready", () -> cluster.ready() == 1);
        Task db = deployOnTheFounder();
        join(2, cluster.tokens().getManager());
        join(3, cluster.tokens().getWorker());

        cluster.task("files", 3, Perl.DOWNLOAD, "--publish", "8080:80", "--route", "files.localhost:80");
        cluster.awaitRunning("routes_proxy", 3);
        Files.writeString(dir.resolve("root.crt"), AskingAgain.cli(cluster.manager(), "route", "ca").out());
        for (int host = 1; host <= 3; host++) {
            allWorksThrough(host);
        }
        theHomeWorkerGetsAnotherPublicAddress();
        twoHomeWorkersNeedAForwardedPort();
        assertThat(cluster.running("db")).extracting(Task::getId).containsExactly(db.getId());
    }

    /** Traefik runs in the only image. Names below localhost need no server for challenges. */
    private static Task deployOnTheFounder() throws Exception {
        Path traefik = Prepared.traefik();
        String stack = cluster.osmia("route", "stack").replace("replicas: 2", "replicas: 0")
                .replace("osmia.min-running: \"1\"", "")
                .replaceFirst("image: traefik.*", "image: " + PostgresImage.NAME + "\n    entrypoint: /traefik")
                .replace("volumes: [", "volumes: ['" + traefik + ":/traefik:ro', ");
        AskingAgain.cli(cluster.manager(), "route", "enable", "--stack",
                Files.writeString(dir.resolve("routes.yml"), stack).toString());
        AskingAgain.cli(cluster.manager(), "service", "create", "--name", "db", "--publish", "5432:5432",
                PostgresImage.NAME);
        cluster.awaitRunning("db", 1);
        return cluster.running("db").getFirst();
    }

    private static void join(int host, String token) throws IOException {
        cluster.addNode().flag("--join-addr", "203.0.113.1:4242").environment("OSMIA_JOIN_TOKEN", token).launch();
        cluster.awaitJoined(host);
    }

    private static void theHomeWorkerGetsAnotherPublicAddress() throws Exception {
        long start = System.nanoTime();
        NatRouter.sh(hosts, 3, "ip addr flush dev wan; ip addr add 203.0.113.33/24 dev wan");
        awaitDownload(1);
        System.out.println("the home worker serves again after " + Duration.ofNanos(System.nanoTime() - start));
        await("a session from the new address",
                () -> cluster.manager().control().listNodes(ListNodesRequest.getDefaultInstance()).getNodesList()
                        .stream().anyMatch(node -> node.getStatus().getAddr().equals("203.0.113.33")));
        cluster.awaitRunning("files", 1);
        awaitDownload(1);
        awaitDownload(2);
        Duration taken = Duration.ofNanos(System.nanoTime() - start);
        System.out.println("it serves with a new session after " + taken);
        assertThat(taken).isLessThan(Duration.ofSeconds(60));
    }

    private static void twoHomeWorkersNeedAForwardedPort() throws Exception {
        join(4, cluster.tokens().getWorker());
        await(BLOCKED, SeveralPlacesIT::isBlocked);
        String status = cluster.manager().cli("status").out();
        System.out.println(status);
        assertThat(status).containsOnlyOnce("traffic is blocked").contains("between n4 and n3",
                "Forward UDP port 51820 to n4");

        NatRouter.sh(hosts, 4, "iptables -t nat -A PREROUTING -i wan -p udp --dport 51820 -j DNAT --to 192.168.4.2");
        await("the end of the problem", () -> !isBlocked());
        allWorksThrough(4);
    }

    private static boolean isBlocked() {
        return ProblemsGrpc.newBlockingStub(cluster.manager().channel())
                .listProblems(ListProblemsRequest.getDefaultInstance())
                .getProblemsList().stream().anyMatch(problem -> problem.getCode().equals(BLOCKED));
    }

    private static void allWorksThrough(int host) throws Exception {
        awaitDownload(host);
        String query =
                "print `psql -At 'host=$ARGV[0] user=postgres connect_timeout=5' -c \"select repeat('x', 99999)\"`";
        await("the database through n" + host, () -> Perl.run(visitor(host), query, address(host)).length() == 100_000);
        String route = "--cacert " + dir.resolve("root.crt") + " --connect-to ::" + address(host)
                + ": https://files.localhost";
        // Connections go to the proxies in turn, so each one has to answer.
        await("the route through n" + host, () -> {
            for (int proxy = 0; proxy < cluster.ready(); proxy++) {
                if (Perl.download(visitor(host), route) != 10_000_000) {
                    return false;
                }
            }
            return true;
        });
    }

    private static void awaitDownload(int host) {
        await("the download through n" + host,
                () -> Perl.download(visitor(host), address(host) + ":8080") == 10_000_000);
    }

    /** The visitors of a home worker are in its LAN. */
    private static List<String> visitor(int host) {
        return host <= 2 ? hosts.node(hosts.client())
                : Stream.concat(hosts.node(host).stream(), Stream.of("nsenter", "--net=/run/netns/router")).toList();
    }

    private static String address(int host) {
        return host <= 2 ? "203.0.113." + host : "192.168." + host + ".2";
    }
}
