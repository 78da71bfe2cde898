package io.osmia.itests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.StatusRuntimeException;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.harness.Wanted;
import io.osmia.itests.network.HostCluster;
import io.osmia.itests.network.Images;
import io.osmia.model.TaskFacts;
import io.osmia.wire.ProbeResults;
import io.osmia.wire.swarmkit.JoinTokens;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;

/** Redis and RabbitMQ on three managers, as the page replicated.md describes them. The third has Podman; the LAN's name server is silent. */
@LongTest
@ExtendWith({NodeLogs.class, SharedCluster.class})
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class ReplicatedProgramsIT {

    private static final List<Integer> MACHINES = List.of(1, 2, 3);
    private static final Duration PROBE_PERIOD = Duration.ofSeconds(2);

    private static final String BROKER = """
            mkdir /mq
            export HOME=/mq RABBITMQ_MNESIA_BASE=/mq/data RABBITMQ_LOG_BASE=/mq/log RABBITMQ_LOGS=- RABBITMQ_CONFIG_FILE=/mq/mq.conf
            export RABBITMQ_ENABLED_PLUGINS_FILE=/mq/plugins
            (umask 077; echo test >/mq/.erlang.cookie)
            printf 'cluster_formation.%s\\n' 'peer_discovery_backend = dns' 'dns.hostname = tasks.mq' >/mq/mq.conf
            exec /usr/lib/rabbitmq/bin/rabbitmq-server
            """;

    @TempDir(factory = OnDisk.class)
    private static Path dir;
    private static VolumeHosts hosts;
    private static HostCluster cluster;

    /** Runs a program of this machine in the network of the case. */
    private List<String> client;

    @BeforeAll
    static void threeMachines() throws Exception {
        Wanted.command("redis-server", "redis-server");
        hosts = new VolumeHosts(dir, 3);
        cluster = hosts.start(JoinTokens::getManager);
        cluster.hosts().sh(cluster.hosts().client(), "iptables -A INPUT -p udp --dport 53 -j DROP");
        for (int host : MACHINES) {
            // As in the official image, the user redis owns /data.
            Images images = new Images(hosts.engine(host), dir);
            Path root = images.with("redis", "redis-server", "redis-cli");
            cluster.hosts().sh(host, "cd " + root + "; mkdir -p etc data; chown 999 data;"
                    + " printf '%s::/:/bin/sh\\n' root:x:0:0 redis:x:999:999 >etc/passwd");
            images.build("redis", root, "redis-server");
            hosts.engine(host).post("/images/redis/tag?repo=redis&tag=7-alpine", "");
        }
    }

    @AfterEach
    void removeServices() {
        cluster.removeServices();
    }

    @AfterAll
    static void end() {
        hosts.close();
    }

    @Test
    void aPlainClientLosesAtMostOnePeriodMoreThanOneThatAsksSentinel() throws Throwable {
        new ProjectShell(hosts, 1, Distribution.HOME.resolve("examples/sentinel"))
                .stack("up --wait --resolve-image never");
        startClients("kv_default");
        Map<Long, String> addresses = addresses("kv_redis");

        compareLosses("failover", old -> {
            assertThat(redis("sentinel -p 26379 sentinel failover main")).isEqualTo("OK");
            awaitFailover(old);
        });
        compareLosses("crash", old -> {
            kill(old);
            awaitSuccessor(old);
        });
        compareLosses("restart", old -> {
            hosts.osmia("service restart kv_redis." + old.getSlot());
            awaitSuccessor(old);
        });
        compareLosses("stop", old -> {
            hosts.osmia("service stop kv_redis." + old.getSlot());
            awaitFailover(old);
            hosts.osmia("service start kv_redis." + old.getSlot());
        });
        compareLosses("partition", old -> {
            cluster.hosts().unplug(cluster.hostOf(old));
            awaitFailover(old);
            await("the role follows", () -> redis("primary.kv_redis set key value").equals("OK"));
            cluster.hosts().plugIn(cluster.hostOf(old));
        });
        await("the members have their first addresses", () -> addresses("kv_redis").equals(addresses));
    }

    /** @param event gets the primary; the clients are on another machine */
    private void compareLosses(String name, ThrowingConsumer<Task> event) throws Throwable {
        awaitOnePrimary();
        Task primary = member("kv_redis", primarySlot(1)).orElseThrow();
        useClientOn(cluster.hostOf(primary) % 3 + 1);
        try (RedisWriter plain = new RedisWriter(client, dir.resolve(name + "-plain"), false);
                RedisWriter asking = new RedisWriter(client, dir.resolve(name + "-asking"), true)) {
            plain.awaitWrites();
            asking.awaitWrites();
            event.accept(primary);
            awaitOnePrimary();
            assertThat(lost(plain)).as(name)
                    .isLessThanOrEqualTo(lost(asking) + PROBE_PERIOD.dividedBy(RedisWriter.PACE));
        }
    }

    private long lost(RedisWriter writer) throws Exception {
        writer.awaitWrites();
        List<String> confirmed = writer.confirmed();
        Set<String> stored =
                Set.copyOf(redis("redis-" + primarySlot(1) + " smembers " + writer.set()).lines().toList());
        assertThat(stored).contains(confirmed.getFirst(), confirmed.getLast());
        long lost = confirmed.stream().filter(number -> !stored.contains(number)).count();
        System.out.println("ReplicatedProgramsIT: " + writer.set() + " lost " + lost + " of " + confirmed.size());
        return lost;
    }

    /** The primary by one Sentinel; 0 without an answer. */
    private long primarySlot(int sentinel) throws Exception {
        Matcher name = Pattern.compile("^redis-(\\d)")
                .matcher(redis("sentinel-" + sentinel + " -p 26379 sentinel get-master-addr-by-name main"));
        return name.find() ? Long.parseLong(name.group(1)) : 0;
    }

    private void awaitFailover(Task old) {
        await("another primary",
                () -> Stream.of(primarySlot(1), primarySlot(2)).anyMatch(slot -> slot != 0 && slot != old.getSlot()));
    }

    private void awaitOnePrimary() {
        Awaitility.await().atMost(Duration.ofMinutes(3)).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            String primary = "redis-" + primarySlot(1);
            assertThat(redis(primary + " info replication").lines()).filteredOn(line -> line.contains("state=online"))
                    .hasSize(2);
            for (int slot = 1; slot <= 3; slot++) {
                String sentinel = "sentinel-" + slot + " -p 26379 ";
                assertThat(redis(sentinel + "info sentinel")).contains("sentinel_tilt:0",
                        "status=ok,address=" + primary + ":6379,slaves=2,sentinels=3");
                assertThat(redis(sentinel + "sentinel replicas main")).doesNotContain("s_down", "disconnected",
                        "\nerr\n");
            }
        });
    }

    @Test
    void redisClusterReturnsFromAnUpdateAMoveAndAPowerCutOfAllMachines() throws Exception {
        hosts.osmia("network create shards");
        hosts.osmia(
                "service create --no-resolve-image --name shard --replicas 3 --network shards --hostname shard-{{.Task.Slot}}"
                        + " --volume shard-{{.Task.Slot}}:/data --volume-policy stay --ready tcp://:6379 redis:7-alpine"
                        + " redis-server --cluster-enabled yes --appendonly yes --protected-mode no --dir /data");
        cluster.awaitRunning("shard", 3);
        startClients("shards");
        Map<Long, String> addresses = addresses("shard");
        assertThat(inClient(
                "redis-cli --cluster-yes --cluster create " + String.join(":6379 ", addresses.values()) + ":6379"))
                .contains("All 16384 slots covered");
        // These keys are on three different members.
        for (String key : List.of("a", "b", "c")) {
            await("a write", () -> redis("shard -c set " + key + " kept").equals("OK"));
        }

        hosts.osmia("service update --force --wait shard");
        awaitKeys(addresses);

        List<Task> running = cluster.manager().running();
        cutPower(running);
        for (Task old : running) {
            await("the end of a task",
                    () -> cluster.manager().running().stream().noneMatch(task -> task.getId().equals(old.getId())));
        }
        useClientOn(1);
        awaitKeys(addresses);

        hosts.osmia("volume move shard." + on("shard", 2).getSlot() + " n1");
        awaitKeys(addresses);
    }

    private void awaitKeys(Map<Long, String> addresses) {
        cluster.awaitRunning("shard", 3);
        assertThat(addresses("shard")).isEqualTo(addresses);
        for (long slot : addresses.keySet()) {
            await("the members find each other",
                    () -> !redis("shard-" + slot + " cluster nodes").matches("(?s).*(fail|disconnected).*"));
            for (String key : List.of("a", "b", "c")) {
                await("a read", () -> redis("shard-" + slot + " -c get " + key).equals("kept"));
            }
        }
    }

    /** Ends all nodes, workloads and networks. The engines and the page cache stay. */
    private static void cutPower(List<Task> running) throws Exception {
        for (int host : MACHINES) {
            cluster.on(host).kill();
        }
        running.forEach(ReplicatedProgramsIT::kill);
        for (int host : MACHINES) {
            cluster.hosts().sh(host, "cd /run/netns; for name in osm-*; do ip netns del $name; done");
            cluster.on(host).launch();
        }
    }

    @Test
    void aStoppingMemberKeepsItsNameAndOneBehindALostNodeKeepsItsAddress() throws Throwable {
        hosts.osmia("network create peers");
        hosts.create("peer", "--network peers --hostname peer-{{.Task.Slot}} --volume peer-{{.Task.Slot}}:/data"
                + " --volume-policy disposable --constraint node.hostname!=n1 --stop-delay 15s --stop-signal KILL --env TASK={{.Task.ID}}",
                "exec nc -ll -p 80 -e sh -c 'echo $TASK $(hostname -i)'");
        startClients("peers");
        Task first = hosts.task("peer");

        hosts.osmia("service update --force peer");
        await("the order to stop", () -> member("peer", 1).isEmpty());
        Awaitility.await().during(Duration.ofSeconds(5)).atMost(Duration.ofSeconds(15)).until(() -> answers(first));
        Task second = awaitSuccessor(first);
        assertThat(HostCluster.address(second)).isEqualTo(HostCluster.address(first));
        await("the successor answers", () -> answers(second));

        // The task changes between Docker and Podman, so each has to prepare a container again.
        for (int round = 0; round < 2; round++) {
            Task lost = hosts.task("peer");
            cluster.whileStopped(cluster.hostOf(lost), () -> {
                Task next = awaitSuccessor(lost);
                assertThat(HostCluster.address(next)).isNotEqualTo(HostCluster.address(lost));
                await("the replacement knows its own address", () -> answers(next));
            });
        }
        assertThat(hosts.osmia("service ps --all peer")).doesNotContain("FAILED", "REJECTED");
    }

    private boolean answers(Task task) throws Exception {
        return inClient("perl -MIO::Socket -e print(readline(IO::Socket::INET->new('peer-1:80')))")
                .equals(task.getId() + " " + HostCluster.address(task));
    }

    @Test
    void rabbitMqFormsOneBroker() throws Exception {
        Wanted.command("rabbitmq-server", "rabbitmq-server");
        hosts.osmia("network create brokers");
        cluster.osmia("service", "create", "--name", "mq", "--image", "osmia/host", "--network", "brokers",
                "--hostname", "mq-{{.Task.Slot}}",
                "--reverse-name", "hostname", "--ready", "tcp://:5672", "--stop-signal", "KILL", "--command", "sh",
                "--args", "-ec", "--args", BROKER);
        awaitReadyBrokers(1);
        hosts.osmia("service update --replicas 3 mq");
        awaitReadyBrokers(3);

        assertThat(hosts.osmia(
                "task exec mq.1 env HOME=/mq /usr/lib/rabbitmq/bin/rabbitmqctl eval rabbit_nodes:all_running()."))
                .contains("rabbit@mq-1", "rabbit@mq-2", "rabbit@mq-3");
    }

    private static void awaitReadyBrokers(int count) {
        await(count + " ready brokers", () -> cluster.running("mq").stream()
                .filter(task -> ProbeResults.isReady(task.getStatus())).count() == count);
    }

    private void startClients(String network) throws Exception {
        cluster.service("client", "sleep", "--mode", "global", "--network", network, "--on-node-lost", "keep",
                "--stop-signal", "KILL");
        useClientOn(1);
    }

    private void useClientOn(int host) {
        cluster.awaitRunning("client", 3);
        client = HostCluster.inside(on("client", host));
    }

    /** @param line begins with the server */
    private String redis(String line) throws Exception {
        return inClient("timeout 3 redis-cli -h " + line);
    }

    private String inClient(String line) throws Exception {
        return Distribution
                .run(Map.of(), Stream.concat(client.stream(), Stream.of(("timeout 60 " + line).split(" "))).toList())
                .out().strip();
    }

    private static void kill(Task task) {
        ProcessHandle.of(task.getStatus().getContainer().getPid()).orElseThrow().destroyForcibly();
    }

    private static Task awaitSuccessor(Task old) {
        String service = old.getServiceAnnotations().getName();
        await("a successor",
                () -> member(service, old.getSlot()).filter(task -> !task.getId().equals(old.getId())).isPresent());
        return member(service, old.getSlot()).orElseThrow();
    }

    private static Optional<Task> member(String service, long slot) {
        return cluster.running(service).stream().filter(task -> task.getSlot() == slot && TaskFacts.isRunning(task))
                .findFirst();
    }

    private static Task on(String service, int host) {
        return cluster.running(service).stream().filter(task -> cluster.hostOf(task) == host).findFirst().orElseThrow();
    }

    private static Map<Long, String> addresses(String service) {
        return cluster.running(service).stream().collect(Collectors.toMap(Task::getSlot, HostCluster::address));
    }

    private static void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what).atMost(Duration.ofMinutes(3)).pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(500))
                .ignoreException(StatusRuntimeException.class).until(condition);
    }
}
