package io.osmia.itests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.client.OsmiaClient;
import io.osmia.engines.BusyboxRoot;
import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivateRegistry;
import io.osmia.engines.RegistryImages;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.network.HostCluster;
import io.osmia.itests.problems.Operator;
import io.osmia.itests.updates.GitServer;
import io.osmia.wire.osmia.DeployedService;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.Deployment.State;
import io.osmia.wire.osmia.DeploymentFailure;
import io.osmia.wire.swarmkit.JoinTokens;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * The README's example, with a migration, follows git and its tags through good and bad versions, while a client writes rows. Labels
 * shorten the times; {@code DeploymentTest} of the simulation plays the default ones.
 */
@LongTest
@ExtendWith(NodeLogs.class)
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class UnattendedShopIT {

    /** A server that starts before the migration of its version fails. */
    private static final String OVERRIDE = """
            x-times: &times {osmia.update.deadline: 20s, osmia.update.observe: 1s}
            services:
              db:
                image: %1$s/db
                command: sh -e /start
                stop_signal: SIGINT
                healthcheck: {test: '[ $$VERSION != unhealthy ] && pg_isready -U postgres', interval: 3s}
                deploy:
                  update_config: {monitor: 1s}
                  labels: {<<: *times, osmia.auto-update: deploy}
              migrate:
                image: %1$s/app:latest
                command: [sh, -c, 'psql -h db -U postgres -c "create table if not exists rows (id uuid); create table if not exists v_$$VERSION ()"']
                depends_on: {db: {condition: service_healthy}}
              web:
                image: %1$s/app:latest
                command: [sh, -ec, 'psql -h db -U postgres -c "table v_$$VERSION"; httpd -h /site; until [ -e /tmp/crash ]; do sleep 1; done; exit 1']
                stop_signal: SIGKILL
                environment: {PW: '${PW}', NOTE: one}
                volumes: ['./site:/site:ro', './uploads:/uploads']
                depends_on: {migrate: {condition: service_completed_successfully}}
                deploy:
                  update_config: {monitor: 1s, parallelism: 0}
                  rollback_config: {monitor: 1s, parallelism: 0}
                  labels: {<<: *times, osmia.update.observe: 8s, osmia.volumes: disposable}""";

    @TempDir(factory = OnDisk.class)
    Path dir;

    private final List<AutoCloseable> open = new ArrayList<>();
    private HostCluster cluster;
    private RegistryImages images;
    private GitServer git;
    private Operator osmia;
    private OsmiaClient client;
    private RowWriter writer;
    private byte[] layer;
    private String lastDeployment = "";
    // the digests that should run
    private String db;
    private String app;

    @BeforeEach
    void start() throws Exception {
        cluster = new HostCluster(dir, 1);
        open.addFirst(cluster);
        PrivateDocker docker = cluster.own(PrivateDocker.startOn(cluster.hosts().node(1)));
        PrivateRegistry registry = PrivateRegistry.withPassword(dir.resolve("registry"));
        open.addFirst(registry);
        registry.serve(docker);
        git = new GitServer(dir.resolve("git"));
        open.addFirst(git);
        git.serve(cluster.hosts().node(1));
        cluster.with(1, "io.osmia.executor.docker.cfg", "host = " + docker.host() + "\n").withoutPodman(1)
                .start(JoinTokens::getManager).logIn(registry);
        osmia = new Operator(cluster.manager());
        client = OsmiaClient.over(cluster.manager().channel());
        writer = new RowWriter(dir.resolve("rows"), docker);
        open.addFirst(writer);

        layer = Files.readAllBytes(BusyboxRoot.archive(PostgresImage.files(dir)));
        images = registry.images();
        db = images.push("db", layer, "1");
        app = images.push("app", layer, "1");
        git.commit("shop", "compose.yaml", Files.readString(Path.of("../README.md")).split("```(yaml)?", -1)[1]);
        git.commit("shop", "compose.override.yaml", OVERRIDE.formatted(registry.address()));
        git.commit("shop", "site/index.html", "shop");

        osmia.runs("plugin set images seconds=2");
        osmia.runs("plugin set git seconds=2 polls=60");
        osmia.runs("cluster update --label-add osmia.auto-update=deploy --label-add",
                "osmia.auto-update.schedule=@every 1s");
        osmia.runs("secret create token " + git.file("token"));
        osmia.runs("secret create db-password " + git.file("token"));
        osmia.runs("secret create env " + Files.writeString(dir.resolve("env"), "PW=\"x\" # note\n"));
    }

    @AfterEach
    void stop() {
        Closing.all(open);
    }

    @Test
    void badVersionsGoAndNoRowIsLost() throws Exception {
        osmia.runs("git add shop " + git.source("shop") + " --variables env");
        assertThat(ends(State.SUCCEEDED).getMountsList()).anyMatch(line -> line.contains("uploads"));
        assertThat(environment()).contains("PW=x");

        aDatabaseThatNeverGetsHealthyIsNotDowngraded();
        aLateCrashIsTakenBack();
        theMigrationMovesWithItsServers();
        aCommitToTheReadmeUndoesNothing();
        otherDataAndPointersAreRefused();
        aCommitWaitsForItsImage();
        onlyTheImageOfThisPlatformCounts();
        aCommitKeepsAnAutomaticPatch();
    }

    private void aDatabaseThatNeverGetsHealthyIsNotDowngraded() throws Exception {
        images.push("db", layer, "unhealthy");
        Deployment failed = client.deployments().await(next());
        lastDeployment = failed.getId();
        assertThat(failed.getFailure().getCause()).isEqualTo(DeploymentFailure.Cause.NOT_READY);
        assertThat(failed.getNotDowngradedList()).containsExactly("shop_db");
        assertThat(failed.getFailure().getOutputList()).anyMatch(line -> line.contains("ready to accept connections"));
        osmia.awaits("status", "(?s)rollback-unsafe.*osmia volume backups shop_db");
        osmia.runs("service rollback shop_db --wait");
        assertWhole();

        assertThat(osmia
                .tries("service update shop_db --update-failure-action rollback --env-add VERSION=unhealthy --wait")
                .err())
                .contains("was rolled back", "not ready within 20s");
        osmia.awaits("service inspect shop_db", "rollback completed");
        assertWhole();
    }

    private void aLateCrashIsTakenBack() throws Exception {
        images.push("app", layer, "late");
        client.deployments().await(next(), Deployment::hasReady);
        osmia.runs("task exec shop_web.1 touch /tmp/crash");
        assertThat(ends(State.ROLLED_BACK).getFailure().getCause()).isEqualTo(DeploymentFailure.Cause.CRASHED);
    }

    private void theMigrationMovesWithItsServers() throws Exception {
        app = images.push("app", layer, "2");
        assertThat(ends(State.SUCCEEDED).getChangesList()).map(DeployedService::getName).containsExactly("shop_migrate",
                "shop_web");

        edit("s/NOTE: one/NOTE: two, MORE: \"${UNSET}\"/");
        ends(State.SUCCEEDED);
        for (String command : List.of("git ls", "status")) {
            osmia.awaits(command, "UNSET");
        }
        assertThat(osmia.tries("stack history shop").err()).contains("UNSET");
    }

    private void aCommitToTheReadmeUndoesNothing() throws Exception {
        osmia.runs("stack rollback shop");
        ends(State.SUCCEEDED);
        osmia.awaits("git ls", git.commit("shop", "README", "one") + " +deployed");
        assertThat(environment()).contains("NOTE=one");

        osmia.runs("stack stop -p shop");
        osmia.awaits("git ls", git.commit("shop", "README", "two") + " +deployed");
        assertThat(client.services().list()).allMatch(service -> service.getSpec().getReplicated().getReplicas() == 0);
        osmia.runs("stack start -p shop");
        assertWhole();
    }

    private void otherDataAndPointersAreRefused() throws Exception {
        osmia.awaits("git ls",
                git.commit("shop", "sed -i 's/data:/renamed:/' compose.yaml") + " +refused .*--allow-other-data");
        osmia.awaits("git ls", git.commit("shop", """
                sed -i 's/renamed:/data:/' compose.yaml
                printf 'version https://git-lfs.github.com/spec/v1\\noid sha256:%064d\\nsize 9\\n' 0 >site/logo.png""")
                + " +refused .*LFS");
        git.commit("shop", "rm site/logo.png");
        assertWhole();
    }

    private void aCommitWaitsForItsImage() throws Exception {
        edit("s,/app:latest,/next:latest,");
        osmia.awaits("problem ls", "git-sync-failing");
        app = images.pushIndex("next", layer, here(3), "linux/s390x=3");
        ends(State.SUCCEEDED);
    }

    private void onlyTheImageOfThisPlatformCounts() throws Exception {
        images.pushIndex("next", layer, here(3), "linux/s390x=4");
        awaitChecks();
        images.pushIndex("next", layer, "linux/s390x=5");
        awaitChecks();
        assertThat(client.deployments().find("shop", "")).map(Deployment::getId).hasValue(lastDeployment);

        app = images.pushIndex("next", layer, here(5), "linux/s390x=5");
        ends(State.SUCCEEDED);
    }

    private void aCommitKeepsAnAutomaticPatch() throws Exception {
        images.tag("next", "1.0.0", app);
        edit("s,/next:latest,/next:1.0.0,; s/osmia.volumes: disposable/&, osmia.auto-update.tags: patch/");
        ends(State.SUCCEEDED);
        app = images.tag("next", "1.0.1", images.push("next", layer, "6"));
        ends(State.SUCCEEDED);

        edit("s/UNSET/PW/");
        assertThat(ends(State.SUCCEEDED).getWarningsList()).anyMatch(line -> line.contains("next:1.0.1"));
    }

    private static String here(int version) {
        return "linux/" + RegistryImages.architecture() + "=" + version;
    }

    private void awaitChecks() throws Exception {
        Callable<Long> checks = () -> Files.readAllLines(dir.resolve("registry/1.log")).stream()
                .filter(line -> line.contains("HEAD /v2/next/manifests/latest HTTP")).count();
        long before = checks.call();
        HostCluster.await("the tag is checked three times", () -> checks.call() >= before + 3);
    }

    private void edit(String script) throws Exception {
        git.commit("shop", "sed -i '" + script + "' compose.override.yaml");
    }

    private List<String> environment() {
        return client.services().get("shop_web").getSpec().getTask().getContainer().getEnvList();
    }

    private Deployment next() {
        return Awaitility.await().atMost(Node.SOON).until(() -> client.deployments().find("shop", "").orElseThrow(),
                deployment -> !deployment.getId().equals(lastDeployment));
    }

    private Deployment ends(State state) throws Exception {
        Deployment ended = client.deployments().await(next());
        lastDeployment = ended.getId();
        assertThat(ended.getState()).as("%s", ended).isEqualTo(state);
        assertWhole();
        return ended;
    }

    private void assertWhole() throws Exception {
        assertThat(cluster.running("shop_db")).singleElement().asString().contains(db);
        assertThat(cluster.running("shop_web")).hasSize(3)
                .allMatch(task -> task.getSpec().getContainer().getImage().endsWith(app));
        assertThat(client.services().get("shop_migrate").getSpec().getTask().getContainer().getImage()).endsWith(app);

        Set<String> missing = new HashSet<>(writer.more());
        osmia.runs("task exec shop_db.1 psql -qAtU postgres -c", "table rows").lines().forEach(missing::remove);
        assertThat(missing).as("confirmed rows that are lost").isEmpty();
    }
}
