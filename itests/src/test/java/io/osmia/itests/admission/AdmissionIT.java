package io.osmia.itests.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.google.gson.JsonObject;
import io.osmia.client.engine.EngineCall;
import io.osmia.itests.LongTest;
import io.osmia.itests.cluster.LabelPolicy;
import io.osmia.itests.docker.DockerHost;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution.Result;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.wire.osmia.EngineInput;
import io.osmia.wire.osmia.EnginesGrpc;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.ReplicatedService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A vendor's policy and the shipped one, through the fronts of a follower. */
@ExtendWith({NodeLogs.class, SharedCluster.class})
class AdmissionIT {

    private static final AtomicInteger VERSIONS = new AtomicInteger();

    @TempDir(factory = OnDisk.class)
    static Path dir;

    private static Cluster cluster;
    private static Node leader;
    private static Node follower;

    @BeforeAll
    static void start() throws IOException {
        cluster = Cluster.inJvm(dir);
        leader = cluster.found("first");
        follower = cluster.joinManager("second");
        osmia(0, "plugin install --all " + LabelPolicy.jar(dir, "acme", "1.0.0"));
        osmia(0, "cluster certificate alice " + dir.resolve("alice") + " --role operator");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static String osmia(int code, String line) {
        Result result = follower.cli(("--linearizable " + line).split(" "));
        assertThat(result.code()).as("%s: %s%s", line, result.out(), result.err()).isEqualTo(code);
        return result.out() + result.err();
    }

    private static String as(String holder) throws IOException {
        return "--host " + follower.remoteAddress() + " --certificates " + dir.resolve(holder) + " ";
    }

    private static String create(String name, String verdict) {
        return "service create --replicas 0 --name " + name + " --label verdict=" + verdict + " osmia/host true";
    }

    private static String deploy(String stack, String file) throws IOException {
        return "stack deploy --detach --resolve-image never -c " + Files.writeString(dir.resolve("stack.yml"), file)
                + " "
                + stack;
    }

    @Test
    void everyFrontShowsRefusalsAndWarnings() throws IOException {
        assertThat(osmia(1, create("a", "refuse"))).contains("policy acme, rule label: service of administrator");
        assertThat(osmia(1, as("alice") + create("a --plan", "refuse"))).contains("service of operator");
        assertThat(osmia(6, create("a --plan", "warn"))).contains("warning for service a: policy acme");
        assertThat(osmia(0, create("a", "warn"))).contains("warning: policy acme");
        assertThat(osmia(1, "network create --label verdict=refuse n")).contains("network of administrator");

        String file =
                "services:\n  web:\n    image: osmia/host\n    deploy:\n      replicas: 0\n      labels:\n        - verdict=";
        assertThat(osmia(1, deploy("s", file + "refuse")))
                .contains("stack.yml, line 7: cannot create service s_web: policy acme");
        assertThat(osmia(0, deploy("s", file + "warn"))).contains("line 7").containsOnlyOnce("policy acme");

        DockerHost docker = DockerHost.of(follower);
        assertThat(docker.call("POST", "/containers/create", """
                {"Image": "web", "Labels": {"verdict": "refuse"}}""").body()).contains("container of administrator");
        assertThat(docker.call("POST", "/services/create", """
                {"Name": "b", "Labels": {"verdict": "warn"}, "Mode": {"Replicated": {"Replicas": 0}},
                 "TaskTemplate": {"ContainerSpec": {"Image": "osmia/host"}}}""").body())
                .contains("\"Warnings\":[\"policy acme");
    }

    @Test
    void aRequestToAnEngineIsReviewed() {
        var call = EnginesGrpc.newBlockingV2Stub(follower.channel()).withDeadlineAfter(Node.SOON).send();
        assertThatThrownBy(() -> {
            call.write(EngineInput.newBuilder().setStart(EngineCall.request("none", "POST", "/volumes/create")
                    .setJson("{\"labels\": {\"verdict\": \"refuse\"}}")).build());
            call.read();
        }).hasMessageContaining("volume of administrator");
    }

    @Test
    void inShadowAPolicyOnlyRecordsAndTheCheckFindsWhatItLetPass() throws IOException {
        osmia(0, "policy shadow acme");
        try {
            assertThat(osmia(0, as("alice") + create("old", "refuse"))).doesNotContain("policy");
            osmia(0, "service update old --replicas 3 --constraint-add node.labels.a==nowhere");
            assertThat(osmia(0, "policy log")).containsPattern("alice +service old +acme +label +refusal \\(shadow\\)");
        } finally {
            osmia(0, "policy enforce acme");
        }
        assertThat(osmia(1, "policy check acme")).containsPattern("service old +acme +label +refusal")
                .contains("1 of ");
        osmia(1, "service scale old=4");
        osmia(0, "service scale old=2");
        DockerHost docker = DockerHost.of(leader);
        JsonObject shown = docker.call("GET", "/services/old", "").json().getAsJsonObject();
        assertThat(docker.call("POST", "/services/old/update?version=" + shown.getAsJsonObject("Version").get("Index"),
                shown.get("Spec").toString().replace("\"Replicas\":2", "\"Replicas\":1")).body())
                .doesNotContain("policy");
        osmia(0, "service rm old");
        osmia(0, "policy check acme");
    }

    @Test
    void aPolicyThatThrowsRefusesOnlyThoseRequestsAndNotTheAdministrator() throws IOException {
        assertThat(osmia(1, "plugin install " + LabelPolicy.jar(dir, "throw", "1.0.0"))).contains("on purpose");
        for (int i = 0; i < 3; i++) {
            assertThat(osmia(1, as("alice") + create("c" + i, "throw"))).contains("policy acme is broken");
        }
        assertThat(osmia(0, create("c", "throw"))).contains("warning: policy acme is broken");
        assertThat(osmia(0, "policy ls")).contains("LabelPolicy.review").doesNotContain("on purpose");
        assertThat(leader.cli("plugin", "ls").out()).contains("LabelPolicy.review").doesNotContain("on purpose");
        osmia(0, as("alice") + "service rm c");
        osmia(0, as("alice") + create("c", "none"));
    }

    @Test
    @LongTest
    void policiesHaveNoGapWhileTheyAreReplacedOrGetSettings() throws Exception {
        CreateServiceRequest.Builder request = CreateServiceRequest.newBuilder();
        request.getSpecBuilder().setReplicated(ReplicatedService.getDefaultInstance()).getAnnotationsBuilder()
                .setName("never").putLabels("verdict", "refuse");
        request.getSpecBuilder().getTaskBuilder().getContainerBuilder().setImage("web");
        osmia(0, "plugin set baseline limits=true");
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            Future<?> changes = thread.submit(() -> {
                for (int i = 0; i < 4; i++) {
                    osmia(0, "plugin update --all "
                            + LabelPolicy.jar(dir, "acme", "1.0." + VERSIONS.incrementAndGet()));
                    osmia(0, "plugin set baseline folders=/srv/" + i);
                }
                return osmia(0, "plugin rollback --all acme");
            });
            while (!changes.isDone()) {
                assertThatThrownBy(() -> leader.control().createService(request.build()))
                        .hasMessageContainingAll("rule label", "rule limits");
            }
            changes.get();
        } finally {
            osmia(0, "plugin set baseline limits= folders=");
        }
    }

