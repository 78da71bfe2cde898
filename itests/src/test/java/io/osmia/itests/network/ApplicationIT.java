package io.osmia.itests.network;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import com.google.gson.JsonParser;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.harness.Wanted;
import io.osmia.wire.swarmkit.JoinTokens;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A web application with its database, in containers on three machines, as the manual describes it. */
@ExtendWith({NodeLogs.class, SharedCluster.class})
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@LongTest
class ApplicationIT {

    private static final int REPLICAS = 3;

    /**
     * A CGI script that writes its query string to the database, and answers with the value that the database then
     * holds.
     */
    private static final String NOTE = """
            #!/bin/sh
            test -z "$QUERY_STRING" || redis-cli -h db set note "$QUERY_STRING" > /dev/null
            printf 'Content-Type: text/plain\\n\\n'
            redis-cli -h db get note 2>&1
            """;

    @TempDir(factory = OnDisk.class)
    private static Path dir;

    private static final List<AutoCloseable> OPEN = new ArrayList<>();
    private static HostCluster cluster;
    private static PrivateDocker engine;

    @BeforeAll
    static void threeManagers() throws Exception {
        Wanted.command("redis-server", "redis-server");
        Wanted.command("curl", "curl");
        cluster = new HostCluster(dir, 3);
        OPEN.add(cluster);
        engine = PrivateDocker.start();
        OPEN.add(engine);
        build(new Images(engine, dir));
        cluster.with("io.osmia.executor.docker.cfg", "host = " + engine.host() + "\npull = never\n")
                .start(JoinTokens::getManager);
        cluster.osmia("cluster", "update", "--heartbeat-period", "2s");
    }

    private static void build(Images images) throws Exception {
        images.build("localhost/redis", images.with("redis", "redis-server"), "redis-server", "--protected-mode", "no");
        Path shop = images.with("shop", "redis-cli");
        Path script = Files.createDirectories(shop.resolve("www/cgi-bin")).resolve("note");
        Files.writeString(script, NOTE);
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
        images.build("localhost/shop", shop, "httpd", "-f", "-h", "/www");
    }

    @AfterAll
    static void end() {
        Closing.drain(OPEN);
    }

    @Test
    void theApplicationAnswersAgainWhenItsDatabaseHasLostItsMachineAndTheClusterItsLeader() throws Exception {
        cluster.osmia("network", "create", "backend");
        cluster.osmia("service", "create", "--name", "db", "--network", "backend", "--image", "localhost/redis");
        cluster.osmia("service", "create", "--name", "web", "--network", "backend", "--publish", "8080:80",
                "--replicas", String.valueOf(REPLICAS), "--image", "localhost/shop");
        List<Integer> machines = new ArrayList<>(List.of(1, 2, 3));
        awaitKept("first", machines);

        Integer lost = cluster.hostOf(cluster.running("db").getFirst());
        machines.remove(lost);
        cluster.on(lost).kill();
        cluster.hosts().unplug(lost);
        Node leader = cluster.leader();
        leader.kill();
        leader.launch();

        // The former value may be lost: a database without a volume starts empty on its new machine.
        awaitKept("second", machines);
        await("the database runs elsewhere",
                () -> machines.contains(cluster.hostOf(cluster.running("db").getFirst())));
    }

    @Test
    void aContainerThatSomebodyStartsLooksAtTheDatabaseWhileItIsConnected() throws Exception {
        cluster.osmia("network", "create", "--attachable", "open");
        cluster.osmia("service", "create", "--name", "store", "--network", "open", "--image", "localhost/redis");
        cluster.awaitRunning("store", 1);
        engine.post("/containers/create?name=client", "{\"Image\": \"localhost/shop\"}");
        engine.post("/containers/client/start", "");
        String interfaces = inClient("ip", "-o", "link");
        List<String> addresses = inClient("ip", "-o", "-4", "addr").lines().toList();

        String address = cluster.osmia("network", "connect", "open", "client");
        assertThat(inClient("ip", "-o", "-4", "addr").lines()).containsAll(addresses);
        assertThat(inClient("ip", "-o", "addr")).contains(" " + address + "/24 ");
        await("the database answers", () -> inClient("redis-cli", "-h", "store", "ping").equals("PONG"));
        Node node = cluster.manager();
        node.kill();
        node.launch();
        await("it still does", () -> inClient("redis-cli", "-h", "store", "ping").equals("PONG"));
        await("the node is back", () -> node.cli("network", "inspect", "open").out().contains("client"));

        cluster.osmia("network", "disconnect", "open", "client");
        assertThat(inClient("ip", "-o", "link")).isEqualTo(interfaces);
        assertThat(cluster.osmia("network", "connect", "open", "client", "--ip", address)).isEqualTo(address);

        engine.delete("/containers/client?force=true");
        await("the connection ends with the container",
                () -> !cluster.osmia("network", "inspect", "open").contains("client"));
    }

    /** Runs a program in the client container, which is not a task. */
    private static String inClient(String... words) throws Exception {
        long pid = JsonParser.parseString(engine.get("/containers/client/json")).getAsJsonObject()
                .getAsJsonObject("State").get("Pid").getAsLong();
        List<String> command = new ArrayList<>(List.of("nsenter", "--mount", "--net", "--target", Long.toString(pid)));
        command.addAll(List.of(words));
        return Distribution.run(Map.of(), command).out().strip();
    }

    /** Waits until a value that is written through one machine is read through all of them, from every task. */
    private static void awaitKept(String value, List<Integer> machines) {
        await("'" + value + "' is kept", () -> {
            note(machines.getFirst(), "?" + value);
            Set<String> answers = new TreeSet<>();
            for (int host : machines) {
                for (int task = 0; task < REPLICAS; task++) {
                    answers.add(note(host, ""));
                }
            }
            return answers.equals(Set.of(value + "\n"));
        });
    }

    private static String note(int host, String question) throws Exception {
        return cluster.hosts().get("http://" + cluster.hosts().address(host) + ":8080/cgi-bin/note" + question);
    }
}
