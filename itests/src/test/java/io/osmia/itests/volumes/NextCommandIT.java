package io.osmia.itests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.client.DeploymentCatalog;
import io.osmia.client.OsmiaClient;
import io.osmia.engines.BusyboxRoot;
import io.osmia.engines.PrivateRegistry;
import io.osmia.itests.LongTest;
import io.osmia.itests.cluster.PluginJars;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Release;
import io.osmia.itests.network.HostCluster;
import io.osmia.itests.network.Images;
import io.osmia.itests.problems.Operator;
import io.osmia.itests.updates.GitServer;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A release runs the examples of its own manual, and its user gives a day's commands. After the upgrade, the same commands have the same
 * exit codes, replace the tasks of the same services, and keep the same data. Where a default has changed, the changelog names the command.
 */
@LongTest
@ExtendWith(NodeLogs.class)
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class NextCommandIT {

    private static final int FAILED_UPDATE = 5;
    private static final String UP = "osmia stack up --wait";
    private static final String DEPLOY = "osmia stack deploy -c stack.yml --wait site";
    private static final String REDIS = "osmia task exec shop_db.1 redis-cli ";

    /** No manual has an example of two projects. */
    private static final String SHARING = """
            networks: {default: {name: media, external: true}}
            services:
              %s:
                image: busybox
                command: httpd -f -h /media
                stop_signal: KILL
                volumes: [../media:/media]
            """;

    /** A task of the version "held" gets ready only by a command. */
    private static final String PROBED = """
            services:
              db:
                image: busybox
                command: sh -c '[ $VERSION = held ] || touch /tmp/up; echo $VERSION >/tmp/version; exec httpd -f -h /tmp'
                stop_signal: KILL
                deploy:
                  update_config: {monitor: 1s}
                  labels: {osmia.ready: "http://:80/up", osmia.role.primary: "http://:80/version", osmia.priority: "10"}
            """;
    private static final String DEPLOY_PROBED = "osmia stack deploy -c stack.yml --atomic probed";

    @TempDir(factory = OnDisk.class)
    private Path dir;

    private final List<AutoCloseable> open = new ArrayList<>();
    private VolumeHosts hosts;
    private PrivateRegistry registry;
    private GitServer git;
    private Operator osmia;
    private byte[] layer;
    private Projects projects;

    @AfterEach
    void stop() {
        Closing.all(open);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.0.0", "1.1.0", "1.2.0", "1.3.0"})
    void theCommandsOfADayEndAlikeBeforeAndAfterTheUpgrade(Release release) throws Throwable {
        boolean hasGit = Files.exists(release.home().resolve("doc/git.md"));
        boolean hasProbes = Files.exists(release.home().resolve("doc/probes.md"));
        start(release);
        deployByHand(release);
        if (hasGit) {
            followGitAndTags(release);
        }
        // Under 1.1.0 the second writer of a folder waits.
        day("before", hasGit, !release.name().equals("1.1.0"));
        if (hasProbes) {
            projects.write("probed/stack.yml", PROBED);
            probedService("before");
            swapExecutor("before");
            beginDeployment();
        }

        Map<String, Set<String>> tasks = projects.tasks();
        projects.useThisRelease();
        osmia = new Operator(osmia.manager());
        hosts.cluster().upgrade(1);
        hosts.task("loader_loader");
        assertThat(projects.tasks()).isEqualTo(tasks);

        if (hasProbes) {
            finishDeployment();
            osmia.awaits("plugin ls", "9.0.0.before");
            probedService("after");
            swapExecutor("after");
        }
        day("after", hasGit, true);
    }

    @Test
    void aClusterThatReliesOnTheFormerDefaultsKeepsServing() throws Throwable {
        hosts = new VolumeHosts(dir, 2);
        open.addFirst(hosts);
        new FormerDefaults(hosts, dir, Release.named("1.3.0")).upgradeAndCheck();
    }

    private void start(Release release) throws Exception {
        hosts = new VolumeHosts(dir, 1).pullingMissingImages();
        projects = new Projects(hosts, dir, release);
        open.addFirst(hosts);
        hosts.cluster().of(release.launcher());
        osmia = Operator.of(release, hosts.start().manager());
        new Images(hosts.engine(1), dir).buildThoseOfTheManual();
        hosts.useRepository(dir);
    }

    /** The manual of 1.0.0 has no Compose file, so that of 1.1.0 serves for it. */
    private void deployByHand(Release release) throws Exception {
        Release withCompose = release.name().equals("1.0.0") ? Release.named("1.1.0") : release;
        projects.write("shop/compose.yaml", example(withCompose, "compose.md"));
        projects.run("shop", page("first") + UP, 0, "shop_db", "shop_web");
        projects.write("site/stack.yml",
                withHealthCheck("wget -qO- 127.0.0.1", example(release, "stacks.md")).replace("8080", "8081"));
        projects.run("site", page("first") + DEPLOY, 0, "site_web");
        projects.write("media/song", "first");
        for (String project : List.of("player", "loader")) {
            projects.write(project + "/compose.yaml", SHARING.formatted(project));
        }
        projects.run("player", "osmia network create media; " + UP, 0, "player_player");
        projects.shell("loader").sh("osmia stack up --detach");
        HostCluster.await("the loader has a task", () -> projects.tasks().containsKey("loader_loader"));
    }

    private void followGitAndTags(Release release) throws Exception {
        registry = PrivateRegistry.withPassword(dir.resolve("registry"));
        open.addFirst(registry);
        registry.serve(hosts.engine(1));
        hosts.cluster().logIn(registry);
        layer = Files.readAllBytes(BusyboxRoot.archive(dir.resolve("root")));
        registry.images().push("fixed", layer, "first");
        registry.images().push("moving", layer, "first");
        git = new GitServer(dir.resolve("git"));
        open.addFirst(git);
        git.serve(hosts.cluster().hosts().node(1));

        // Since 1.2.0 the example leaves the rollback to --atomic, which older releases lack.
        String blog = example(release, "git.md").replace("start-first}", "start-first, failure_action: rollback}");
        String commit = git.commit("blog", "compose.yaml", withImage("fixed", blog));
        projects.shell("git")
                .sh("osmia plugin set git seconds=2 polls=60; osmia secret create token token; osmia git add blog "
                        + git.source("blog"));
        osmia.awaits("git ls", commit + " +deployed");
        projects.write("auto/stack.yml",
                withImage("moving", example(release, "automatic-updates.md")).replace("0 4 * * sun", "@every 1s"));
        projects.run("auto", "osmia plugin set images seconds=2; osmia stack deploy -c stack.yml --wait auto", 0,
                "auto_web");
    }

    /** Replaces the example's image by one of the test's registry, whose program fails in a version called bad. */
    private String withImage(String name, String example) {
        return withHealthCheck("test -e /tmp/up", example).replaceFirst("image: .*", Matcher.quoteReplacement("""
                image: %s/%s:latest
                    command: sh -c 'case $$VERSION in bad*) exit 1;; esac; touch /tmp/up; exec sleep 9999'
                    stop_signal: KILL""".formatted(registry.address(), name)));
    }

    /** Without a check, it depends on timing whether a task that crashes replaces a good one first. */
    private static String withHealthCheck(String test, String example) {
        return example.replaceFirst("image: .*",
                "$0\n    healthcheck: {test: '" + test + "', interval: 1s, retries: 30}");
    }

    /** @param day a word that goes into all files and data of this day */
    private void day(String day, boolean hasGit, boolean bothWritersRun) throws Exception {
        composeProject(day);
        backupAndRestore(day);
        stackFile(day);
        projects.run("player", UP, 0);
        projects.run("loader", "osmia stack up --detach", 0);
        if (bothWritersRun) {
            sharingProjects(day);
        }
        if (hasGit) {
            commits(day);
            movedTags(day);
        }
    }

    private void probedService(String day) throws Exception {
        projects.run("probed", "VERSION=" + day + " " + DEPLOY_PROBED, 0, "probed_db");
        projects.run("probed", "VERSION=" + day + " " + DEPLOY_PROBED, 0);
        awaitPrimary(day);
    }

    /** Installs the executor of the running release under another version. The first one still runs the tasks after the upgrade. */
    private void swapExecutor(String day) throws Exception {
        Files.write(dir.resolve("probed/docker.jar"),
                PluginJars.withVersion(projects.home().resolve("plugins/osmia-executor-docker.jar"), "9.0.0." + day));
        projects.run("probed", "osmia plugin update docker.jar", 0);
        osmia.awaits("plugin ls", "9.0.0." + day);
    }

    private void beginDeployment() throws Exception {
        Task former = hosts.task("probed_db");
        Process command = projects.shell("probed").command("VERSION=held exec " + DEPLOY_PROBED).start();
        try {
            hosts.task("probed_db", former);
        } finally {
            command.destroyForcibly();
        }
    }

    private void finishDeployment() throws Exception {
        DeploymentCatalog deployments = OsmiaClient.over(hosts.cluster().manager().channel()).deployments();
        assertThat(deployments.list("probed")).anyMatch(deployment -> !deployment.hasEnded());
        awaitOutput("osmia task exec probed_db.1 cat /tmp/version", "held");
        projects.run("probed", "osmia task exec probed_db.1 touch /tmp/up", 0);
        Awaitility.await().atMost(Node.SOON).untilAsserted(() -> assertThat(deployments.list("probed"))
                .extracting(Deployment::getState).containsOnly(Deployment.State.SUCCEEDED));
        awaitPrimary("held");
    }

    private void awaitPrimary(String version) {
        awaitOutput("osmia task exec probed_db.1 wget -qO- primary.db/version", version);
    }

    private void composeProject(String day) throws Exception {
        projects.run("shop", UP, 0);
        projects.run("shop", page(day) + UP, 0, "shop_web");
        awaitPage(8080, day);
        projects.run("shop", "echo bad >site.conf; osmia stack up --atomic", FAILED_UPDATE, "shop_web");
        awaitPage(8080, day);
        projects.run("shop", page(day) + REDIS + "set tea " + day + "; " + REDIS + "save", 0);
        projects.run("shop", "osmia stack down --wait shop; " + UP, 0, "shop_db", "shop_web");
        awaitTea(day);
    }

    private void backupAndRestore(String day) throws Exception {
        Task saved = hosts.task("shop_db");
        projects.shell("shop").sh("osmia volume backup shop_db.1");
        if (projects.home().equals(Distribution.HOME)) {
            assertThat(hosts.task("shop_db").getId()).isEqualTo(saved.getId());
        } else {
            // Releases up to 1.3.0 stop the task for a backup.
            hosts.task("shop_db", saved);
        }
        awaitTea(day);
        projects.run("shop", REDIS + "flushall; osmia volume restore --overwrite shop_db.1", 0, "shop_db");
        awaitTea(day);
    }

    private void stackFile(String day) throws Exception {
        projects.run("site", DEPLOY, 0);
        projects.run("site", "echo bad >site.conf; " + DEPLOY, FAILED_UPDATE);
        osmia.awaits("service inspect site_web", "rollback completed");
        projects.run("site", page(day) + DEPLOY, 0, "site_web");
        awaitPage(8081, day);
        projects.run("site", page("first") + "osmia stack rollback --wait site", 0, "site_web");
        awaitPage(8081, "first");
    }

    private void sharingProjects(String day) throws Exception {
        projects.run("player", "osmia stack down --wait player; " + UP, 0, "player_player");
        projects.shell("loader").sh("osmia task exec loader_loader.1 sh -c 'echo " + day + " >/media/song'");
        awaitOutput("osmia task exec loader_loader.1 wget -qO- player/song", day);
    }

    private void commits(String day) throws Exception {
        projects.run("git", "osmia git sync blog", 0);
        String override = "services: {web: {environment: {VERSION: %s}}}";
        Map<String, Set<String>> tasks = projects.tasks();
        osmia.awaits("git ls", git.commit("blog", "compose.override.yaml", override.formatted("bad")) + " +failed");
        osmia.awaits("service inspect blog_web", "rollback completed");
        assertThat(projects.tasks()).isEqualTo(tasks);
        osmia.awaits("git ls", git.commit("blog", "compose.override.yaml", override.formatted(day)) + " +deployed");
        awaitOutput("osmia task exec blog_web.2 printenv VERSION", day);
    }

    /** The upgraded leader observes an update whose end the former has not noted, and the next one waits for that. */
    private void awaitObservation() {
        OsmiaClient client = OsmiaClient.over(hosts.cluster().manager().channel());
        Awaitility.await("the end of the observation").atMost(Duration.ofMinutes(6)).pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(client.deployments().list("auto")).allMatch(Deployment::hasEnded));
    }

    private void movedTags(String day) throws Exception {
        if (projects.home().equals(Distribution.HOME)) {
            awaitObservation();
        }
        Map<String, Set<String>> tasks = projects.tasks();
        registry.images().push("moving", layer, "bad-" + day);
        osmia.awaits("problem ls", "image-update-failed");
        osmia.awaits("service inspect auto_web", "rollback completed");
        assertThat(projects.tasks()).isEqualTo(tasks);
        registry.images().push("moving", layer, day);
        awaitOutput("osmia task exec auto_web.1 printenv VERSION", day);
        osmia.awaits("service inspect auto_web", "update completed");
        osmia.awaits("problem ls", "(?s)\\A(?!.*image-update-failed)");
    }

    private void awaitPage(int port, String text) {
        awaitOutput("curl -s -m 5 --noproxy '*' http://127.0.0.1:" + port, text);
    }

    private void awaitTea(String value) {
        awaitOutput(REDIS + "get tea", value);
    }

    /** Without a health check, a task counts as running before its server listens. */
    private void awaitOutput(String command, String output) {
        Awaitility.await(command).atMost(Node.SOON).pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(projects.shell("shop").sh(command)).isEqualTo(output));
    }

    private static String page(String text) {
        return "echo 'server { return 200 " + text + "; }' >site.conf; ";
    }

    /** The first YAML block of a page. */
    private static String example(Release release, String page) throws IOException {
        return Pattern.compile("(?s)```yaml[^\n]*\n(.*?)```")
                .matcher(Files.readString(release.home().resolve("doc/" + page)))
                .results().findFirst().orElseThrow().group(1);
    }
}
