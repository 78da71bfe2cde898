package io.osmia.itests.peers;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.docker.DockerHost;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.network.HostCluster;
import io.osmia.wire.swarmkit.JoinTokens;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Moves one of two stacks from a running swarm to a cluster on the same two machines and engines, and back, as the manual
 * says. The swarm's own balancing needs IPVS, which a kernel may lack, so its services are reached without it.
 */
@LongTest
@ExtendWith(NodeLogs.class)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("engine")
class LiveSwarmIT {

    /** The front on one machine relays to the store on the other, which counts its starts in a volume. */
    private static final String STACK = """
            version: "3.8"
            services:
              front:
                image: localhost/busybox:1
                command: [busybox, nc, -ll, -p, "80", -e, busybox, nc, store, "80"]
                stop_signal: KILL
                networks: [default, common]
                ports: [{target: 80, published: 808%1$d, mode: host}]
                deploy: {mode: global, endpoint_mode: dnsrr, placement: {constraints: [node.hostname==n1]}}
              store:
                image: localhost/busybox:1
                command: [sh, -c, "cat /run/secrets/word >> /data/index.html; exec httpd -f -h /data"]
                stop_signal: KILL
                secrets: [word]
                volumes: ["data:/data"]
                deploy: {endpoint_mode: dnsrr, placement: {constraints: [node.hostname==n2]}}
              mesh:
                image: localhost/busybox:1
                command: [httpd, -f, -h, /run/secrets]
                stop_signal: KILL
                secrets: [word]
                ports: ["909%1$d:80"]
                deploy: {placement: {constraints: [node.hostname==n2]}}
            networks:
              default: {ipam: {config: [{subnet: 10.1.%1$d.0/24}]}}
              common: {external: true}
            volumes:
              data: {}
            secrets:
              word: {file: ./word}
            """;

    private static final String SHOP = "http://10.0.5.1:8081";
    private static final String BLOG = "http://10.0.5.1:8082";

    @TempDir(factory = OnDisk.class)
    Path dir;

    private final List<AutoCloseable> open = new ArrayList<>();
    private HostCluster cluster;

    @BeforeEach
    void aSwarmWithTwoStacksAndACluster() throws Exception {
        cluster = new HostCluster(dir, 2).listeningEverywhere();
        open.add(cluster);
        for (int host = 1; host <= 2; host++) {
            Dockerd engine = Dockerd.on(cluster.hosts().node(host), "n" + host, dir.resolve("d" + host));
            open.addFirst(engine);
            engine.importBusybox("localhost/busybox:1");
            cluster.with(host, "io.osmia.executor.docker.cfg", "host = " + socket(host) + "\npull = never\n");
        }
        docker(1, "swarm init --advertise-addr 10.0.5.1 --default-addr-pool 10.2.0.0/16");
        docker(2, "swarm join --token " + docker(1, "swarm join-token -q worker") + " 10.0.5.1");
        docker(1, "network create -d overlay common");
        deploy("shop", 1);
        deploy("blog", 2);
        answers(SHOP, "shop");
        answers(BLOG, "blog");
        if (Files.notExists(Path.of("/proc/net/ip_vs"))) {
            // Without IPVS the engine does not listen on the ports of its mesh, so a container stands in for that.
            docker(1, "run -d --name shop_port -p 9091:80 localhost/busybox:1 httpd -f");
        }
        cluster.with("io.osmia.registries.cfg", "resolve = false\n")
                .withoutPodman(1, 2)
                .start(JoinTokens::getWorker);
    }

    @AfterEach
    void end() {
        Closing.all(open);
    }

