package io.osmia.itests.peers;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.network.HostCluster;
import io.osmia.wire.swarmkit.GetServiceRequest;
import io.osmia.wire.swarmkit.JoinTokens;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** {@code osmia cluster import} with a swarm made by Debian's dockerd. The cases are the steps of one move. */
@ExtendWith(NodeLogs.class)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ImportIT {

    private static final String STACK = """
            version: "3.8"
            services:
              web:
                image: IMAGE
                command: [httpd, -f, -p, "80", -h, /run/secrets]
                stop_signal: KILL
                networks: [backend]
                ports: ["8080:80"]
                secrets: [password]
                deploy:
                  replicas: 2
                  placement: {constraints: [node.labels.zone==east]}
              probe:
                image: IMAGE
                command: [sh, -c, "until timeout 2 wget -O /tmp/got web/password 2>/dev/null; do sleep 0.2; done; cat /motd /tmp/got; echo; exec sleep 9999"]
                stop_signal: KILL
                networks: [backend]
                configs: [motd]
                deploy: {mode: global}
            networks:
              backend: {}
            secrets:
              password: {file: ./password}
            configs:
              motd: {file: ./motd}
            """.replace("IMAGE", PrivateDocker.IMAGE);

    @TempDir(factory = OnDisk.class)
    private static Path dir;

    private static final List<AutoCloseable> OPEN = new ArrayList<>();
    private static HostCluster cluster;

    // Copies of the running manager's directory, in the order in which they were made.
    private static Path logOnly;
    private static Path withSnapshot;
    private static Path locked;
    private static String unlockKey;

    @BeforeAll
    static void aSwarmAndACluster() throws Exception {
        Files.writeString(dir.resolve("stack.yml"), STACK);
        Files.writeString(dir.resolve("password"), "s3cret");
        Files.writeString(dir.resolve("motd"), "the password is ");
        Files.writeString(dir.resolve("other"), "other");
        try (Namespace network = Namespace.open(); Dockerd _ = Dockerd.named("n1", network, dir.resolve("d"))) {
            makeSwarm();
        }
        cluster = new HostCluster(dir, 1);
        OPEN.add(cluster);
        PrivateDocker engine = cluster.own(PrivateDocker.startOn(cluster.hosts().node(1)));
        cluster.with("io.osmia.executor.docker.cfg", "host = " + engine.host() + "\npull = never\n")
                .start(JoinTokens::getManager);
    }

    /** The manager is drained, so the swarm runs no tasks. */
    private static void makeSwarm() throws Exception {
        docker("swarm init --advertise-addr 127.0.0.1 --availability drain");
        String node = docker("node ls -q");
        docker("node update --label-add zone=east " + node);
        docker("stack deploy --resolve-image never -c " + dir.resolve("stack.yml") + " shop");
        docker("secret create removed " + dir.resolve("other"));
        docker("secret rm removed");
        service("migrate --mode replicated-job --replicas 2 --network host --constraint node.id==" + node);
        logOnly = copy("log-only");

        docker("swarm update --snapshot-interval 1");
        docker("secret create taken " + dir.resolve("password"));
        HostCluster.await("a snapshot", () -> !files(swarm(), ".snap").isEmpty());
        docker("swarm update --snapshot-interval 10000");
        service("needs-taken --secret taken");
        docker("network create -d overlay --ipv6 --subnet fd00:1::/64 six");
        service("needs-six --network six");
        withSnapshot = copy("with-snapshot");

        docker("service rm needs-taken needs-six");
        docker("network rm six");
        docker("secret rm taken");
        docker("swarm update --autolock");
        unlockKey = docker("swarm unlock-key -q");
        HostCluster.await("the log has a new key", () -> {
            String key = Files.readString(swarm().resolve("certificates/swarm-node.key"));
            return key.contains("ENCRYPTED") && !key.contains("raft-dek-");
        });
        docker("config create late " + dir.resolve("other"));
        locked = copy("locked");
    }

    @AfterAll
    static void end() {
        Closing.all(OPEN);
    }

    @Test
    @Order(1)
    void aDryRunListsTheObjects() throws Exception {
        assertThat(results(logOnly, "--dry-run")).containsExactly(
                "node n1 update", "network shop_backend create", "secret shop_password create",
                "config shop_motd create", "service migrate create", "service shop_probe create",
                "service shop_web create", "port 8080/tcp warning");
        assertThat(results(withSnapshot, "--dry-run", "--stack", "shop")).containsExactly(
                "node n1 update", "network shop_backend create", "secret shop_password create",
                "config shop_motd create", "service shop_probe create", "service shop_web create",
                "port 8080/tcp warning");
        assertThat(cluster.manager().cli("cluster", "import", "--stack", "shpo", logOnly.toString()).err())
                .contains("no stack 'shpo'; it has shop");
    }

    @Test
    @Order(2)
    void aBadCopyImportsNothing() throws Exception {
        Path bad = dir.resolve("bad");
        run("cp", "-a", "--sparse=always", logOnly.toString(), bad.toString());
        try (RandomAccessFile log = new RandomAccessFile(files(bad, ".wal").getLast().toFile(), "rw")) {
            log.setLength(10_001);
        }
        assertThat(refusal(bad)).contains("nothing was imported", ".wal is cut off");
        assertThat(refusal(locked)).contains("the swarm is locked", "--unlock-key");

        assertThat(cluster.osmia("network", "ls", "-q")).as("after the dry run, too").isEmpty();
    }

    @Test
    @Order(3)
    void aStoppedImportHasNoTasksAndASecondRunChangesNothing() throws Exception {
        String before = fingerprint(logOnly);
        assertThat(results(logOnly, "--stopped")).hasSize(8).noneMatch(result -> result.endsWith("unchanged"));

        assertThat(results(logOnly, "--stopped")).filteredOn(result -> result.endsWith("unchanged")).hasSize(7);
        assertThat(cluster.manager().tasks()).isEmpty();
        assertThat(fingerprint(logOnly)).isEqualTo(before);
    }

    @Test
    @Order(4)
    void theApplicationOfALockedSwarmRunsWithItsSecret() throws Exception {
        Path key = Files.writeString(dir.resolve("key"), "\ufeff" + unlockKey + "\r\n");
        assertThat(results(locked, "--unlock-key", "@" + key)).contains(
                "config late create", "service shop_probe update", "service shop_web update",
                "service migrate unchanged");

        cluster.awaitRunning("shop_web", 2);
        cluster.awaitRunning("shop_probe", 1);
        HostCluster.await("the probe has got the secret from web",
                () -> cluster.osmia("service", "logs", "shop_probe").contains("the password is s3cret"));
        assertThat(cluster.manager().tasks()).as("the job has none").hasSize(3);
        assertThat(cluster.osmia("service", "inspect", "migrate")).contains("node.hostname==n1");
    }

    @Test
    @Order(5)
    void aTakenNameAndAnUnsupportedNetworkAreNamedWithTheirServices() throws Exception {
        cluster.osmia("secret", "create", "taken", dir.resolve("other").toString());

        Distribution.Result result = cluster.manager().installedCli("cluster", "import", withSnapshot.toString());

        assertThat(result.code()).isEqualTo(1);
        assertThat(result.out().replaceAll(" +", " ")).contains(
                "secret taken differs already exists with different data",
                "service needs-taken refused needs what is not imported: secret taken",
                "network six refused an IPv6 subnet is not supported yet",
                "service needs-six refused needs what is not imported: network six",
                "service shop_web unchanged", "0 changes made.");

        cluster.osmia("network", "create", "six");
        assertThat(cluster.manager().cli("cluster", "import", "--dry-run", withSnapshot.toString()).out())
                .containsPattern("six +differs .* imported services use it")
                .containsPattern("needs-six +create");
    }

    @Test
    @Order(6)
    void dockerStackDeployTakesTheStackOverWithoutReplacingTasks() throws Exception {
        List<String> before = cluster.running("shop_web").stream().map(Task::getId).toList();
        Path larger = Files.writeString(dir.resolve("larger.yml"), STACK.replace("replicas: 2", "replicas: 3"));

        String out = run("/usr/bin/docker", "-H", "unix://" + cluster.manager().stateDir().resolve("docker.sock"),
                "stack", "deploy", "--resolve-image", "never", "-c", larger.toString(), "shop");

        assertThat(out).contains("Updating service shop_web").doesNotContain("Creating");
        Service web = cluster.manager().control().getService(GetServiceRequest.newBuilder()
                .setServiceId(cluster.running("shop_web").getFirst().getServiceId())
                .build()).getService();
        assertThat(web.getSpec().getTask()).isEqualTo(web.getPreviousSpec().getTask());
        cluster.awaitRunning("shop_web", 3);
        assertThat(cluster.running("shop_web")).map(Task::getId).containsAll(before);
    }

    @Test
    void helpWorksWithoutTheImporterOnTheClassPath() throws Exception {
        assertThat(Distribution.osmia("cluster", "--help").out()).contains("import");
    }

    private static List<String> results(Path copy, String... flags) throws Exception {
        Distribution.Result result = cluster.manager().cli(Stream
                .concat(Stream.of("cluster", "import", copy.toString(), "--format", "json"), Stream.of(flags))
                .toArray(String[]::new));
        assertThat(result.code()).as(result.out() + result.err()).isZero();
        return JsonParser.parseString(result.out()).getAsJsonArray().asList().stream()
                .map(JsonElement::getAsJsonObject)
                .map(row -> text(row, "type") + " " + text(row, "name") + " " + text(row, "result"))
                .toList();
    }

    private static String text(JsonObject row, String field) {
        return row.get(field).getAsString();
    }

    private static String refusal(Path copy) throws Exception {
        Distribution.Result result = cluster.manager().installedCli("cluster", "import", copy.toString());
        assertThat(result.code()).isEqualTo(1);
        return result.err();
    }

    private static Path swarm() {
        return dir.resolve("d/data/swarm");
    }

    /** The update makes the manager write the commit of the preceding change to its log. */
    private static Path copy(String name) throws Exception {
        docker("swarm update --task-history-limit " + name.length());
        run("cp", "-a", "--sparse=always", swarm().toString(), dir.resolve(name).toString());
        return dir.resolve(name);
    }

    private static List<Path> files(Path folder, String extension) throws Exception {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(extension)).sorted().toList();
        }
    }

    private static String fingerprint(Path folder) throws Exception {
        return run("find", folder.toString(), "-printf", "%p %s %m %T@ %C@\\n");
    }

    private static void service(String nameAndFlags) throws Exception {
        docker("service create -d --no-resolve-image --name " + nameAndFlags + " " + PrivateDocker.IMAGE + " true");
    }

    private static String docker(String words) throws Exception {
        return run(("/usr/bin/docker -H unix://" + dir.resolve("d/docker.sock") + " " + words).split(" "));
    }

    private static String run(String... command) throws Exception {
        Distribution.Result result = Distribution.run(Map.of(), List.of(command));
        assertThat(result.code()).as("%s: %s", List.of(command), result.err()).isZero();
        return result.out().strip();
    }
}
