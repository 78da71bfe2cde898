package io.osmia.itests.peers;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.osmia.client.connect.Connections;
import io.osmia.client.connect.ManagerAddress;
import io.osmia.itests.harness.CommandInJvm;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.RawCalls;
import io.osmia.wire.NonNullable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real SwarmKit manager, in a Docker daemon. Osmia's command line is tested with it, and its responses are compared
 * with Osmia's.
 */
class SwarmKitPeerIT {

    /** A field that no version has. */
    private static final UnknownFieldSet NEWER = UnknownFieldSet.newBuilder()
            .addField(
                    4000,
                    UnknownFieldSet.Field.newBuilder()
                            .addLengthDelimited(ByteString.copyFromUtf8("newer"))
                            .build())
            .build();

    /**
     * Empty messages that come from the test's own requests, from copies of them, or from the Docker Engine's network
     * settings.
     */
    private static final Set<String> GIVEN = names(
            "ContainerSpec.dns_config",
            "ContainerSpec.stop_grace_period",
            "Endpoint.spec",
            "IPAMOptions.driver",
            "Mount.volume_options",
            "NetworkSpec.driver_config",
            "ResourceRequirements.reservations",
            "Service.previous_spec_version",
            "Service.spec_version",
            "ServiceSpec.endpoint",
            "Task.spec_version");

    @TempDir
    static Path dir;

    private static Dockerd dockerd;
    private static List<Samples.Sample> samples = List.of();

    /** Runs before each test instead of once before all, so that each skipped test is counted and has a reason. */
    @BeforeEach
    void startDockerdOnce() throws Exception {
        if (dockerd == null) {
            dockerd = Dockerd.start(dir);
            samples = Samples
                    .take(new RawCalls(
                            new Connections().connect(new ManagerAddress.Socket(dockerd.controlSocket(), true))));
        }
    }

    @AfterAll
    static void stopDockerd() throws Exception {
        if (dockerd != null) {
            dockerd.close();
        }
    }

    @Test
    void ourCommandLineListsItsNodes() throws Exception {
        List<String> nodes = Awaitility.await("its only node is READY, and leads")
                .atMost(Node.SOON)
                .until(() -> osmia("node", "ls").lines(), SwarmKitPeerIT::showsLeader);
        assertThat(nodes).hasSize(3);
        assertThat(nodes.getLast()).contains("ACTIVE");
        String id = nodes.getLast().split(" ")[0];
        assertThat(osmia("node", "inspect", id, "--format", "json").out()).contains("\"id\": \"" + id + "\"");
        assertThat(osmia("cluster", "inspect", "default").out()).contains("SWMTKN-1-");
    }

    private static boolean showsLeader(List<String> nodes) {
        return nodes.getLast().contains("READY") && nodes.getLast().contains("REACHABLE *");
    }

    @Test
    void ourCommandLineCreatesListsUpdatesAndRemovesAServiceThere() throws Exception {
        String id = osmia("service", "create", "--name", "web", "--image", "busybox", "--replicas", "0").out().strip();
        assertThat(id).matches("[0-9a-z]{25}");
        assertThat(osmia("service", "ls").out()).containsPattern(id + " +web +busybox +0/0\n");

        osmia("service", "update", "web", "--label", "changed=yes");
        assertThat(osmia("service", "inspect", "web", "--format", "json").out())
                .contains("\"changed\": \"yes\"", "\"previous_spec\": {");

        osmia("service", "rm", "web");
        assertThat(osmia("service", "ls").out()).doesNotContain(id);
    }

