package io.osmia.itests.updates;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.client.OsmiaClient;
import io.osmia.engines.BusyboxRoot;
import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivateRegistry;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.problems.Operator;
import io.osmia.model.RegistryAuth;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.Deployment.State;
import io.osmia.wire.osmia.DeploymentFailure.Cause;
import io.osmia.wire.osmia.LoginRequest;
import io.osmia.wire.osmia.RegistriesGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each case gives the same specs and the same verdict through all {@link Fronts}, under two managers of which the first has Docker. */
@LongTest
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@ExtendWith({NodeLogs.class, SharedCluster.class})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DeploymentFrontsIT {

    @TempDir(factory = OnDisk.class)
    private static Path dir;

    private final List<AutoCloseable> open = new ArrayList<>();
    private PrivateRegistry registry;
    private AddOn managers;
    private Operator osmia;
    private OsmiaClient client;
    private Fronts fronts;
    private Path gates;
    private byte[] busybox;
    /** The digest that all stacks should run. */
    private String good;

    // of the last submission
    private String digest;
    private Process command;
    private List<Deployment> submitted;

    @BeforeAll
    void start() throws Exception {
        registry = PrivateRegistry.withPassword(dir.resolve("registry"));
        open.addFirst(registry);
        PrivateDocker docker = PrivateDocker.start();
        open.addFirst(docker);
        registry.serve(docker);
        GitServer git = new GitServer(dir.resolve("git"));
        open.addFirst(git);
        Cluster cluster = Cluster.inJvm(dir);
        open.addFirst(cluster);
        busybox = Files.readAllBytes(BusyboxRoot.archive(dir.resolve("root")));
        gates = Files.createDirectories(dir.resolve("gates"));

        Files.writeString(Files.createDirectories(dir.resolve("m1/conf")).resolve("io.osmia.executor.docker.cfg"),
                "host = " + docker.host() + "\n");
        osmia = new Operator(cluster.foundAsProcess("m1", "--executor", "docker"));
        cluster.joinManager("m2");
        managers = new AddOn(cluster, "git");
        client = OsmiaClient.over(osmia.manager().channel()).linearizable().retryingFor(Node.SOON);
        RegistriesGrpc.newBlockingStub(client.channel()).login(LoginRequest.newBuilder().setRegistry(registry.address())
                .setRegistryAuth(
                        new RegistryAuth(PrivateRegistry.USER, PrivateRegistry.PASSWORD, "").encode(registry.address()))
                .build());
        osmia.runs("secret create token " + git.file("token"));
        osmia.runs("plugin set git seconds=2 polls=60");
        osmia.runs("plugin set images seconds=2");
        osmia.runs("cluster update --label-add osmia.auto-update=deploy --label-add",
                "osmia.auto-update.schedule=@every 1s");

        fronts = new Fronts(dir, osmia, git, registry.address() + "/app:latest");
        good = registry.images().push("app", busybox, "first");
        fronts.create(good);
        submitted = latest();
        assertVerdict(State.SUCCEEDED);
    }

    @AfterAll
    void stop() {
        Closing.drain(open);
    }

    @ParameterizedTest
    @CsvSource({"empty, ENDED, migrate", "failing-job, ENDED, migrate", "crashing, UPDATE_FAILED, web",
        "unhealthy, NOT_READY, web"})
    void aBadVersionIsTakenBack(String version, Cause cause, String service) throws Exception {
        submit(version);

        assertTakenBack(cause, service);
        assertExitCode(5);
        assertThat(osmia.runs("problem ls")).doesNotContainPattern("deployment-failed.*command");
    }

    @Test
    void aLateCrashIsTakenBackAlthoughTheClientWasKilled() throws Exception {
        submit("late");
        command.destroyForcibly().waitFor();
        await(State.OBSERVING);
        Files.createFile(gates.resolve("crash-late"));

        assertTakenBack(Cause.CRASHED, "web");
        for (String problem : List.of("deployment-failed.*command", "deployment-failed.*dashboard",
                "deployment-failed.*grpc",
                "git-commit-failed", "image-update-failed")) {
            osmia.awaits("problem ls", problem);
        }
    }

    @Test
    void aNewLeaderContinuesEachStep() throws Exception {
        List<Long> before = migrations();
        Path hold = Files.createFile(gates.resolve("hold"));
        submit("moving");
        managers.changeLeader();
        Files.delete(hold);
        await(State.OBSERVING);
        managers.changeLeader();
        Files.createFile(hold);
        Files.createFile(gates.resolve("crash-moving"));
        await(State.ROLLING_BACK);
        managers.changeLeader();
        Files.delete(hold);

        assertTakenBack(Cause.CRASHED, "web");
        assertExitCode(5);
        assertThat(migrations()).as("one run, and one for the rollback")
                .isEqualTo(before.stream().map(runs -> runs + 2).toList());
    }

    @Test
    void aSecondDeploymentSupersedesTheFirst() throws Exception {
        submit("unhealthy-2");
        good = registry.images().push("app", busybox, "second");
        for (String stack : Fronts.ALL) {
            fronts.deployByHand(stack, good);
        }

        await(State.SUPERSEDED);
        submitted = latest();
        assertVerdict(State.SUCCEEDED);
        assertExitCode(0);
    }

    /** It is the last case, because the services keep their canaries. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aCanaryWaitsForItsPromotion() throws Exception {
        fronts.useCanaries();
        submit("canary");
        await(State.WAITING);
        assertExitCode(0);
        managers.changeLeader();
        Fronts.ALL.forEach(stack -> osmia.awaits("stack promote " + stack, "promoted"));

        good = digest;
        assertVerdict(State.SUCCEEDED);
    }

    private void submit(String version) throws Exception {
        List<String> earlier = latest().stream().map(Deployment::getId).toList();
        digest = registry.images().push("app", version.equals("empty") ? new byte[1024] : busybox, version);
        command = fronts.submit(digest);
        open.addFirst(command::destroyForcibly);
        submitted = Awaitility.await().atMost(Node.SOON).until(this::latest,
                all -> all.stream().map(Deployment::getId).noneMatch(earlier::contains));
    }

    private List<Deployment> latest() {
        return Fronts.ALL.stream().map(stack -> client.deployments().find(stack, "").orElseThrow()).toList();
    }

    private List<Long> migrations() {
        return Fronts.ALL.stream()
                .map(stack -> client.services().get(stack + "_migrate").getJobStatus().getJobIteration().getIndex())
                .toList();
    }

    private void await(State state) {
        submitted =
                submitted.stream().map(one -> client.deployments().await(one, now -> now.getState() == state)).toList();
        assertThat(submitted).allMatch(one -> one.getState() == state, state.name());
    }

    private void assertTakenBack(Cause cause, String service) {
        assertVerdict(State.ROLLED_BACK);
        assertThat(submitted).allMatch(one -> one.getFailure().getCause() == cause
                && one.getFailure().getService().equals(one.getStack() + "_" + service), cause + " of " + service);
    }

    private void assertVerdict(State state) {
        await(state);
        // The labels have the names of the stacks.
        assertThat(client.services().list().stream()
                .map(service -> service.getSpec().getTask().getContainer().toBuilder().clearLabels().build())
                .distinct())
                .as("one spec for all jobs, and one for all servers").hasSize(2)
                .allMatch(container -> container.getImage().endsWith(good));
        assertThat(osmia.manager().running()).hasSameSizeAs(Fronts.ALL)
                .allMatch(task -> task.getSpec().getContainer().getImage().endsWith(good));
    }

    private void assertExitCode(int code) throws IOException, InterruptedException {
        assertThat(command.waitFor()).as(Files.readString(dir.resolve("command.log"))).isEqualTo(code);
    }
}
