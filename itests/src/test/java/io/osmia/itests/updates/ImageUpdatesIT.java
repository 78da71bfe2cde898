package io.osmia.itests.updates;

import static org.assertj.core.api.Assertions.assertThat;
import com.sun.net.httpserver.HttpServer;
import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.Records;
import io.osmia.engines.BusyboxRoot;
import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivateRegistry;
import io.osmia.engines.RegistryImages;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.problems.Operator;
import io.osmia.model.RegistryAuth;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.Deployment.State;
import io.osmia.wire.osmia.DeploymentFailure.Cause;
import io.osmia.wire.osmia.LoginRequest;
import io.osmia.wire.osmia.RegistriesGrpc;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tags move in a real registry, under a manager with Docker. */
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class ImageUpdatesIT {

    /** A server of the version "sick" never gets healthy. */
    private static final String PROJECT = """
            x-app: &app
              image: %s
              network_mode: host
              stop_signal: SIGKILL
            x-server: &server
              <<: *app
              command: sh -c 'until [ -e /tmp/crash ]; do sleep 0.2; done; exit 1'
              restart: always
              healthcheck: {test: 'test $$VERSION != sick', interval: 1s}
              deploy:
                update_config: {monitor: 1s}
                labels: {%s}
            services:
            """;

    private static final String WITH_MIGRATION = """
              migrate: {<<: *app, command: sh -c 'test $$VERSION != broken'}
              web: {<<: *server, depends_on: {migrate: {condition: service_completed_successfully}}}
            """;

    private static final String UNOBSERVED = "osmia.update.observe: 0s";
    private static final String OWN = "linux/" + RegistryImages.architecture() + "=";
    private static final String FOREIGN = "linux/s390x=";

    @TempDir(factory = OnDisk.class)
    Path dir;

    private final List<AutoCloseable> open = new ArrayList<>();
    private PrivateRegistry registry;
    private Cluster cluster;
    private AddOn addOn;
    private Operator osmia;
    private byte[] busybox;
    private String app;

    @BeforeEach
    void start() throws Exception {
        registry = PrivateRegistry.withPassword(dir.resolve("registry"));
        open.addFirst(registry);
        PrivateDocker docker = PrivateDocker.start();
        open.addFirst(docker);
        registry.serve(docker);
        app = registry.address() + "/app";
        busybox = Files.readAllBytes(BusyboxRoot.archive(dir.resolve("root")));
        cluster = Cluster.inJvm(dir);
        open.addFirst(cluster);
        Files.writeString(Files.createDirectories(dir.resolve("m1/conf")).resolve("io.osmia.executor.docker.cfg"),
                "host = " + docker.host() + "\n");
        osmia = new Operator(cluster.found("m1", "--executor", "docker"));
        addOn = new AddOn(cluster, "images");
        String auth = new RegistryAuth(PrivateRegistry.USER, PrivateRegistry.PASSWORD, "").encode(registry.address());
        RegistriesGrpc.newBlockingStub(osmia.manager().channel()).login(LoginRequest.newBuilder()
                .setRegistry(registry.address()).setRegistryAuth(auth).build());
    }

    @AfterEach
    void stop() {
        Closing.all(open);
    }

    @Test
    @LongTest
    void aMovedTagIsReportedOrDeployedOnceAndAFailingOneIsRolledBack() throws Exception {
        cluster.joinManager("m2");
        String first = push("1");
        Path gates = Files.createDirectories(dir.resolve("gates"));
        Files.createFile(gates.resolve("1"));
        osmia.runs(
                "service create --name web --wait --constraint node.hostname==m1 --stop-signal KILL --update-monitor 1s"
                        + " --update-observe 1s"
                        + " --update-order start-first --mount type=bind,src=" + gates + ",dst=/gates,readonly"
                        + " --health-interval 2s --health-timeout 5m --health-retries 1 --health-cmd",
                "until [ -e /gates/$VERSION ]; do sleep 1; done; [ $VERSION != bad ]", app, "sleep", "9999");
        osmia.runs("service create --name db --replicas 0 --mount type=volume,src=data,dst=/data " + app);
        String second = push("2");
        aLabelStartsTheChecksWithOneRequestForAllServices();

        deployAtOnce();
        rollOutWithNewLeader(second, gates.resolve("2"));
        osmia.awaits("service inspect web", "update completed");
        osmia.awaits("problem ls", "(?s)\\A(?!.*image-outdated.*image-outdated).*image-outdated");
        addOn.swap(dir);
        rollOutWithNewLeader(push("bad"), gates.resolve("bad"));
        osmia.awaits("problem ls", "image-update-failed.*web");
        osmia.awaits("service inspect web", "rollback completed");
        addOn.rewind("images.update", "ENDED", "PREPARING");
        anOverloadedRegistryIsAProblem();

        assertThat(osmia.runs("image outdated")).containsPattern("web .*not tried again");
        assertThat(osmia.runs("service history web").lines().filter(line -> line.contains("plugin:images")))
                .as("two updates and a rollback").hasSize(3);
        assertThat(osmia.runs("service inspect db")).as("a service with data").contains(first);
        List<Task> running = osmia.manager().running();
        assertThat(running).singleElement().asString().contains(second);
        addOn.remove();
        osmia.awaits("problem ls", "(?s)\\A(?!.*image-)");
        assertThat(osmia.manager().running()).map(Task::getId).containsExactly(running.getFirst().getId());
    }

    @Test
    void aServiceAndItsMigrationMoveTogetherOrNotAtAll() throws Exception {
        push("1");
        up(app, UNOBSERVED, WITH_MIGRATION);
        String second = push("2");
        deployAtOnce();

        assertThat(awaitUpdate(1, State.SUCCEEDED).getSource()).isEqualTo("image " + app + ":latest");
        Task web = osmia.manager().running().getFirst();
        assertThat(web.getSpec().getContainer().getImage()).endsWith(second);
        assertThat(osmia.manager().tasks())
                .filteredOn(task -> task.hasJobIteration() && task.toString().contains(second))
                .singleElement().matches(job -> Times.of(job.getStatus().getTimestamp())
                        .isBefore(Times.of(web.getStatus().getTimestamp())));

        push("broken");
        awaitUpdate(2, State.ROLLED_BACK);
        osmia.awaits("problem ls", "image-update-failed.*shop_web.*not tried again.*shop_migrate");
        assertThat(List.of(image("shop_web"), image("shop_migrate"))).allMatch(image -> image.endsWith(second));
        assertThat(osmia.manager().running()).map(Task::getId).containsExactly(web.getId());

        osmia.runs("service update shop_migrate --auto-update off");
        push("3");
        osmia.awaits("problem ls", "shop_web.*held back.*shop_migrate, which has the label osmia.auto-update=off");
        assertThat(updates()).hasSize(2);
    }

    @Test
    @LongTest
    void aDatabaseThatNeverGetsHealthyOrCrashesLateIsRolledBack() throws Exception {
        String first = push("1");
        up(app, "osmia.auto-update: deploy", "  db: {<<: *server, volumes: ['data:/data']}\nvolumes: {data: {}}");
        // Without this failure action, a database keeps the image that it has started with.
        osmia.runs(
                "service update shop_db --update-deadline 3s --update-failure-action rollback --stop-grace-period 1s --wait");
        osmia.runs("task exec shop_db.1 touch /data/row");
        push("sick");
        deployAtOnce();

        assertThat(awaitUpdate(1, State.ROLLED_BACK).getFailure().getCause()).isEqualTo(Cause.NOT_READY);
        osmia.awaits("problem ls", "image-update-failed.*shop_db.*not ready within");

        push("2");
        awaitUpdate(2, State.OBSERVING);
        osmia.tries("task exec shop_db.1 touch /tmp/crash");

        assertThat(awaitUpdate(2, State.ROLLED_BACK).getFailure().getCause()).isEqualTo(Cause.CRASHED);
        osmia.awaits("image outdated --cached", "not tried again.*during the observation");
        assertThat(osmia.runs("problem ls")).doesNotContain("deployment-failed");
        assertThat(osmia.manager().running()).singleElement().asString().contains(first);
        osmia.runs("task exec shop_db.1 ls /data/row");
    }

    @Test
    @LongTest
    void onlyThePlatformsOfTheNodesCountAndServicesTakeTurns() throws Exception {
        String first = pushIndex(OWN + 1, FOREIGN + 1);
        up(app, "", "  one: *server\n  two: *server\n  stopped: *server");
        osmia.runs("stack stop -p shop stopped");
        deployAtOnce();

        pushIndex(OWN + 1, FOREIGN + 2);
        awaitChecks();
        assertThat(osmia.runs("image outdated --cached -q")).isEmpty();
        int before = requests("/v2/app/").size();
        awaitChecks();
        assertThat(requests("/v2/app/").stream().skip(before)).allMatch(line -> line.contains("HEAD"));

        pushIndex(FOREIGN + 3);
        awaitChecks();
        assertThat(osmia.runs("image outdated --cached"))
                .contains("has no image for linux/" + RegistryImages.architecture());
        assertThat(updates()).isEmpty();

        String complete = pushIndex(OWN + 3, FOREIGN + 3);
        Deployment later = awaitUpdate(2, State.OBSERVING);
        awaitChecks();
        assertThat(Times.of(awaitUpdate(1, State.OBSERVING).getReady())).isBefore(Times.of(later.getSubmitted()));
        assertThat(osmia.manager().running()).hasSize(2).allMatch(task -> task.toString().contains(complete));
        assertThat(image("shop_stopped")).endsWith(first);
    }

    @Test
    @LongTest
    void newerTagsAreNamedAndADeployedPatchOutlastsTheOldFile() throws Exception {
        for (String version : List.of("1.2.3", "1.2.10", "1.3.0", "2.0.0", "2.1.0-rc1")) {
            registry.images().tag("app", version, push(version));
        }
        up(app + ":1.2.3", UNOBSERVED, WITH_MIGRATION);
        Path plain = Files.writeString(dir.resolve("plain.yml"),
                "services: {web: {image: '" + app + ":1.2.3', deploy: {replicas: 0}}}");
        osmia.runs("stack deploy -c " + plain + " plain");
        assertThat(osmia.runs("image outdated")).contains("1.2.10 (patch), 1.3.0 (minor), 2.0.0 (major)");
        assertThat(osmia.runs("image outdated -q")).isEmpty();
        osmia.runs("cluster update --label-add osmia.auto-update=notify");
        osmia.awaits("problem ls", "image-newer-tag.*shop_web.*1.2.10");
        assertThat(osmia.tries("cluster update --label-add osmia.auto-update.zone=Mars").err())
                .contains("unknown time zone");

        osmia.runs("cluster update --label-add osmia.auto-update.tags=patch --label-add osmia.auto-update.min-age=1h");
        deployAtOnce();
        osmia.awaits("image outdated --cached", "shop_web.*waits: .*1.2.10 reaches its minimum age at");
        awaitChecks();
        assertThat(updates()).isEmpty();
        osmia.runs("cluster update --label-add osmia.auto-update.min-age=1s");
        awaitUpdate(1, State.SUCCEEDED);

        osmia.runs("cluster update --label-add osmia.auto-update=off");
        osmia.runs("stack deploy -c " + plain + " plain");
        Task web = osmia.manager().running().getFirst();
        assertThat(up(app + ":1.2.3", UNOBSERVED, WITH_MIGRATION))
                .contains("shop_web keeps the image tag " + app + ":1.2.10");
        assertThat(osmia.manager().running()).map(Task::getId).containsExactly(web.getId());
        osmia.runs("stack rm --wait shop");
        up(app + ":1.2.3", UNOBSERVED, WITH_MIGRATION);
        assertThat(List.of(image("shop_web"), image("shop_migrate"), image("plain_web")))
                .allMatch(image -> image.contains(":1.2.10@"));
    }

    @Test
    @LongTest
    void aTagOfTwoNumbersIsReportedUnlessItsPublisherPatchesIt() throws Exception {
        for (String version : List.of("17.2", "17.6", "1.30", "1.30.1", "1.31")) {
            registry.images().tag("app", version, push(version));
        }
        osmia.runs("service create --replicas 0 --name db " + app + ":17.2");
        osmia.runs("service create --replicas 0 --name web " + app + ":1.30");
        assertThat(osmia.runs("image outdated")).contains("17.6 (minor)", "1.31 (minor)");
        osmia.runs("cluster update --label-add osmia.auto-update.tags=patch");
        deployAtOnce();

        osmia.awaits("problem ls", "image-newer-tag.*db.*17.2 gets no patch updates.*17.6");
        assertThat(osmia.runs("problem ls")).doesNotContain(":1.30");
    }

    @Test
    @LongTest
    void anUpdateThatAFormerLeaderHasPreparedGoesOnOutsideOfItsWindow() throws Exception {
        push("1");
        up(app, UNOBSERVED, WITH_MIGRATION);
        String second = push("2");
        String id = client().services().named("shop_web").orElseThrow().getId();
        new Records<>(client(), "images.update", Object.class, false).register("automatic updates of images")
                .put(id, Map.of("serviceId", id, "digest", second, "began", System.currentTimeMillis(), "revision", 1,
                        "step", "PREPARING", "reason", "", "rejected", List.of()));

        osmia.runs("cluster update --label-add osmia.auto-update=deploy --label-add",
                "osmia.auto-update.schedule=@every 900000h");

        assertThat(awaitUpdate(1, State.SUCCEEDED).getChangesCount()).isEqualTo(2);
    }

    @Test
    @LongTest
    void anUpdateWhoseDeploymentIsGoneEndsAndItsImageIsNotTriedAgain() throws Exception {
        String first = push("1");
        up(app, UNOBSERVED, WITH_MIGRATION);
        String second = push("2");
        String id = client().services().named("shop_web").orElseThrow().getId();
        new Records<>(client(), "images.update", Object.class, false).register("automatic updates of images")
                .put(id, Map.of("serviceId", id, "digest", second, "began", System.currentTimeMillis(), "revision", 1,
                        "step", "UPDATING", "reason", "", "rejected", List.of()));

        deployAtOnce();

        osmia.awaits("problem ls", "image-update-failed.*shop_web.*not tried again");
        assertThat(image("shop_web")).endsWith(first);
    }

    /** Returns the warnings. */
    private String up(String image, String labels, String services) throws IOException {
        Path file = Files.writeString(Files.createDirectories(dir.resolve("shop")).resolve("compose.yaml"),
                PROJECT.formatted(image, labels) + services);
        Distribution.Result result = osmia.tries("stack up --wait --timeout 1m -f " + file);
        assertThat(result.code()).as("%s", result).isZero();
        return result.err();
    }

    private void deployAtOnce() {
        osmia.runs("plugin set images seconds=1");
        osmia.runs("cluster update --label-add osmia.auto-update=deploy --label-add",
                "osmia.auto-update.schedule=@every 1s");
    }

    private OsmiaClient client() {
        return OsmiaClient.over(osmia.manager().channel());
    }

    private String image(String service) {
        return client().services().named(service).orElseThrow().getSpec().getTask().getContainer().getImage();
    }

    private List<Deployment> updates() {
        return client().deployments().list("shop").stream().filter(each -> each.getAuthor().equals("plugin:images"))
                .toList();
    }

    /** @param number counts the automatic updates of the stack from 1 */
    private Deployment awaitUpdate(int number, State state) {
        return Awaitility.await().atMost(Node.SOON).pollInterval(Duration.ofMillis(250))
                .until(this::updates, all -> all.size() >= number && all.get(number - 1).getState() == state)
                .get(number - 1);
    }

    /** Waits until the controller has made a whole pass. */
    private void awaitChecks() throws IOException {
        int before = requests("HEAD ").size();
        Awaitility.await().atMost(Node.SOON).until(() -> requests("HEAD ").size() > before + 3);
    }

    private String pushIndex(String... images) throws IOException {
        return registry.images().pushIndex("app", busybox, images);
    }

    private void aLabelStartsTheChecksWithOneRequestForAllServices() throws IOException {
        int before = requestsForTheTag().size();
        assertThat(osmia.tries("cluster update --label-add osmia.auto-update=yes").err()).contains("notify");
        assertThat(osmia.runs("image outdated --cached -q")).isEmpty();
        osmia.runs("cluster update --label-add osmia.auto-update=notify");
        osmia.awaits("problem ls", "(?s)image-outdated.*image-outdated");
        assertThat(requestsForTheTag().stream().skip(before)).singleElement().asString().contains("HEAD");
        assertThat(osmia.runs("image outdated --cached"))
                .containsPattern("web +" + app + ":latest +\\d+ days .* manual");
    }

    private List<String> requestsForTheTag() throws IOException {
        return requests("/manifests/latest ");
    }

    private List<String> requests(String part) throws IOException {
        return Files.readAllLines(dir.resolve("registry/0.log")).stream()
                .filter(line -> line.contains(part) && line.contains(" HTTP/")).toList();
    }

    private void anOverloadedRegistryIsAProblem() throws IOException {
        List<String> requests = new CopyOnWriteArrayList<>();
        HttpServer busy = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
            exchange.sendResponseHeaders(429, -1);
            exchange.close();
        });
        busy.start();
        open.add(() -> busy.stop(0));
        String image = "127.0.0.1:" + busy.getAddress().getPort() + "/app:1@sha256:" + "a".repeat(64);
        osmia.runs("service create --name limited --replicas 0 --no-resolve-image " + image);
        osmia.awaits("problem ls", "image-unchecked.*429");
        assertThat(requests).containsOnly("GET /v2/", "HEAD /v2/app/manifests/1");
        assertThat(osmia.runs("service inspect limited")).contains(image);
    }

    private String push(String version) throws IOException {
        return registry.images().push("app", busybox, version);
    }

    private void rollOutWithNewLeader(String digest, Path gate) throws IOException {
        osmia.awaits("service inspect web", digest);
        addOn.changeLeader();
        Files.createFile(gate);
    }
}
