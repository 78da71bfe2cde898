package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import com.google.protobuf.util.Durations;
import io.osmia.client.OsmiaClient;
import io.osmia.client.StackCatalog;
import io.osmia.client.connect.ManagerAddress;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.model.Ownership;
import io.osmia.wire.osmia.DeployStackRequest;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.ObjectChange;
import io.osmia.wire.osmia.RollBackStackRequest;
import io.osmia.wire.osmia.ServiceWrite;
import io.osmia.wire.osmia.StackResponse;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import io.osmia.wire.swarmkit.ListResourcesRequest;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** {@code osmia.v1.Stacks} and the commands that show deployments. All calls go to a follower. */
@ExtendWith({NodeLogs.class, SharedCluster.class})
class StackApiIT {

    /** It has no task, and no registry is asked for an image of localhost. */
    private static final String IDLE = """
            services:
              web:
                image: localhost/web:1
                environment: {VERSION: $VERSION}
                deploy: {replicas: 0, labels: {osmia.update.observe: "${OBSERVE:-0s}"}, update_config: &quick {monitor: 100ms}, rollback_config: *quick}
            """;

    @TempDir(factory = OnDisk.class)
    static Path dir;

    private static Cluster cluster;

    private final OsmiaClient admin = OsmiaClient.over(cluster.node("m2").channel()).linearizable();

