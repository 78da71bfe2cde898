package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Wanted;
import io.osmia.itests.peers.Namespace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Streams that are not gRPC, behind a firewall that forgets idle connections and drops their packets. */
@LongTest
@ExtendWith(NodeLogs.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SilentStreamsIT {

    /** The ports are those of SSH, the engine, the Docker API, and a connection without keepalive. */
    private static final String FIREWALL = """
            nft add table inet forgetful
            nft add chain inet forgetful in '{ type filter hook input priority 0; }'
            nft add rule inet forgetful in tcp dport '{ 4250, 2375, 2376, 7000 }' ct state invalid drop
            nft add rule inet forgetful in tcp sport '{ 4250, 2375, 2376, 7000 }' ct state invalid drop
            echo 0 > /proc/sys/net/netfilter/nf_conntrack_tcp_loose
            echo 14 > /proc/sys/net/netfilter/nf_conntrack_tcp_timeout_established
            """;

    private final List<AutoCloseable> open = new ArrayList<>();
    private Path dir;
    private Namespace machine;
    private Node node;

    @BeforeAll
    void start(@TempDir(factory = OnDisk.class) Path folder) throws Exception {
        Map.of("nft", "nftables", "conntrack", "conntrack", "ssh", "openssh-client", "curl", "curl")
                .forEach(Wanted::command);
        dir = folder;
        machine = Namespace.open();
        open.add(machine);
        sh(FIREWALL);
        PrivateDocker docker = PrivateDocker.startOn(machine.apart());
        open.add(docker);
        docker.stop();
        docker.runWith("--host=tcp://127.0.0.1:2375", "--tls=false");
        Path conf = Files.createDirectories(dir.resolve("node/conf"));
        Files.writeString(conf.resolve("io.osmia.executor.docker.cfg"), "host = tcp://127.0.0.1:2375\npull = never\n");
        Files.writeString(conf.resolve("io.osmia.executor.podman.cfg"), "enabled = false\n");
        Files.writeString(conf.resolve("authorized_keys"),
                "osmia-role=\"operator\" " + sh("ssh-keygen -q -t ed25519 -N '' -f key; cat key.pub"));
        node = new Node(dir.resolve("node"), "--listen-ssh", ":4250", "--listen-docker", ":2376").by(machine.apart());
        open.add(node);
        node.start();
        osmia("cluster certificate anna " + dir.resolve("anna") + " --role operator");
    }

    @AfterAll
    void stop() {
        Closing.drain(open);
    }

    @Test
    void theStreamsOfClientsWithoutKeepaliveOutlastAQuietSpell() throws Exception {
        Path ssh = background("ssh -F none -p 4250 -i key -o TCPKeepAlive=no -o IdentityAgent=none"
                + " -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null osmia@127.0.0.1 events");
        Path http = background("curl -sSN --noproxy '*' --no-keepalive --cacert anna/ca.pem --cert anna/cert.pem"
                + " --key anna/key.pem https://127.0.0.1:2376/events");
        AtomicInteger number = new AtomicInteger();
        Awaitility.await("both streams are open").atMost(Node.SOON).pollInterval(Duration.ofSeconds(1)).until(() -> {
            osmia("config create before" + number.incrementAndGet() + " " + dir.resolve("key.pub"));
            return Files.readString(ssh).contains("before") && Files.readString(http).contains("before");
        });

        awaitForgetting();
        osmia("config create afterwards " + dir.resolve("key.pub"));

        awaitText(ssh, "afterwards", Duration.ofSeconds(30));
        awaitText(http, "afterwards", Duration.ofSeconds(30));
    }

    @Test
    void theForgottenLogStreamOfARemoteEngineIsOpenedAgain() throws Exception {
        Path shared = Files.createDirectory(dir.resolve("shared"));
        Path lines = Files.writeString(shared.resolve("lines"), "first\n");
        osmia("service create --name tail --stop-signal KILL --bind " + shared + ":/shared " + PrivateDocker.IMAGE
                + " busybox tail -f /shared/lines");
        node.awaitRunning(1, Node.SOON);
        String task = node.running().getFirst().getId();
        Path output = background(Distribution.launcher() + " --socket " + node.socket() + " service logs -f tail");
        awaitText(output, "first", Node.SOON);

        sh("conntrack -D -p tcp --dport 2375; echo second >> " + lines);

        awaitText(output, "second", Duration.ofSeconds(15)); // 10 s, and a margin for a busy machine
        assertThat(Files.readString(output)).containsOnlyOnce("first");
        assertThat(node.running().getFirst().getId()).isEqualTo(task);
    }

    /** Opens a connection without keepalive, and waits until the firewall has forgotten it. */
    private void awaitForgetting() throws IOException {
        Path idle =
                background("perl -MIO::Socket::INET -e '$server = IO::Socket::INET->new(LocalAddr => q(127.0.0.1:7000),"
                        + " Listen => 1); $client = IO::Socket::INET->new(q(127.0.0.1:7000)) or die; warn q(connected); <STDIN>'");
        awaitText(idle, "connected", Node.SOON);
        Awaitility.await().atMost(Node.SOON).pollInterval(Duration.ofSeconds(1))
                .until(() -> sh("conntrack -L -p tcp --dport 7000").isBlank());
    }

    private static void awaitText(Path file, String text, Duration bound) {
        Awaitility.await().atMost(bound).untilAsserted(() -> assertThat(Files.readString(file)).contains(text));
    }

    /** Returns the file with the command's output. */
    private Path background(String command) throws IOException {
        Path output = Files.createTempFile(dir, "output", "");
        Process process = new ProcessBuilder(machine.command("sh", "-c", "exec " + command)).directory(dir.toFile())
                .redirectErrorStream(true).redirectOutput(output.toFile()).start();
        open.add(() -> process.destroyForcibly().waitFor());
        return output;
    }

    private String sh(String script) throws IOException, InterruptedException {
        Distribution.Result result =
                Distribution.run(Map.of(), machine.command("sh", "-ec", "cd " + dir + "; " + script));
        assertThat(result.code()).as(result.err()).isZero();
        return result.out();
    }

    private void osmia(String line) {
        Distribution.Result result = node.cli(line.split(" "));
        assertThat(result.code()).as(result.err()).isZero();
    }
}
