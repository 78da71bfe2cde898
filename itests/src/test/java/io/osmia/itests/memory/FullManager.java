package io.osmia.itests.memory;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.google.protobuf.ByteString;
import io.osmia.itests.dashboard.PageSocket;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.Ports;
import io.osmia.itests.harness.Services;
import io.osmia.itests.harness.Wanted;
import io.osmia.wire.swarmkit.CreateConfigRequest;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** A manager with the smallest heap, all its ports, and as much state as it accepts. */
final class FullManager implements AutoCloseable {

    final Node node;
    final int dockerPort = Ports.free();

    private final Path dir;
    private final int sshPort = Ports.free();
    private final int metricsPort = Ports.free();
    private final HttpClient http = HttpClient.newHttpClient();
    private int configs;

    FullManager(Path dir) {
        this.dir = dir;
        // Without the optimizing compiler, sealing the state would take most of the test's time.
        node = new Node(dir.resolve("node"), "--hostname", "full", "--listen-docker", ":" + dockerPort, "--listen-ssh",
                ":" + sshPort, "--listen-metrics", "127.0.0.1:" + metricsPort)
                .environment("OSMIA_HEAP", "512m")
                .environment("OSMIA_NODE_OPTS", "-Djdk.net.hosts.file=/etc/hosts");
    }

    /** The node gets 100 labels, the service {@code many} tasks that fit no node, and configs of 1 MB take the rest. */
    void start(int tasks) throws IOException, InterruptedException {
        Distribution.run(Map.of(),
                List.of(Wanted.command("ssh-keygen", "openssh-client").toString(), "-q", "-t", "ed25519",
                        "-N", "", "-f", dir.resolve("key").toString()));
        Files.writeString(Files.createDirectories(dir.resolve("node/conf")).resolve("authorized_keys"),
                "osmia-role=\"viewer\" " + Files.readString(dir.resolve("key.pub")));
        // Some routes remove containers and images, so the node must not find the engines of this machine.
        for (String engine : List.of("docker", "podman")) {
            Files.writeString(dir.resolve("node/conf/io.osmia.executor." + engine + ".cfg"), "enabled = false\n");
        }
        node.start();
        Services.create(node, "web", 1, "sleep", "100000");
        node.awaitRunning(1, Node.SOON);
        run(Stream.concat(Stream.of("node", "update", "full"),
                IntStream.range(0, 100).mapToObj(i -> "--label-add=label-" + i + "=value")).toArray(String[]::new));
        run("cluster", "certificate", "viewer", dir.resolve("viewer").toString(), "--role", "viewer");
        run("cluster", "certificate", "revoked", dir.resolve("revoked").toString(), "--role", "operator");
        run("cluster", "certificate", "--revoke", "revoked");
        ServiceSpec.Builder many = Services.spec("many", tasks - 1, "true");
        many.getTaskBuilder().getPlacementBuilder().addConstraints("node.hostname==none");
        node.control().createService(CreateServiceRequest.newBuilder().setSpec(many).build());
        Awaitility.await("all tasks").atMost(Node.SOON)
                .until(() -> metric("swarm_manager_tasks_total{state=\"pending\"}") == tasks - 1);

        assertThatThrownBy(this::addConfigs).hasMessageContaining("the cluster's state would take");
    }

    private void addConfigs() {
        CreateConfigRequest.Builder request = CreateConfigRequest.newBuilder();
        request.getSpecBuilder().setData(ByteString.copyFrom(new byte[1_000_000]));
        for (; configs < 512; configs++) {
            request.getSpecBuilder().getAnnotationsBuilder().setName("config-" + configs);
            node.control().createConfig(request.build());
        }
    }

    int configs() {
        return configs;
    }

    String run(String... words) {
        Distribution.Result result = node.cli(words);
        assertThat(result.code()).as(result.err()).isZero();
        return result.out().strip();
    }

    PageSocket.Login viewersLogin() throws IOException, InterruptedException {
        return PageSocket.Login.at(http,
                run("--host", node.remoteAddress(), "--certificates", dir.resolve("viewer").toString(), "dashboard"));
    }

    PageSocket.Login administratorsLogin() throws IOException, InterruptedException {
        return PageSocket.Login.at(http, run("dashboard"));
    }

    /** Runs a script in which {@code viewer} opens an SSH session, and {@code osmia} is the installed command. */
    Distribution.Result sh(String script) throws IOException, InterruptedException {
        return Distribution.run(Map.of(), List.of("sh", "-c", """
                viewer() { ssh -T -F none -p %d -i %s -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null \
                        -o LogLevel=ERROR -o IdentityAgent=none 127.0.0.1 "$@"; }
                osmia() { SWARM_SOCKET=%s %s "$@"; }
                """.formatted(sshPort, dir.resolve("key"), node.socket(), Distribution.launcher()) + script));
    }

    /** The body of the answer at the Docker port, and its status in the last line. */
    String curl(String user, String path, String flags) throws IOException, InterruptedException {
        return sh(
                "cd %s && %s -sk --noproxy '*' --cert cert.pem --key key.pem -w '%%{http_code}' %s 'https://127.0.0.1:%d%s'"
                        .formatted(dir.resolve(user), Wanted.command("curl", "curl"), flags, dockerPort, path))
                .out();
    }

    private long metric(String name) throws IOException {
        try (InputStream in = URI.create("http://127.0.0.1:" + metricsPort + "/metrics").toURL().openStream()) {
            return new String(in.readAllBytes(), UTF_8).lines().filter(line -> line.startsWith(name + " "))
                    .mapToLong(line -> (long) Double.parseDouble(line.substring(name.length()))).findFirst()
                    .orElseThrow();
        }
    }

    /** Also waits until the calls have returned their memory; the node's own agent keeps a little. */
    void assertUnharmed(String after) throws IOException {
        assertThat(node.logText().lines()).as(after).noneMatch(Pattern.compile("OutOf|out of memory").asPredicate());
        assertThat(node.isAlive()).as(after).isTrue();
        Awaitility.await("free memory after " + after).atMost(Node.SOON).pollDelay(0, TimeUnit.SECONDS)
                .untilAsserted(() -> assertThat(metric("osmia_call_memory_bytes")).isLessThan(128 << 10));
    }

    static <T> List<T> atOnce(int count, Callable<T> call) throws Exception {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<T> results = new ArrayList<>();
            for (Future<T> result : threads.invokeAll(Collections.nCopies(count, call))) {
                results.add(result.get());
            }
            return results;
        }
    }

    @Override
    public void close() throws Exception {
        http.shutdownNow();
        node.close();
    }
}
