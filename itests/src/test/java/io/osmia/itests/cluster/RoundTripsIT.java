package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.CommandInJvm;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Proxy;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The round trips of remote commands after the handshakes. The manager is a follower, which forwards trials and writes. */
@LongTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RoundTripsIT {

    /** Keeps the first answer of a round away until all threads have sent their requests. */
    private static final Duration DELAY = Duration.ofMillis(150);
    private static final String STACK = """
            x-service: &service
              image: localhost/app:1
              environment: {VERSION: "%d"}
              secrets: [password, token]
              configs: [settings]
              deploy: {replicas: 0}
            services: {web: *service, api: *service, worker: *service, cache: *service, db: *service}
            secrets: {password: {file: data}, token: {file: data}}
            configs: {settings: {file: data}}
            """;

    private final List<AutoCloseable> open = new ArrayList<>();
    private Path dir;
    private Node node;
    private Map<String, String> remote;

    @BeforeAll
    void start(@TempDir(factory = OnDisk.class) Path folder) throws IOException {
        dir = folder;
        Cluster cluster = Cluster.inJvm(dir);
        open.add(cluster);
        cluster.found("leader");
        node = cluster.joinManager("follower");
        Proxy proxy = new Proxy(new InetSocketAddress("127.0.0.1", URI.create("//" + node.remoteAddress()).getPort()));
        open.add(proxy);
        proxy.delay(DELAY);
        local("cluster certificate anna " + dir.resolve("anna") + " --role operator");
        local("service create --name web --replicas 0 osmia/host sleep 100000");
        Files.writeString(dir.resolve("data"), "sesame");
        remote = Map.of("OSMIA_HOST", proxy.address(), "OSMIA_CERTIFICATES", dir.resolve("anna").toString(),
                "DOCKER_HOST", "unix://" + dir.resolve("none"));
    }

    @AfterAll
    void stop() {
        Closing.drain(open);
    }

    @ParameterizedTest
    @CsvSource({"service ls, 1, 0/0", "node ls, 1, follower", "status, 1, 2 of 2 reachable", "service ps web, 2, Node",
        "service inspect web, 2, 0/0", "service scale web=0, 2, scaled", "service update web --env-add A=1, 2, ''"})
    void aCommandWaitsOnlyForTheAnswersThatItsNextCallsNeed(String line, int most, String output) {
        if (!line.contains("update")) {
            local(line); // loads the classes
        }
        assertThat(within(most, line)).contains(output);
    }

    /** An update has one round trip for the check that no service would start on other data. */
    @ParameterizedTest
    @CsvSource({"shop, 6, 6, 3", "--compose blog, 6, 5, 2"})
    void theObjectsOfAStackShareTheirRoundTrips(String stack, int created, int updated, int unchanged)
            throws IOException {
        Path file = Files.writeString(dir.resolve("stack.yml"), STACK.formatted(1));
        String deploy = "stack deploy --detach -c " + file + " " + stack;
        local(deploy + "-local");

        assertThat(within(created, deploy)).contains("_token created", "_web created");
        Files.writeString(file, STACK.formatted(2));
        assertThat(within(updated, deploy)).contains("_web updated").doesNotContain("created");
        assertThat(within(unchanged, deploy)).contains("is up to date");
    }

    @Test
    void moreSecretsThanOneBatchKeepTheirVersions() throws IOException {
        StringBuilder stack = new StringBuilder(
                "services: {web: {image: osmia/host, command: sleep 1, deploy: {replicas: 0}, secrets: [");
        StringBuilder secrets = new StringBuilder("]}}\nsecrets:\n");
        for (int i = 0; i < 70; i++) {
            stack.append("s" + i + ",");
            secrets.append(
                    "  s" + i + ": {file: " + Files.writeString(dir.resolve("s" + i), "x".repeat(1 + 200 * i)) + "}\n");
        }
        String deploy =
                "stack deploy --detach many -c " + Files.writeString(dir.resolve("many.yml"), stack.append(secrets));
        local(deploy);
        String former = Files.readString(dir.resolve("s68"));

        Files.writeString(dir.resolve("s68"), "other");
        assertThat(local(deploy).lines()).containsExactly("secret many_s68.v2 created", "service many_web updated");
        Files.writeString(dir.resolve("s68"), former);
        assertThat(local(deploy).lines()).containsExactly("service many_web updated");
    }

    private String within(int most, String line) {
        RoundTrips trips = new RoundTrips();
        Distribution.Result result = CommandInJvm.observed(trips, remote, line.split(" "));
        assertThat(result.code()).as(result.err()).isZero();
        assertThat(trips.count()).as("%s: %s", line, trips).isBetween(1, most);
        return result.out();
    }

    private String local(String line) {
        Distribution.Result result = CommandInJvm.run(
                Map.of("SWARM_SOCKET", node.socket().toString(), "DOCKER_HOST", "unix://" + dir.resolve("none")),
                line.split(" "));
        assertThat(result.code()).as(result.err()).isZero();
        return result.out();
    }
}