    @Test
    void aDeployerLearnsTheRuleTheLineAndWhoCanAllowIt() throws IOException {
        osmia(0, "team create shop --tasks 3");
        osmia(0, "cluster certificate ci " + dir.resolve("ci") + " --role deployer --team shop");
        String deploy = as("ci") + deploy("shop", """
                services:
                  web:
                    image: web
                    volumes:
                      - /cache
                      - /srv/shop/data:/data
                    cap_add: [NET_ADMIN]
                    deploy: {replicas: 2, placement: {constraints: [node.labels.a==nowhere]}}
                """);
        assertThat(osmia(1, deploy))
                .containsPattern("line 6: .*rule bind-mounts: .*an operator .*team update shop --folders")
                .containsPattern("line 7: .*rule capabilities: .*NET_ADMIN@shop");

        osmia(0, "team update shop --folders /srv/shop");
        osmia(0, "plugin set baseline capabilities=SYS_TIME,NET_ADMIN@shop");
        assertThat(osmia(7, deploy + " --plan")).contains("tasks: 0 -> 2 of 3");
        osmia(0, deploy);
        assertThat(osmia(1, as("ci") + "service scale shop_web=4")).contains("team shop has a quota of 3 tasks");
        assertThat(osmia(0, "team ls")).containsPattern("2 ?(/|of) ?3");
    }
}