    @BeforeAll
    static void start() throws IOException {
        cluster = Cluster.inJvm(dir);
        cluster.found("m1");
        cluster.joinManager("m2");
        cluster.awaitAllReady();
        osmia("team create shop --stacks shop* --tasks 2");
        osmia("cluster certificate ci " + dir + "/ci --role deployer --team shop");
        osmia("cluster certificate vera " + dir + "/vera --role viewer");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void aDeployerPlansDeploysAndTakesBackAFolder() throws IOException {
        Path folder = Files.createDirectories(dir.resolve("shop/conf")).getParent();
        Files.writeString(folder.resolve("compose.yaml"), IDLE + "    volumes: ['./conf:/conf:ro']");
        Files.writeString(folder.resolve(".env"), "VERSION=1");
        Files.writeString(folder.resolve("conf/app.ini"), "a=b");
        DeployStackRequest.Builder request = StackCatalog.request("shop", folder);
        try (OsmiaClient ci = client("ci")) {
            StackResponse plan = ci.stacks().plan(request.build());
            assertThat(plan.getPlan().getChangesList()).map(ObjectChange::getName).contains("shop_web");
            assertThat(admin.services().named("shop_web")).isEmpty();

            StackResponse first = ci.stacks().deploy(request.build());
            assertThat(first.getChangesList()).isEqualTo(plan.getChangesList());
            assertThat(first.getMountsList()).anyMatch(line -> line.contains("conf"));
            assertThat(ci.deployments().await(first.getDeployment()).getState()).isEqualTo(Deployment.State.SUCCEEDED);
            assertThat(ci.stacks().deploy(request.build()).hasDeployment()).isFalse();

            ci.stacks().deploy(request.putVariables("VERSION", "2").setId("second").build());
            assertThat(environment("shop_web")).containsExactly("VERSION=2");
            RollBackStackRequest back = RollBackStackRequest.newBuilder().setStack("shop").setId("back").build();
            ci.stacks().rollBack(back);
            assertThat(ci.stacks().rollBack(back).getDeployment().getId()).isEqualTo("back");
            assertThat(ci.stacks().deploy(request.build()).getDeployment().getId()).isEqualTo("second");
            assertThat(ci.stacks().deploy(request.build()).getWarningsList())
                    .noneMatch(line -> line.contains("other content"));
            assertThat(ci.stacks().deploy(request.putVariables("VERSION", "3").build()).getWarningsList())
                    .anyMatch(line -> line.contains("other content"));
        }
        assertThat(environment("shop_web")).as("after the repeated calls").containsExactly("VERSION=1");
        assertThat(osmia("stack history shop")).containsPattern("3 \\(current\\).* ci .*rollback to revision 1");
        assertThat(osmia("stack history shop --revision 1")).containsPattern("succeeded +api")
                .contains("Mounts of revision 1:").doesNotContain("current");
        assertThat(osmia("audit")).containsPattern("ci .*DeployStack +shop")
                .containsPattern("ci .*CreateService +shop_web");
    }

    @Test
    void theFilesSeeNothingOfTheManager() throws IOException {
        Path own = Files.writeString(dir.resolve("own.env"), "A=b");
        for (String key : List.of("    env_file: %s", "include: [%s]", "    secrets: [s]\nsecrets: {s: {file: %s}}")) {
            assertRefused(request("blind", IDLE + key.formatted(own)).setCompose(true), "INVALID_ARGUMENT",
                    "is outside");
        }
        assertRefused(request("blind", IDLE.replace("$VERSION", "'${PATH:?unset}'")), "INVALID_ARGUMENT", "PATH");
    }

    @Test
    void aRequestKeepsTheDataOfAServiceUnlessItAllowsOthers() {
        String file = IDLE + "    volumes: ['%1$s:/data']\nvolumes: {%1$s: {}}";
        admin.stacks().deploy(request("kept", file.formatted("one")).build());

        assertRefused(request("kept", file.formatted("two")), "INVALID_ARGUMENT",
                "would start on kept_two");
        assertThat(admin.stacks().deploy(request("kept", file.formatted("two")).setAllowOtherData(true).build())
                .hasDeployment()).isTrue();

        assertRefused(request("kept", file.formatted("three").replace("/data", "/data/18")).setUnattended(true),
                "INVALID_ARGUMENT", "would start on kept_three");
        assertThat(admin.stacks().deploy(request("kept", IDLE).setUnattended(true).build()).getWarningsList())
                .anyMatch(line -> line.contains("no longer mounts /data; the files stay in the volume kept_two"));

        admin.stacks().deploy(
                request("saved", file.formatted("one").replace("labels: {", "labels: {osmia.backup: '@daily', "))
                        .build());
        assertRefused(request("saved", IDLE).setUnattended(true), "INVALID_ARGUMENT", "although they have backups");
    }

    @Test
    void anUnattendedRequestIsToldThatItWaitsForTheMinimum() {
        String file = """
                services:
                  db:
                    image: osmia/host
                    command: [sleep, '%d']
                    deploy: {replicas: 3, placement: {max_replicas_per_node: 1}, labels: {osmia.min-running: '2'}}
                """;
        admin.stacks().deploy(request("short", file.formatted(1000)).build());
        Awaitility.await().atMost(Node.SOON).untilAsserted(() -> assertThat(
                admin.stacks().plan(request("short", file.formatted(2000)).setUnattended(true).build())
                        .getWarningsList())
                .anyMatch(line -> line.matches(".*ready tasks wait .*--allow-unavailable short_db.*")));
        osmia("service rm short_db");
    }

    @Test
    void aFolderOfCertificatesIsEnoughButOpensNoShell() throws Exception {
        assertThat(Distribution.osmia("--certificates", dir + "/vera", "node", "ls").out()).contains("m1", "m2");
        assertThat(Distribution.osmia("--certificates", dir + "/vera", "shell", "node ls").err()).contains("ssh://");
    }

    @Test
    void badRequestsChangeNothing() {
        for (String path : List.of("", "/a", "a/", "a//b", "./a", "a/../b", "a".repeat(1025))) {
            assertRefused(request("bad", IDLE).putFiles(path, ByteString.EMPTY), "INVALID_ARGUMENT", "relative path");
        }
        assertRefused(request("", IDLE), "INVALID_ARGUMENT", "not a name");
        assertRefused(request("bad", IDLE).setId("A"), "INVALID_ARGUMENT", "lower-case");
        assertRefused(request("bad", IDLE).setTimeout(Durations.fromSeconds(-1)), "INVALID_ARGUMENT", "timeout");
        assertRefused(request("bad", IDLE).addStackFiles("other.yml"), "INVALID_ARGUMENT", "other.yml");
        assertRefused(request("bad", IDLE).clearStackFiles(), "INVALID_ARGUMENT", "no compose.yaml");
        assertRefused(request("bad", IDLE + "    imgae: a"), "INVALID_ARGUMENT", "stack.yml, line 6");
        DeployStackRequest.Builder many = request("bad", IDLE);
        IntStream.range(0, 1000).forEach(i -> many.putFiles("f" + i, ByteString.EMPTY));
        assertRefused(many, "RESOURCE_EXHAUSTED", "1001 files");
        assertThat(osmia("network ls")).doesNotContain("bad_");
    }

    @Test
    void quotaAndPoliciesHoldForFilesAndForSpecs() {
        try (OsmiaClient ci = client("ci")) {
            assertThatThrownBy(() -> ci.stacks().deploy(request("shop2", IDLE.replace(": 0,", ": 3,")).build()))
                    .hasMessageContaining("quota");
            assertThatThrownBy(() -> ci.stacks().deploy(request("shop2", IDLE + "    cap_add: [SYS_ADMIN]").build()))
                    .hasMessageContaining("baseline");

            ServiceSpec.Builder large = spec("shop2");
            large.getReplicatedBuilder().setReplicas(3);
            assertThatThrownBy(() -> ci.deployments().submit(creation(large).build())).hasMessageContaining("quota");
            ServiceSpec.Builder mighty = spec("shop2");
            mighty.getTaskBuilder().getContainerBuilder().addCapabilityAdd("CAP_SYS_ADMIN");
            assertThatThrownBy(() -> ci.deployments().submit(creation(mighty).build()))
                    .hasMessageContaining("baseline");
        }
        assertThat(admin.deployments().list("shop2")).isEmpty();
        assertThat(admin.services().named("shop2_web")).isEmpty();
    }

    @Test
    void aViewerReadsADeploymentButNoCredentialsInItsRecords() {
        ServiceSpec.Builder spec = spec("private");
        spec.getAnnotationsBuilder().putLabels("osmia.update.observe", "1h");
        spec.getTaskBuilder().getContainerBuilder().getPullOptionsBuilder().setRegistryAuth("c2VzYW1l");
        ServiceSpec before = admin.services().create(spec.build()).service().getSpec();
        spec.getTaskBuilder().getContainerBuilder().addEnv("VERSION=2");
        SubmitDeploymentRequest.Builder update = creation(spec).setAtomic(true);
        update.getWritesBuilder(0).setBefore(before);
        admin.deployments().submit(update.build());

        assertThat(resources(admin)).contains("c2VzYW1l");
        try (OsmiaClient vera = client("vera")) {
            assertThat(resources(vera)).contains("osmia.deployment-writes").doesNotContain("c2VzYW1l");
            assertThat(vera.deployments().list("private").toString()).contains("private_web")
                    .doesNotContain("c2VzYW1l");
        }
    }

    @Test
    @LongTest
    void statusAndHistoryShowAnUnattendedDeploymentAndItsRollback() {
        admin.stacks().deploy(request("night", IDLE.replace("web:1", "web:0")).putVariables("VERSION", "").build());
        Deployment second = admin.stacks().deploy(request("night", IDLE).putVariables("OBSERVE", "1h").setAtomic(true)
                .setUnattended(true).setSource("job \033[2J").build()).getDeployment();
        admin.deployments().await(second, Deployment::hasReady);
        Awaitility.await().atMost(Node.SOON).untilAsserted(() -> assertThat(osmia("status"))
                .contains("stack night: observing (job ", "stack night: warning: stack.yml").doesNotContain("\033"));
        assertThat(osmia("problem ls")).doesNotContain("night");

        admin.deployments().await(admin.deployments().cancel(second, "wrong \033 branch"));
        assertThat(osmia("stack history night")).containsPattern("3 \\(current\\).*succeeded +automatic rollback")
                .containsPattern("\n2 .*rolled back +job .*wrong .* branch").contains("variable that is not set")
                .doesNotContain("\033");
        JsonObject revision = JsonParser.parseString(osmia("stack history night --format json")).getAsJsonArray().get(1)
                .getAsJsonObject();
        assertThat(revision.get("deployment").getAsString()).isEqualTo(second.getId());
        assertThat(revision.getAsJsonObject("result").get("state").getAsString()).isEqualTo("ROLLED_BACK");
        assertThat(cluster.node("m2").cli("stack", "history", "night", "--revision", "9").err())
                .contains("no revision 9");
    }

    @Test
    void historyShowsFailuresThatHaveLeftNoRevision() {
        DeployStackRequest.Builder request = request("gone", IDLE).putVariables("OBSERVE", "1h");
        Deployment first = admin.stacks().deploy(request.build()).getDeployment();
        admin.deployments().await(admin.deployments().cancel(first, "too early"));
        osmia("service rm gone_web");
        assertThat(cluster.node("m2").cli("stack", "history", "gone").err()).contains("too early", "not found");

        admin.stacks().deploy(request.build());
        ServiceSpec same = admin.services().get("gone_web").getSpec();
        SubmitDeploymentRequest.Builder again = creation(same.toBuilder());
        again.getWritesBuilder(0).setBefore(same);
        admin.deployments().cancel(admin.deployments().submit(again.build()), "too late");
        assertThat(osmia("stack history gone")).containsPattern("without a revision:\n- .*failed: .*too late");
    }

    private static DeployStackRequest.Builder request(String stack, String file) {
        return DeployStackRequest.newBuilder().setStack(stack).addStackFiles("stack.yml")
                .putFiles("stack.yml", ByteString.copyFromUtf8(file));
    }

    private static ServiceSpec.Builder spec(String stack) {
        ServiceSpec.Builder spec = ServiceSpec.newBuilder();
        spec.getAnnotationsBuilder().setName(stack + "_web").putLabels(Ownership.STACK_LABEL, stack);
        spec.getReplicatedBuilder().setReplicas(0);
        spec.getTaskBuilder().getContainerBuilder().setImage("localhost/web:1");
        return spec;
    }

    private static SubmitDeploymentRequest.Builder creation(ServiceSpec.Builder spec) {
        return SubmitDeploymentRequest.newBuilder().setStack(Ownership.stack(spec.getAnnotations()))
                .addWrites(ServiceWrite.newBuilder().setAfter(spec));
    }

    private void assertRefused(DeployStackRequest.Builder request, String code, String text) {
        assertThatThrownBy(() -> admin.stacks().deploy(request.build())).hasMessageContainingAll(code, text);
    }

    private List<String> environment(String service) {
        return admin.services().get(service).getSpec().getTask().getContainer().getEnvList();
    }

    private static String resources(OsmiaClient client) {
        return client.control().listResources(ListResourcesRequest.getDefaultInstance()).toString();
    }

    private static OsmiaClient client(String holder) {
        return OsmiaClient
                .connect(new ManagerAddress.Remote(cluster.apiAddress(cluster.node("m2")), dir.resolve(holder)));
    }

    private static String osmia(String line) {
        Distribution.Result result = cluster.node("m2").cli(line.split(" "));
        assertThat(result.code()).as(result.err()).isZero();
        return result.out() + result.err();
    }
}
