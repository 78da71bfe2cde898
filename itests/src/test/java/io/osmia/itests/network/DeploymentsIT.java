package io.osmia.itests.network;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.BusyboxRoot;
import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivateRegistry;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Distribution.Result;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Prepared;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.wire.swarmkit.JoinTokens;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Deployments that go wrong, on three machines, while a user asks through Traefik. */
@LongTest
@ExtendWith({NodeLogs.class, SharedCluster.class})
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class DeploymentsIT {

    private static final String STACK = """
            services:
              migrate:
                image: %1$s
                command: "%3$s"
                environment: {VERSION: %2$s}
                networks: [edge]
                deploy: {mode: replicated-job, restart_policy: {condition: none}}
              web:
                image: %1$s
                command: [sh, -c, "echo $$VERSION > /tmp/index.html; exec httpd -f -h /tmp"]
                environment: {VERSION: %2$s}
                stop_signal: SIGKILL
                networks: [edge]
                depends_on: [migrate]
                deploy:
                  update_config: {monitor: 1s}
                  placement: {constraints: [node.role == worker]}
                  labels:
                    osmia.stop-delay: 5s
                    traefik.enable: "true"
                    traefik.http.routers.web.rule: Host(`shop`)
                    traefik.http.services.web.loadbalancer.server.port: "80"
            networks:
              edge: {external: true}
            """;

    /** So many answers take longer than two polls of Traefik. */
    private static final int MANY = 120;

    @TempDir(factory = OnDisk.class)
    private static Path dir;

    private static final List<AutoCloseable> OPEN = new ArrayList<>();
    private static HostCluster cluster;
    private static PrivateDocker engine;
    private static WebClient user;
    private static String app;
    private static int tests;

    /** Differs between the tests, so that no task of a former one can give it. */
    private final String first = "first-" + ++tests;

    @BeforeAll
    static void threeMachinesAndTraefik() throws Exception {
        cluster = new HostCluster(dir, 3);
        PrivateRegistry registry = PrivateRegistry.withPassword(dir.resolve("registry"));
        OPEN.addAll(List.of(registry, cluster));
        engine = cluster.own(PrivateDocker.startOn(cluster.hosts().node(1)));
        registry.serve(engine);
        registry.images().push("app", Files.readAllBytes(BusyboxRoot.archive(dir.resolve("root"))), "");
        app = registry.address() + "/app";
        Images images = new Images(engine, dir);
        images.build("localhost/loader", images.with("loader", "curl"), "true"); // Traefik needs the C library
        cluster.with("io.osmia.executor.docker.cfg", "host = " + engine.host() + "\npull = missing\n")
                .withoutPodman(1, 2, 3).start(JoinTokens::getWorker).logIn(registry);
        osmia("cluster update --heartbeat-period 40s");
        osmia("network create edge");
        osmia("service create --name proxy --network edge --publish 8080:8000 --constraint node.role==manager"
                + " --label osmia.docker-socket=viewer --bind /var/run/docker.sock:/var/run/docker.sock --bind "
                + Prepared.traefik() + ":/traefik:ro"
                + " localhost/loader /traefik --entrypoints.web.address=:8000 --global.checkNewVersion=false"
                + " --global.sendAnonymousUsage=false --providers.swarm.exposedByDefault=false"
                + " --providers.swarm.refreshSeconds=1 --providers.providersThrottleDuration=100ms");
        user = new WebClient(cluster.hosts(), cluster.hosts().address(1) + ":8080", 10);
        OPEN.addFirst(user);
    }

    @AfterAll
    static void end() {
        Closing.drain(OPEN);
    }

    @BeforeEach
    void deployTheFirstVersion() throws Exception {
        osmia(deploy(app, first, "true"));
        user.until(10, first);
    }

    @AfterEach
    void removeTheStack() {
        osmia("service rm shop_web shop_migrate");
    }

    @Test
    void rollbacksAfterFailedMigrationsKeepTheVersionThatRuns() throws Exception {
        Set<String> before = Load.ids(cluster, "shop_web");
        for (String version : List.of("second", "third")) {
            osmia(deploy(app, version, "false"));
            cluster.awaitUpdate("shop_web", "waiting for service shop_migrate");
        }
        osmia("service scale shop_web=2");
        cluster.awaitRunning("shop_web", 2);

        osmia("service rollback --wait shop_web");

        assertThat(cli("service rollback shop_web").err()).contains("nothing to roll back");
        assertThat(Load.ids(cluster, "shop_web")).hasSize(2).containsAll(before);
        assertThat(answersUntil(first)).containsOnly(first);
    }

    @Test
    void aMistypedTagIsNamedAndStopsNothing() throws Exception {
        Set<String> before = Load.ids(cluster, "shop_web");
        String update = "service update shop_web --image " + app + ":lates";
        for (String command : List.of(update, deploy(app + ":lates", first, "true"))) {
            Result plan = cli(command + " --plan");
            assertThat(plan.code()).as("%s%s", plan.out(), plan.err()).isEqualTo(7);
            assertThat(plan.out()).contains("neither the registry nor a node has the image",
                    "at least 1 during the change");
        }

        assertThat(cli(update + " --wait").err()).contains("no new task of service shop_web can start");
        cluster.awaitUpdate("shop_web", "update paused");
        osmia("service rollback --wait shop_web");

        assertThat(Load.ids(cluster, "shop_web")).isEqualTo(before);
        assertThat(answersUntil(first)).containsOnly(first);
        engine.post("/images/" + engine.image() + "/tag?repo=" + app + "&tag=lates", "");
        assertThat(cli(update + " --plan").code()).as("the nodes have the image now").isEqualTo(6);
    }

    @Test
    void aPreviewGetsNoUserAndItsPromotionSurvivesAReboot() throws Throwable {
        update("green", "--update-order blue-green --update-failure-action rollback");
        assertThat(osmia("task exec proxy.1 wget -q -O - preview.shop_web")).isEqualTo("green");
        assertThat(answersUntil(first)).containsOnly(first);
        osmia("service promote shop_web");
        assertThat(answersUntil("green")).isSubsetOf(first, "green");

        Task green = cluster.running("shop_web").stream()
                .filter(task -> task.getSpec().getContainer().getEnvList().contains("VERSION=green")).findFirst()
                .orElseThrow();
        cluster.whileStopped(cluster.hostOf(green),
                () -> engine.post("/containers/" + green.getStatus().getContainer().getContainerId() + "/stop", ""));

        assertThat(answersUntil("green")).doesNotContain(first);
    }

    @Test
    void canaryUpdateAndDrainLoseNoRequest() {
        osmia("service update shop_web --replicas 2 --min-running 2 --wait");
        update("second", "--update-canary 1");
        osmia("service promote --wait shop_web");
        assertThat(answersUntil("second")).containsOnly(first, "second");

        String node = "n" + cluster.hostOf(cluster.running("shop_web").getFirst());
        osmia("service create --name report --mode replicated-job --stop-signal KILL --constraint node.hostname=="
                + node + " " + app + " sleep 1000");
        await("the job runs", () -> osmia("service ps report").contains("RUNNING"));
        Result drain = cli("node drain --wait --deadline 10s " + node);
        osmia("service rm report");
        osmia("node activate " + node);

        assertThat(drain.code()).as(drain.err()).isZero();
        assertThat(drain.err()).contains("report on " + node + " is a job");
        assertThat(answersUntil("second")).containsOnly("second");
    }

    private static void update(String version, String flags) {
        osmia("service update shop_web --wait --env-add VERSION=" + version + " " + flags);
    }

    private static List<String> answersUntil(String version) {
        return user.until(MANY, version).stream().map(WebClient.Answer::text).distinct().toList();
    }

    /** Writes the stack file, and returns the command that deploys it. */
    private static String deploy(String image, String version, String migration) throws Exception {
        return "stack deploy --detach --no-atomic shop -c "
                + Files.writeString(dir.resolve("stack.yml"), STACK.formatted(image, version, migration));
    }

    private static Result cli(String command) {
        return cluster.manager().cli(command.split(" "));
    }

    private static String osmia(String command) {
        Result result = cli(command);
        assertThat(result.code()).as("%s: %s%s", command, result.out(), result.err()).isZero();
        return result.out().strip();
    }
}
