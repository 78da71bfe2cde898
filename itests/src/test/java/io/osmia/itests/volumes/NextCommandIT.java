package io.osmia.itests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.client.DeploymentCatalog;
import io.osmia.client.OsmiaClient;
import io.osmia.engines.BusyboxRoot;
import io.osmia.engines.PrivateDocker;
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
import io.osmia.itests.network.Hosts;
import io.osmia.itests.network.Images;
import io.osmia.itests.problems.Operator;
import io.osmia.itests.updates.GitServer;
import io.osmia.model.TaskFacts;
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
import java.util.stream.Collectors;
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

    /** A task is healthy when the folder has a file with the name of its version. */
    private static final String GATED = """
            services:
              web:
                image: busybox
                command: sh -c 'echo $VERSION >/tmp/index.html; exec httpd -f -h /tmp'
                stop_signal: KILL
                ports: ["8080:80"]
                volumes: ["%s:/gate:ro"]
                healthcheck: {test: "test -e /gate/$VERSION", interval: 1s, retries: 1000}
                deploy:
                  replicas: 2
                  update_config: {order: start-first, monitor: 1s}
            """;
    private static final String DEPLOY_GATED = "osmia stack deploy -c stack.yml --resolve-image never front";

    /** The rules of the manual, which admit no port 8080. */
    private static final String UFW = """
            ufw allow from 10.0.5.0/24 to any port 4242,4243 proto tcp
            ufw allow from 10.0.5.0/24 to any port 4789,51820 proto udp
            ufw --force enable
            """;

    /** Counts the packets of tasks that arrive without encryption. */
    private static final String COUNT_CLEAR_TEXT = """
            nft add table inet wire
            nft add counter inet wire clear
            nft add chain inet wire in '{ type filter hook prerouting priority -300; }'
            nft add rule inet wire in iifname eth0 udp dport 4789 counter name clear
            """;

    @TempDir(factory = OnDisk.class)
    private Path dir;

    private final List<AutoCloseable> open = new ArrayList<>();
    private VolumeHosts hosts;
    private PrivateRegistry registry;
    private GitServer git;
    private Operator osmia;
    private byte[] layer;
    private Path home;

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
            write("probed/stack.yml", PROBED);
            probedService("before");
            swapExecutor("before");
            beginDeployment();
        }

        Map<String, Set<String>> tasks = tasks();
        home = Distribution.HOME;
        hosts.cluster().upgrade(1);
        hosts.task("loader_loader");
        assertThat(tasks()).isEqualTo(tasks);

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
        startBehindUfw(Release.named("1.3.0"));
        failOverAndSplit();
        beginUpdate();
        Map<String, Set<String>> tasks = tasks();
        Process visitor = visit();

        home = Distribution.HOME;
        for (int host : List.of(2, 1)) {
            hosts.cluster().upgrade(host);
            awaitClearText();
            assertThat(tasks()).isEqualTo(tasks);
        }
        osmia.awaits("problem ls", "volume-split");
        osmia.awaits("cluster inspect --format json", "osmia.firewall.bypass");
        awaitClearText();
        assertThat(tasks()).isEqualTo(tasks);

        write("gate/second", "");
        osmia.awaits("service inspect front_web", "update completed");
        assertThat(visit(1, 8080)).isEqualTo("second");
        run("front", "VERSION=second " + DEPLOY_GATED, 0);
        eachSlotKeepsItsCopy();
        write("leave", "");
        assertThat(visitor.inputReader().lines()).as("the answers to the visitor").containsOnly("first", "second");

        changedCommands();
    }

    private void startBehindUfw(Release release) throws Exception {
        home = release.home();
        hosts = new VolumeHosts(dir, 2);
        open.addFirst(hosts);
        for (int host : List.of(1, 2)) {
            hosts.cluster().hosts().installUfw(host);
            hosts.cluster().hosts().sh(host, UFW + COUNT_CLEAR_TEXT);
        }
        hosts.cluster().of(release.launcher());
        osmia = new Operator(hosts.start().manager());
        write("gate/first", "");
        write("front/stack.yml",
                GATED.formatted(dir.resolve("gate")).replace("busybox", PrivateDocker.IMAGE));
        // No node becomes DOWN during a slow restart.
        run("front", "osmia cluster update --heartbeat-period 40s", 0);
    }

    /** Each copy of a volume has a file with the id of the task that has created it. */
    private void failOverAndSplit() throws Exception {
        String create = "osmia service create --no-resolve-image --stop-signal KILL --name %s --volume %1$s:/data %s "
                + PrivateDocker.IMAGE + " sh -c 'test -e /data/id || hostname >/data/id; exec sleep 9999'";
        run("front", "osmia node pause n2; " + create.formatted("db", ""), 0, "db");
        Task first = hosts.task("db");
        run("front", "osmia node activate n2; osmia node drain n1", 0, "db");
        assertThat(hosts.cluster().hostOf(hosts.task("db", first))).isEqualTo(2);
        run("front", "osmia node activate n1; " + create.formatted("uploads", "--replicas 2"), 0, "uploads");
        hosts.cluster().awaitRunning("uploads", 2);
        assertThat(hosts.cluster().running("uploads")).map(hosts.cluster()::hostOf).containsOnly(1, 2);
    }

    private void beginUpdate() throws Exception {
        run("front", "VERSION=first " + DEPLOY_GATED + " --wait", 0, "front_web");
        run("front", "VERSION=second " + DEPLOY_GATED, 0, "front_web");
        osmia.awaits("service ps front_web", "STARTING");
        HostCluster.await("both nodes serve the port", () -> (visit(1, 8080) + visit(2, 8080)).equals("firstfirst"));
        awaitClearText();
    }

    /** Asks both nodes from outside until the file "leave" exists, and then prints the distinct answers and errors. */
    private Process visit() throws IOException {
        Hosts machines = hosts.cluster().hosts();
        List<String> command = new ArrayList<>(machines.node(machines.client()));
        command.addAll(List.of("sh", "-c", """
                until [ -e %s ]; do
                    curl -sS -m 5 --noproxy '*' %s:8080 %s:8080 2>&1
                    sleep 0.2
                done | sort -u
                """.formatted(dir.resolve("leave"), machines.address(1), machines.address(2))));
        // It ends with its machine at the latest.
        return new ProcessBuilder(command).start();
    }

    private String visit(int host, int port) throws Exception {
        Hosts machines = hosts.cluster().hosts();
        return machines.get("http://" + machines.address(host) + ":" + port).strip();
    }

    private void awaitClearText() throws Exception {
        String reset = "nft reset counter inet wire clear";
        hosts.cluster().hosts().sh(2, reset);
        HostCluster.await("a request passes between the nodes in clear text", () -> !visit(1, 8080).isEmpty()
                && !hosts.cluster().hosts().sh(2, reset).contains("packets 0 "));
    }

    private void eachSlotKeepsItsCopy() throws Exception {
        for (String slot : List.of("db.1", "uploads.1", "uploads.2")) {
            String read = "osmia task exec " + slot + " cat /data/id";
            String copy = shell("front").sh(read);
            run("front", "osmia service restart --wait " + slot, 0, slot.split("\\.")[0]);
            assertThat(shell("front").sh(read)).isEqualTo(copy);
        }
    }

    /** Under 1.3.0 the drain has succeeded, and the firewall has not been asked. */
    private void changedCommands() throws Exception {
        assertThat(osmia.tries("node drain n2")).matches(refusal -> refusal.code() != 0)
                .extracting(Distribution.Result::err).asString().contains("--move-volumes", "--allow-unavailable");

        run("front", "osmia service update --wait --publish-add 8081:80 front_web", 0, "front_web");
        assertThat(visit(1, 8081)).isEmpty();
        assertThat(visit(1, 8080)).isEqualTo("second");
        hosts.cluster().hosts().sh(1, "ufw allow 8081/tcp");
        HostCluster.await("the admitted port", () -> visit(1, 8081).equals("second"));
        run("front", "osmia cluster update --label-rm osmia.firewall.bypass", 0);
        HostCluster.await("the former port is closed", () -> visit(1, 8080).isEmpty());

        assertThat(Files.readString(Path.of("../CHANGELOG.md"))).contains("`node drain` is refused", "`volume-split`",
                "`cluster update --label-rm osmia.firewall.bypass`", "`cluster update --wireguard`");
    }

    private void start(Release release) throws Exception {
        home = release.home();
        hosts = new VolumeHosts(dir, 1).pullingMissingImages();
        open.addFirst(hosts);
        hosts.cluster().of(release.launcher());
        osmia = new Operator(hosts.start().manager());
        new Images(hosts.engine(1), dir).buildThoseOfTheManual();
        hosts.useRepository(dir);
    }

    /** The manual of 1.0.0 has no Compose file, so that of 1.1.0 serves for it. */
    private void deployByHand(Release release) throws Exception {
        Release withCompose = release.name().equals("1.0.0") ? Release.named("1.1.0") : release;
        write("shop/compose.yaml", example(withCompose, "compose.md"));
        run("shop", page("first") + UP, 0, "shop_db", "shop_web");
        write("site/stack.yml",
                withHealthCheck("wget -qO- 127.0.0.1", example(release, "stacks.md")).replace("8080", "8081"));
        run("site", page("first") + DEPLOY, 0, "site_web");
        write("media/song", "first");
        for (String project : List.of("player", "loader")) {
            write(project + "/compose.yaml", SHARING.formatted(project));
        }
        run("player", "osmia network create media; " + UP, 0, "player_player");
        shell("loader").sh("osmia stack up --detach");
        HostCluster.await("the loader has a task", () -> tasks().containsKey("loader_loader"));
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
        shell("git").sh("osmia plugin set git seconds=2 polls=60; osmia secret create token token; osmia git add blog "
                + git.source("blog"));
        osmia.awaits("git ls", commit + " +deployed");
        write("auto/stack.yml",
                withImage("moving", example(release, "automatic-updates.md")).replace("0 4 * * sun", "@every 1s"));
        run("auto", "osmia plugin set images seconds=2; osmia stack deploy -c stack.yml --wait auto", 0, "auto_web");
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
        run("player", UP, 0);
        run("loader", "osmia stack up --detach", 0);
        if (bothWritersRun) {
            sharingProjects(day);
        }
        if (hasGit) {
            commits(day);
            movedTags(day);
        }
    }

    private void probedService(String day) throws Exception {
        run("probed", "VERSION=" + day + " " + DEPLOY_PROBED, 0, "probed_db");
        run("probed", "VERSION=" + day + " " + DEPLOY_PROBED, 0);
        awaitPrimary(day);
    }

    /** Installs the executor of the running release under another version. The first one still runs the tasks after the upgrade. */
    private void swapExecutor(String day) throws Exception {
        Files.write(dir.resolve("probed/docker.jar"),
                PluginJars.withVersion(home.resolve("plugins/osmia-executor-docker.jar"), "9.0.0." + day));
        run("probed", "osmia plugin update docker.jar", 0);
        osmia.awaits("plugin ls", "9.0.0." + day);
    }

    private void beginDeployment() throws Exception {
        Task former = hosts.task("probed_db");
        Process command = shell("probed").command("VERSION=held exec " + DEPLOY_PROBED).start();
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
        run("probed", "osmia task exec probed_db.1 touch /tmp/up", 0);
        Awaitility.await().atMost(Node.SOON).untilAsserted(() -> assertThat(deployments.list("probed"))
                .extracting(Deployment::getState).containsOnly(Deployment.State.SUCCEEDED));
        awaitPrimary("held");
    }

    private void awaitPrimary(String version) {
        awaitOutput("osmia task exec probed_db.1 wget -qO- primary.db/version", version);
    }

    private void composeProject(String day) throws Exception {
        run("shop", UP, 0);
        run("shop", page(day) + UP, 0, "shop_web");
        awaitPage(8080, day);
        run("shop", "echo bad >site.conf; osmia stack up --atomic", FAILED_UPDATE, "shop_web");
        awaitPage(8080, day);
        run("shop", page(day) + REDIS + "set tea " + day + "; " + REDIS + "save", 0);
        run("shop", "osmia stack down --wait shop; " + UP, 0, "shop_db", "shop_web");
        awaitTea(day);
    }

    private void backupAndRestore(String day) throws Exception {
        Task saved = hosts.task("shop_db");
        shell("shop").sh("osmia volume backup shop_db.1");
        if (home.equals(Distribution.HOME)) {
            assertThat(hosts.task("shop_db").getId()).isEqualTo(saved.getId());
        } else {
            // Releases up to 1.3.0 stop the task for a backup.
            hosts.task("shop_db", saved);
        }
        awaitTea(day);
        run("shop", REDIS + "flushall; osmia volume restore --overwrite shop_db.1", 0, "shop_db");
        awaitTea(day);
    }

    private void stackFile(String day) throws Exception {
        run("site", DEPLOY, 0);
        run("site", "echo bad >site.conf; " + DEPLOY, FAILED_UPDATE);
        osmia.awaits("service inspect site_web", "rollback completed");
        run("site", page(day) + DEPLOY, 0, "site_web");
        awaitPage(8081, day);
        run("site", page("first") + "osmia stack rollback --wait site", 0, "site_web");
        awaitPage(8081, "first");
    }

    private void sharingProjects(String day) throws Exception {
        run("player", "osmia stack down --wait player; " + UP, 0, "player_player");
        shell("loader").sh("osmia task exec loader_loader.1 sh -c 'echo " + day + " >/media/song'");
        awaitOutput("osmia task exec loader_loader.1 wget -qO- player/song", day);
    }

    private void commits(String day) throws Exception {
        run("git", "osmia git sync blog", 0);
        String override = "services: {web: {environment: {VERSION: %s}}}";
        Map<String, Set<String>> tasks = tasks();
        osmia.awaits("git ls", git.commit("blog", "compose.override.yaml", override.formatted("bad")) + " +failed");
        osmia.awaits("service inspect blog_web", "rollback completed");
        assertThat(tasks()).isEqualTo(tasks);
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
        if (home.equals(Distribution.HOME)) {
            awaitObservation();
        }
        Map<String, Set<String>> tasks = tasks();
        registry.images().push("moving", layer, "bad-" + day);
        osmia.awaits("problem ls", "image-update-failed");
        osmia.awaits("service inspect auto_web", "rollback completed");
        assertThat(tasks()).isEqualTo(tasks);
        registry.images().push("moving", layer, day);
        awaitOutput("osmia task exec auto_web.1 printenv VERSION", day);
        osmia.awaits("service inspect auto_web", "update completed");
        osmia.awaits("problem ls", "(?s)\\A(?!.*image-update-failed)");
    }

    /** Runs the commands in a project's folder, and waits until exactly these services have other tasks. */
    private void run(String project, String commands, int exitCode, String... replaced) throws Exception {
        Map<String, Set<String>> before = tasks();
        shell(project).sh(exitCode, commands);
        Awaitility.await(commands).atMost(Node.SOON).untilAsserted(() -> {
            Map<String, Set<String>> after = tasks();
            assertThat(after.keySet()).containsAll(before.keySet())
                    .filteredOn(service -> !after.get(service).equals(before.get(service)))
                    .containsExactlyInAnyOrder(replaced);
        });
    }

    private Map<String, Set<String>> tasks() {
        return hosts.cluster().manager().tasks().stream().filter(TaskFacts::isAlive).collect(Collectors.groupingBy(
                task -> task.getServiceAnnotations().getName(), Collectors.mapping(Task::getId, Collectors.toSet())));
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
                .untilAsserted(() -> assertThat(shell("shop").sh(command)).isEqualTo(output));
    }

    private ProjectShell shell(String project) {
        return new ProjectShell(hosts, 1, dir.resolve(project), home);
    }

    private static String page(String text) {
        return "echo 'server { return 200 " + text + "; }' >site.conf; ";
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(dir.resolve(file).getParent());
        Files.writeString(dir.resolve(file), text);
    }

    /** The first YAML block of a page. */
    private static String example(Release release, String page) throws IOException {
        return Pattern.compile("(?s)```yaml[^\n]*\n(.*?)```")
                .matcher(Files.readString(release.home().resolve("doc/" + page)))
                .results().findFirst().orElseThrow().group(1);
    }
}