    @Test
    void oneStackMovesAndReturnsWhileTheOtherKeepsRunning() throws Exception {
        String blogTasks = docker(1, "stack ps -q blog");
        assertThat(doctor()).containsPattern("ports +ok");
        String copy = dir.resolve("copy").toString();
        run(List.of(), "cp -a --sparse=always " + dir.resolve("d1/data/swarm") + " " + copy);

        assertThat(cluster.osmia("cluster", "import", "--stack", "shop", "--stopped", copy).replaceAll(" +", " "))
                .contains("port 8081/tcp warning", "port 9091/tcp warning", "volume shop_data warning",
                        "network common warning cannot reach the swarm's blog_front", "network blog_default create")
                .doesNotContain("service blog", "blog_word", "8082", "VXLAN");
        await("the doctor names the swarm's port", () -> doctor().contains("9091/tcp is held by the swarm"));
        assertThat(cluster.hosts().get(SHOP)).isEqualTo("shop");

        docker(1, "rm -f shop_port");
        docker(1, "service scale -d shop_store=0 shop_mesh=0");
        docker(1, "service update -d --constraint-add node.id==stopped shop_front");
        awaitNoContainerOfTheShop();
        cluster.osmia("cluster", "import", "--stack", "shop", copy);
        answers(SHOP, "shop".repeat(2));
        answers("http://10.0.5.1:9091/word", "shop");
        assertThat(cluster.hosts().get(BLOG)).isEqualTo("blog");
        assertThat(doctor()).containsPattern("ports +ok").containsPattern("nodes +ok");

        cluster.osmia("stack", "rm", "shop");
        awaitNoContainerOfTheShop();
        for (String service : List.of("store", "mesh", "front")) {
            docker(1, "service rollback -d shop_" + service);
        }
        answers(SHOP, "shop".repeat(3));
        assertThat(run(cluster.hosts().node(1), "nft list table ip osm_node")).doesNotContain("9091");
        assertThat(cluster.hosts().get(BLOG)).isEqualTo("blog");
        assertThat(docker(1, "stack ps -q blog")).isEqualTo(blogTasks);
    }

    @Test
    void aServiceStartsOnTheMachineWithItsDataOrIsNotImported() throws Exception {
        Path folder = Files.createDirectory(dir.resolve("rows"));
        docker(1,
                "service create --no-resolve-image --name notes_db --label com.docker.stack.namespace=notes --stop-signal KILL"
                        + " --constraint node.role==worker --mount type=bind,src=" + folder
                        + ",dst=/data localhost/busybox:1 sleep 9999");
        docker(1, "service update -d --constraint-rm node.role==worker notes_db");
        docker(1, "network create -d overlay later"); // commits the entries before it
        String copy = dir.resolve("copy").toString();
        run(List.of(), "cp -a --sparse=always " + dir.resolve("d1/data/swarm") + " " + copy);

        cluster.osmia("cluster", "import", "--stack", "notes", "--stopped", copy);
        assertThat(cluster.osmia("service", "inspect", "notes_db")).contains("osmia.volumes.first-node",
                cluster.on(2).id().orElseThrow());

        cluster.on(2).kill();
        cluster.osmia("node", "rm", "--force", "n2");
        assertThat(cluster.manager().cli("cluster", "import", "--stack", "notes", copy).out())
                .containsPattern("notes_db +refused +its data is on n2, which has not joined");
    }

    private void deploy(String stack, int number) throws Exception {
        Files.writeString(dir.resolve("word"), stack);
        Path file = Files.writeString(dir.resolve("stack.yml"), STACK.formatted(number));
        docker(1, "stack deploy --resolve-image never -c " + file + " " + stack);
    }

    private void answers(String url, String text) {
        await(url + " answers " + text, () -> cluster.hosts().get(url).equals(text));
    }

    private void awaitNoContainerOfTheShop() {
        await("the shop has stopped",
                () -> (docker(1, "ps -q -f name=shop_") + docker(2, "ps -q -f name=shop_")).isEmpty());
    }

    private String doctor() throws Exception {
        List<String> command = new ArrayList<>(cluster.hosts().node(1));
        command.addAll(
                List.of(Distribution.launcher(), "node", "doctor", "--state-dir", cluster.on(1).stateDir().toString()));
        return Distribution.run(Map.of(), command).out();
    }

    private String socket(int host) {
        return "unix://" + dir.resolve("d" + host + "/docker.sock");
    }

    private String docker(int host, String words) throws Exception {
        return run(List.of(DockerHost.COMMAND, "-H", socket(host)), words);
    }

    private static String run(List<String> prefix, String words) throws Exception {
        Distribution.Result result =
                Distribution.run(Map.of(), Stream.concat(prefix.stream(), Stream.of(words.split(" "))).toList());
        assertThat(result.code()).as("%s: %s", words, result.err()).isZero();
        return result.out().strip();
    }
}