    @Test
    void anErrorOfItsIsOneLineOfOurs() throws Exception {
        Distribution.Result result =
                Distribution.osmia("--socket", dockerd.controlSocket().toString(), "service", "inspect", "nobody");
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.err().lines()).singleElement().asString().startsWith("osmia: ").contains("nobody");
    }

    @Test
    void aNodeOfOursIsAWorkerThere() throws Exception {
        Path none = dir.resolve("none");
        try (Node worker = new Node(dir.resolve("w"), "--hostname", "ours", "--join-addr", dockerd.address())) {
            Settings.isolated(worker, none, none).environment("OSMIA_JOIN_TOKEN", workerToken()).launch();
            await("it is READY", () -> nodeLine("ours").contains(" READY "));

            String key = Files.writeString(dir.resolve("key"), "of nobody else").toString();
            osmia("secret", "create", "key", key);
            osmia("config", "create", "app", Files.writeString(dir.resolve("app"), "for everybody").toString());
            create("here", "--secret", "key", "--config", "app", "--health-cmd", "test -f /tmp/ok",
                    "--health-interval", "1s");
            await("it runs", () -> shows("here", "RUNNING +RUNNING"));
            assertThat(dockerd.logs("here")).contains("14 /run/secrets/key", "for everybody");

            Optional<X509Certificate> before = worker.certificate();
            osmia("cluster", "update", "--rotate-ca");
            await("it has a new certificate", () -> !worker.certificate().equals(before));
            create("published", "--publish", "80");
            await("it refuses what it cannot do",
                    () -> shows("published", "no suitable node|publish ports in mode host"));

            osmia("node", "drain", "ours");
            await("its task has ended", () -> shows("here", "SHUTDOWN +SHUTDOWN"));
            Distribution.Result left = Distribution.osmia("node", "leave", "--state-dir", worker.stateDir().toString());
            assertThat(left.code()).as(left.err()).isZero();
        } finally {
            for (String service : List.of("here", "published")) {
                run("service", "rm", service);
            }
            run("node", "rm", "--force", "ours");
        }
    }

    private static String workerToken() throws Exception {
        return osmia("cluster", "join-token", "--quiet", "worker").out().strip();
    }

    private static void create(String name, String... flags) throws Exception {
        List<String> words = new ArrayList<>(List.of("service", "create", "--name", name, "--image", "osmia/host"));
        words.addAll(List.of("--constraint", "node.hostname==ours", "--stop-signal", "KILL"));
        words.addAll(List.of(flags));
        words.addAll(List.of("--command", "sh", "--args", "-c", "--args",
                "wc -c /run/secrets/key; cat /app; touch /tmp/ok; exec sleep 100000"));
        osmia(words.toArray(String[]::new));
    }

    private static String nodeLine(String name) throws Exception {
        return osmia("node", "ls").lines().stream()
                .filter(line -> line.contains(" " + name + " "))
                .findFirst()
                .orElse("");
    }

    private static boolean shows(String service, String pattern) throws Exception {
        return Pattern.compile(pattern).matcher(osmia("service", "ps", "--all", "--no-trunc", service).out()).find();
    }

    private static void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what).atMost(Node.SOON).pollInterval(Duration.ofMillis(100)).until(condition);
    }

    @Test
    void whatItAnswersIsKnownAndKeptToTheByte() throws Exception {
        for (Samples.Sample sample : samples) {
            Message read = read(sample);
            assertThat(Presence.withUnknownFields(read)).as("unknown in %s", sample).isEmpty();
            assertThat(read.toByteArray()).as(sample.method()).isEqualTo(sample.bytes());
        }
    }

    @Test
    void whatItLeavesOutWeLeaveOut() throws Exception {
        for (Samples.Sample sample : samples) {
            Message read = read(sample);
            assertThat(NonNullable.fill(read).toByteArray()).as(sample.method()).isEqualTo(sample.bytes());
        }
    }

    /** Rule 1.1.8: SwarmKit's responses contain exactly the empty sub-messages that Osmia's responses contain. */
    @Test
    void whatItSendsEmptyWeSendEmpty() throws Exception {
        Set<String> empty = new TreeSet<>();
        for (Samples.Sample sample : samples) {
            Message read = read(sample);
            empty.addAll(Presence.emptyNullableFields(read));
            Message stripped = Presence.withoutEmptyNonNullable(read);
            assertThat(NonNullable.fill(stripped).toByteArray())
                    .as(sample.method())
                    .isEqualTo(sample.bytes());
        }
        assertThat(empty).as("empty sub-messages that may be absent").isEqualTo(GIVEN);
    }

    @Test
    void whatANewerOneAddsIsKept() throws Exception {
        for (Samples.Sample sample : samples) {
            Message newer = Presence.withUnknownFieldEverywhere(read(sample), NEWER);
            byte[] bytes = newer.toByteArray();
            Message again = read(new Samples.Sample(sample.method(), sample.type(), bytes));
            assertThat(NonNullable.fill(again).toByteArray()).as(sample.method()).isEqualTo(bytes);
        }
    }

    private static Set<String> names(String... inPackage) {
        return Arrays.stream(inPackage)
                .map(name -> "docker.swarmkit.v1." + name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Message read(Samples.Sample sample) throws Exception {
        return sample.type().getParserForType().parseFrom(sample.bytes());
    }

    private static Distribution.Result osmia(String... words) throws Exception {
        Distribution.Result result = run(words);
        assertThat(result.err()).isEmpty();
        assertThat(result.code()).isZero();
        return result;
    }

    private static Distribution.Result run(String... words) throws Exception {
        return CommandInJvm.run("", dockerd.controlSocket(), words);
    }
}
