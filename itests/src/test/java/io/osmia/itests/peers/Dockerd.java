package io.osmia.itests.peers;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.BusyboxRoot;
import io.osmia.engines.Programs;
import io.osmia.itests.harness.Ports;
import io.osmia.itests.harness.Wanted;
import java.io.IOException;
import java.io.OutputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * A separate Docker daemon in swarm mode: either a real SwarmKit manager, or a worker in an Osmia cluster. It does not
 * touch the network devices or the firewall of the machine.
 */
public final class Dockerd implements AutoCloseable {

    private static final Duration BOUND = Duration.ofMinutes(2);

    private static final List<String> NO_NETWORK = List.of(
            "--bridge=none",
            "--iptables=false",
            "--ip6tables=false",
            "--ip-forward=false",
            "--ip-masq=false",
            "--userland-proxy=false");

    private final Path dir;
    private final List<String> command;
    private Process process;
    private String address = "";

    private Dockerd(Path dir, List<String> command) throws IOException {
        this.dir = dir;
        this.command = command;
        this.process = launch();
    }

    private Process launch() throws IOException {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(dir.resolve("log").toFile()))
                .start();
    }

    /**
     * Starts a daemon as manager of a new cluster.
     *
     * @param dir has to be short, because the paths of the sockets in it are limited to 107 bytes
     */
    static Dockerd start(Path dir) throws Exception {
        return start(dir, List.of());
    }

    /**
     * Starts a manager for a test whose services publish ports, for which a daemon makes network devices.
     *
     * @param before a wrapper command that gets the daemon's command as its last arguments, and has to exec it
     */
    public static Dockerd start(Path dir, List<String> before) throws Exception {
        Dockerd dockerd = run(dir, Stream.concat(before.stream(), command(dir, NO_NETWORK).stream()).toList());
        try {
            dockerd.initSwarm();
            return dockerd;
        } catch (Exception | Error e) {
            dockerd.close();
            throw e;
        }
    }

    public static Dockerd withoutCluster(Path dir) throws Exception {
        return run(dir, command(dir, NO_NETWORK));
    }

    /** Starts a daemon without a cluster in this network, with the default settings except for these flags. */
    static Dockerd in(Namespace network, Path dir, String... flags) throws Exception {
        return run(Files.createDirectories(dir), network.command(command(dir, List.of(flags)).toArray(String[]::new)));
    }

    /** Starts a daemon without a cluster and without a bridge in this network, with a host name of its own. */
    static Dockerd named(String hostName, Namespace network, Path dir) throws Exception {
        List<String> command = new ArrayList<>(
                network.command("unshare", "--uts", "sh", "-c", "hostname $0 && exec \"$@\"", hostName));
        command.addAll(command(dir, NO_NETWORK));
        return run(Files.createDirectories(dir), command);
    }

    /** Starts the daemon of {@link Programs} without a cluster on a test machine, with the default settings and this host name. */
    static Dockerd on(List<String> machine, String hostName, Path dir) throws Exception {
        List<String> command = new ArrayList<>(Programs.on(machine));
        command.addAll(List.of("unshare", "--uts", "sh", "-c", "hostname $0 && exec \"$@\"", hostName));
        command.addAll(command(dir, List.of()));
        return run(Files.createDirectories(dir), command);
    }

    private static Dockerd run(Path dir, List<String> command) throws Exception {
        Files.writeString(dir.resolve("daemon.json"), "{}");
        Dockerd dockerd = new Dockerd(dir, command);
        try {
            dockerd.awaitApi();
            return dockerd;
        } catch (Exception | Error e) {
            dockerd.close();
            throw e;
        }
    }

    private static List<String> command(Path dir, List<String> more) {
        Wanted.root("dockerd needs root");
        List<String> command = new ArrayList<>(List.of(
                Wanted.command("dockerd", "docker.io").toString(),
                "--config-file=" + dir.resolve("daemon.json"),
                "--data-root=" + dir.resolve("data"),
                "--exec-root=" + dir.resolve("x"),
                "--host=unix://" + dir.resolve("docker.sock"),
                "--pidfile=" + dir.resolve("pid"),
                "--storage-driver=vfs"));
        command.addAll(more);
        return command;
    }

    /** Stops the daemon, which ends its containers, and starts it again. */
    void restart() throws Exception {
        close();
        process = launch();
        awaitApi();
    }

    private void awaitApi() {
        Awaitility.await("dockerd listens")
                .atMost(BOUND)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> !process.isAlive() || listens());
        Wanted.that(process.isAlive(), "dockerd does not start on this machine: " + lastLine());
    }

    private boolean listens() {
        try (SocketChannel channel = connect()) {
            return channel.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    private SocketChannel connect() throws IOException {
        SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            channel.connect(UnixDomainSocketAddress.of(dir.resolve("docker.sock")));
            return channel;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** Does the same as {@code docker swarm init}. */
    private void initSwarm() throws IOException {
        address = "127.0.0.1:" + Ports.free();
        String body = "{\"ListenAddr\":\"" + address + "\",\"AdvertiseAddr\":\"127.0.0.1\"}";
        assertThat(post("/swarm/init", "application/json", body.getBytes(StandardCharsets.US_ASCII)))
                .startsWith("HTTP/1.0 200 ");
        Awaitility.await("SwarmKit's control socket")
                .atMost(BOUND)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> Files.exists(controlSocket()));
    }

    /** Does the same as {@code docker swarm join}; returns the daemon's response. */
    public String join(String manager, String token) throws IOException {
        String body = "{\"ListenAddr\":\"127.0.0.1:" + Ports.free() + "\",\"AdvertiseAddr\":\"127.0.0.1\","
                + "\"RemoteAddrs\":[\"" + manager + "\"],\"JoinToken\":\"" + token + "\"}";
        return post("/swarm/join", "application/json", body.getBytes(StandardCharsets.US_ASCII));
    }

    /** Does the same as {@code docker swarm leave}. */
    String leave() throws IOException {
        return post("/swarm/leave", "application/json", new byte[0]);
    }

    /** Imports an image with busybox, because the tests cannot pull images. */
    public void importBusybox(String repository) throws IOException, InterruptedException {
        Path archive = BusyboxRoot.archive(dir.resolve("root"));
        assertThat(
                post("/images/create?fromSrc=-&repo=" + repository, "application/x-tar", Files.readAllBytes(archive)))
                .startsWith("HTTP/1.0 200 ");
    }

    private String post(String path, String type, byte[] body) throws IOException {
        return call("POST", path, type, body);
    }

    private String call(String method, String path, String type, byte[] body) throws IOException {
        String head = method + " " + path + " HTTP/1.0\r\nContent-Type: " + type + "\r\nContent-Length: " + body.length
                + "\r\n\r\n";
        try (SocketChannel channel = connect()) {
            OutputStream out = Channels.newOutputStream(channel);
            out.write(head.getBytes(StandardCharsets.US_ASCII));
            out.write(body);
            return new String(Channels.newInputStream(channel).readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    /** The address at which nodes join the cluster of this manager. */
    String address() {
        return address;
    }

    /** Does the same as {@code docker service logs}. */
    String logs(String service) throws IOException {
        return call("GET", "/services/" + service + "/logs?stdout=1&stderr=1", "", new byte[0]);
    }

    /** The socket of SwarmKit's Control API, which only accepts TLS. */
    public Path controlSocket() {
        return dir.resolve("x/swarm/control.sock");
    }

    public Process process() {
        return process;
    }

    private String lastLine() {
        try {
            List<String> lines = Files.readAllLines(dir.resolve("log"));
            return lines.isEmpty() ? "" : lines.getLast();
        } catch (IOException e) {
            return e.toString();
        }
    }

    @Override
    public void close() throws InterruptedException {
        process.destroy();
        if (!process.waitFor(BOUND.toSeconds(), TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new AssertionError("dockerd does not stop: " + lastLine());
        }
    }
}
