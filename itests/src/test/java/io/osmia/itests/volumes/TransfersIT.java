package io.osmia.itests.volumes;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import com.google.gson.JsonParser;
import io.grpc.StatusRuntimeException;
import io.osmia.itests.LongTest;
import io.osmia.itests.cluster.PluginJars;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Release;
import io.osmia.itests.harness.Wanted;
import io.osmia.itests.network.HostCluster;
import io.osmia.itests.network.Images;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.swarmkit.GetNodeRequest;
import io.osmia.wire.swarmkit.JoinTokens;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Volumes, images and plugins cross a slow link that goes down when more than half has arrived. The third machine has Podman. */
@LongTest
@ExtendWith(NodeLogs.class)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class TransfersIT {

    private static final int SIZE = 30 << 20;
    private static final Duration SHORT = Duration.ofSeconds(8);
    private static final String PART_OF_JAR = "plugin, [12]\\d.\\d of 30.0 MiB";
    private static final String LISTING = "find . -type f -printf '%p %n %T@ ' -exec md5sum {} ';' | sort";

    @TempDir(factory = OnDisk.class)
    private Path dir;

    private VolumeHosts hosts;
    private HostCluster cluster;

    @BeforeEach
    void threeMachines() throws Exception {
        Wanted.command("rsync", "rsync");
        hosts = new VolumeHosts(dir, 3);
        cluster = hosts.cluster();
        for (int host = 1; host <= 3; host++) {
            cluster.hosts().sh(host, "tc qdisc add dev eth0 root tbf rate 24mbit burst 128k latency 50ms");
        }
    }

    @AfterEach
    void end() {
        if (hosts != null) {
            hosts.close();
        }
    }

    @Test
    void aMoveOutlastsOutagesOfItsTargetAndItsSource() throws Throwable {
        hosts.start();
        createData(2);
        transfer(3, 1, "volume move db.1 n3", () -> {
            assertThat(hosts.osmia("status")).containsPattern("db.1: move, copying \\([12]\\d.\\d of 30.0 MiB\\)");
            assertThat(hosts.in(3, "db", "ls -A")).isEmpty();
            cut(3, SHORT, 1);
        });
        assertMoved(2, 3);

        transfer(2, 1, "volume move db.1 n2", () -> cut(3, Duration.ofSeconds(70), 1));
        assertMoved(3, 2);
    }

    @Test
    void filesThatChangeAfterABrokenLastPassArriveExactly() throws Throwable {
        hosts.start();
        Task first = createData(2);
        // The large file only appears when the task ends.
        hosts.in(2, "db", "mv large ../large; touch hold");
        Future<Distribution.Result> move = begin(1, "volume move db.1 n3");
        hosts.awaitOutput("status", "copying with the task stopped");
        long before = received(3);
        hosts.in(2, "db", "mv ../large .; rm hold");
        await("half has arrived", () -> received(3) - before > SIZE / 2);

        cluster.whileStopped(3, () -> {
            assertThat(cluster.hostOf(hosts.task("db", first))).isEqualTo(2);
            hosts.in(2, "db", "rm b; echo apart >b");
            // A power cut can keep the size and the time of a file without its content.
            hosts.in(3, "db",
                    "cd ../osmia-incoming-*/_data; test a -ef b; cp -p c ../c; echo lost >c; touch -r ../c c");
            hosts.engine(3).stop();
        });
        hosts.awaitOutput("status", "waiting: node n3 does not answer");
        hosts.engine(3).run();

        assertThat(move.get().code()).as(move.get().err()).isZero();
        assertMoved(2, 3);
    }

    @Test
    void imagesAndPluginsOutlastOutagesOfWorkers() throws Throwable {
        hosts.start();
        transfer(3, 1, push(1, "first"), () -> cutWhileShown(3, "image, \\d+.\\d MiB"));
        assertSameImage("first", 1, 3);

        // Here the image comes from a node, and that loses its link.
        transfer(3, 1, push(2, "second"), () -> cut(2, SHORT, 1));
        assertSameImage("second", 2, 3);

        String update = "plugin update --all --on-failure continue " + jar(Distribution.HOME);
        cluster.on(3).kill();
        long before = received(2);
        Future<Distribution.Result> rollout = begin(1, update);
        interrupt(2, before, () -> cutWhileShown(2, PART_OF_JAR));
        assertThat(rollout.get().out()).as(rollout.get().err()).containsPattern("n2: .*9\\.0\\.0");
        assertSentOnce(2, before);

        before = received(3);
        cluster.on(3).launch();
        interrupt(3, before, () -> cutWhileShown(3, PART_OF_JAR));
        await("the node has fetched the jar",
                () -> cluster.manager().cli("plugin", "ls", "--node", "n3").lines().stream()
                        .anyMatch(line -> line.contains("9.0.0") && line.contains("active")));
        assertSentOnce(3, before);
        assertThat(hosts.osmia("status")).doesNotContain("Transfers:");
    }

    @Test
    void aTerminalShowsHowFarTheNodesHaveCome() throws Exception {
        hosts.start();
        String command = Distribution.launcher() + " --socket " + cluster.manager().socket() + " " + push(1, "first");

        assertThat(hosts.script("script -qec '" + command + "' /dev/null"))
                .containsPattern("node n3: image, \\d+.\\d MiB copied").contains("n3: copied");
    }

    @Test
    void transfersOutlastOutagesOfManagers() throws Throwable {
        hosts.start(JoinTokens::getManager);
        assertThat(cluster.leader()).isSameAs(cluster.on(1));
        transfer(1, 2, "plugin update --node n1 " + jar(Distribution.HOME), () -> cut(2, SHORT, 1));

        createData(2);
        transfer(3, 2, "volume move db.1 n3", () -> cut(1, SHORT, 2));
        assertMoved(2, 3);

        int leader = cluster.leader().equals(cluster.on(2)) ? 2 : 3;
        // A leader also receives what it passes on, so its counter says nothing about repetitions.
        long before = received(leader);
        Future<Distribution.Result> push = begin(1, push(1, "first"));
        interrupt(leader, before, () -> cut(leader, SHORT, 1));
        assertThat(push.get().code()).as(push.get().err()).isZero();
        assertThat(push.get().out()).contains("n" + (5 - leader) + ": copied")
                .containsPattern("n" + leader + ": (copied|skipped)");
        // The next leader skips a node that is still away. That node gets the image when a task needs it.
        cluster.osmia("service", "create", "--name", "late", "--constraint", "node.hostname==n" + leader, "first",
                "sleep", "9999");
        assertThat(cluster.hostOf(hosts.task("late"))).isEqualTo(leader);
    }

    @Test
    void aNodeOfTheLastReleaseTakesPart() throws Throwable {
        cluster.of(Release.last().launcher());
        hosts.start();
        for (int host : List.of(1, 2)) {
            cluster.upgrade(host);
        }
        createData(2);
        long before = received(3);
        Future<Distribution.Result> move = begin(1, "volume move db.1 n3");
        interrupt(3, before, () -> cut(3, SHORT, 1));
        assertThat(move.get().code()).as(move.get().err()).isZero();
        assertMoved(2, 3);

        assertThat(hosts.osmia(push(1, "first"))).contains("n3: copied");
        assertThat(hosts.osmia("plugin update --node n3 " + jar(Release.last().home()))).contains("9.0.0");
    }

    /** Runs the command at a manager, with a fault on its way. */
    private void transfer(int receiver, int manager, String line, Executable fault) throws Throwable {
        long before = received(receiver);
        Future<Distribution.Result> command = begin(manager, line);
        interrupt(receiver, before, fault);
        assertThat(command.get().code()).as("%s: %s", line, command.get()).isZero();
        assertSentOnce(receiver, before);
    }

    private Future<Distribution.Result> begin(int manager, String line) {
        return CompletableFuture.supplyAsync(() -> cluster.on(manager).cli(line.split(" ")), Thread.ofVirtual()::start);
    }

    private void interrupt(int receiver, long before, Executable fault) throws Throwable {
        await("more than half has arrived", () -> received(receiver) - before > SIZE * 0.6);
        fault.execute();
    }

    private void assertSentOnce(int receiver, long before) throws Exception {
        double share = (double) (received(receiver) - before) / SIZE;
        System.out.printf("n%d has received %.2f times the size%n", receiver, share);
        assertThat(share).isBetween(1.0, 1.45);
    }

    private long received(int host) throws Exception {
        return Long.parseLong(cluster.hosts().sh(host, "awk '/ eth0:/ {print $2}' /proc/net/dev"));
    }

    /** Takes the link down for at least this time, and until the manager has given the node up, so that no call survives. */
    private void cut(int host, Duration least, int manager) throws Exception {
        cluster.hosts().unplug(host);
        Awaitility.await("node " + host + " is down").pollDelay(least).atMost(least.plus(Node.SOON))
                .ignoreException(StatusRuntimeException.class)
                .until(() -> state(host, manager) == NodeStatus.State.DOWN);
        cluster.hosts().plugIn(host);
        await("node " + host + " is back", () -> state(host, manager) == NodeStatus.State.READY);
    }

    private void cutWhileShown(int host, String progress) throws Exception {
        cluster.hosts().unplug(host);
        assertThat(hosts.osmia("status")).containsPattern("node n" + host + ": " + progress + " copied");
        cut(host, SHORT, 1);
    }

    private NodeStatus.State state(int host, int manager) {
        return cluster.on(manager).control()
                .getNode(GetNodeRequest.newBuilder().setNodeId(cluster.on(host).id().orElseThrow()).build()).getNode()
                .getStatus().getState();
    }

    /** The service has no volume policy. The file "hold" delays the end of its task. */
    private Task createData(int host) throws Exception {
        hosts.create("db", "--stop-grace-period 5m --volume db:/data --constraint node.labels.data==yes",
                "trap 'while test -e /data/hold; do sleep 0.1; done; exit' TERM; sleep 9999 & wait");
        hosts.osmia("node update --label-add data=yes n" + host);
        Task task = hosts.task("db");
        hosts.osmia("node update --label-add data=yes n3");
        hosts.in(host, "db",
                "head -c " + SIZE + " /dev/urandom >large; echo same >a; ln a b; echo kept >c; touch -d 2020-01-01 *");
        return task;
    }

    private void assertMoved(int source, int target) throws Exception {
        // The first manager may still be catching up.
        await("the task runs on the target", () -> cluster.hostOf(hosts.task("db")) == target);
        assertThat(hosts.in(target, "db", LISTING)).contains("large").isEqualTo(hosts.in(source, "db", LISTING));
    }

    /** Builds an image on the machine, and returns the command of a user with the first machine's engine. */
    private String push(int host, String image) throws Exception {
        Images images = new Images(hosts.engine(host), dir);
        images.build(image, Files.write(images.with(image).resolve("large"), noise()).getParent(), "sh");
        return "image push --engine " + hosts.engine(1).socket() + " " + image;
    }

    private void assertSameImage(String image, int source, int target) throws Exception {
        String path = "/images/" + image + "/json";
        assertThat(hosts.engine(target).get(path))
                .contains(GoJson.text(JsonParser.parseString(hosts.engine(source).get(path)), "Id"));
    }

    /** An older node refuses the jar of a newer installation, which imports a newer API. */
    private Path jar(Path installation) throws Exception {
        Path shipped = installation.resolve("plugins/osmia-strategy-random.jar");
        return Files.write(dir.resolve("large.jar"),
                PluginJars.with(shipped, Map.of("Bundle-Version", "9.0.0"), Map.of("large", noise())));
    }

    private static byte[] noise() {
        byte[] bytes = new byte[SIZE];
        new Random().nextBytes(bytes);
        return bytes;
    }
}
