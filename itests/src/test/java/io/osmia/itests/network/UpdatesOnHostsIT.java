package io.osmia.itests.network;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import com.google.gson.Gson;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Distribution.Result;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.harness.Wanted;
import io.osmia.wire.swarmkit.JoinTokens;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Walks the manual's pages on updates and plans with containers on three machines, once with flags and once with a
 * stack file.
 */
@LongTest
@ExtendWith({NodeLogs.class, SharedCluster.class})
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class UpdatesOnHostsIT {

    private static final String SERVER = "echo $VERSION > /tmp/index.html; exec httpd -f -h /tmp";
    private static final String CHECK = "wget -q -O /dev/null 127.0.0.1";

    private static final String STACK = """
            version: "3.8"
            services:
              web:
                image: %1$s
                command: [sh, -c, "%2$s"]
                environment: {VERSION: %3$s}
                healthcheck: {test: %4$s, interval: 1s, start_period: 2m}
                stop_signal: SIGKILL
                ports: ["8082:80"]
                depends_on: [db]
                deploy:
                  replicas: 3
                  update_config: {monitor: 1s}
                  labels: %5$s
              db:
                image: %1$s
                command: sleep 100000
                stop_signal: SIGKILL
                deploy:
                  labels: {osmia.on-node-lost: keep}
                  placement: {constraints: [node.labels.db == stack]}
            """;

    @TempDir(factory = OnDisk.class)
    private static Path dir;

    private static final List<AutoCloseable> OPEN = new ArrayList<>();
    private static HostCluster cluster;
    private static PrivateDocker engine;

    /** Either flags or stack; it begins the names of the services. */
    private String way = "";
    private String web = "";
    private String db = "";

    @BeforeAll
    static void threeMachines() throws Exception {
        Wanted.command("docker", "docker.io");
        Wanted.command("curl", "curl");
        cluster = new HostCluster(dir, 3);
        OPEN.add(cluster);
        engine = PrivateDocker.start();
        OPEN.add(engine);
        cluster.with("io.osmia.executor.docker.cfg", "host = " + engine.host() + "\npull = never\n")
                .start(JoinTokens::getWorker);
    }

    @AfterAll
    static void end() {
        Closing.drain(OPEN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"flags", "stack"})
    void eachItemWorksAsTheManualSays(String way) throws Throwable {
        this.way = way;
        web = way + "_web";
        db = way + "_db";
        startOrder();
        canary();
        history();
        blueGreen();
        drainAndRebalance();
        silentNode();
        osmia("service rm " + web + " " + db);
    }

    private void startOrder() throws Exception {
        if (isStack()) {
            succeed(deploy("v1", Map.of(), "--detach"));
        } else {
            osmia("network create flags_default");
            succeed(cluster.manager().cli("service", "create", "--name", web, "--replicas", "3", "--env", "VERSION=v1",
                    "--network", "flags_default", "--publish", "8081:80", "--depends-on", db, "--health-cmd", CHECK,
                    "--health-interval", "1s", "--health-start-period", "2m", "--stop-signal", "SIGKILL",
                    "--update-monitor", "1s", "--no-resolve-image", engine.image(), "sh", "-c", SERVER));
            osmia("service create --name " + db + " --network flags_default --on-node-lost keep"
                    + " --constraint node.labels.db==flags --stop-signal SIGKILL --no-resolve-image " + engine.image()
                    + " sleep 100000");
        }
        await("web waits", () -> osmia("service ps " + web).contains("waiting for service " + db));
        for (String worker : List.of("n2", "n3")) {
            osmia("node update --label-add db=" + way + " " + worker);
        }
        cluster.awaitRunning(web, 3);
        awaitAnswers("v1");
    }

    private void canary() throws Throwable {
        Set<String> old = Load.ids(cluster, web);
        Map<String, String> labels = Map.of("osmia.update.canary", "1");
        Result plan = update("v2", labels, "--plan");
        assertThat(plan.code()).as(plan.err()).isEqualTo(6);
        assertThat(plan.out()).contains("1 created, 0 replaced, 0 stopped", "then the update waits");
        assertThat(succeed(update("v2", labels, "--wait")).err()).contains("waiting for promotion of the canaries");
        awaitAnswers("v1", "v2");
        assertThat(osmia("service ls")).containsPattern(web + " .* 4/3 +waiting for promotion");
        assertThat(osmia("service ps " + web)).containsOnlyOnce("canary");
        assertThat(osmia("service inspect " + web)).contains("waiting for promotion of the canaries");

        osmia("service rollback --wait " + web);
        awaitAnswers("v1");
        assertThat(Load.ids(cluster, web)).isEqualTo(old);

        succeed(update("v2", labels, "--wait"));
        cluster.whileStopped(1, () -> awaitAnswers("v1", "v2"));
        cluster.awaitUpdate(web, "waiting for promotion");
        assertThat(Load.ids(cluster, web)).hasSize(4).containsAll(old);
        assertThat(cli("service promote --plan " + web).out()).contains("0 created, 2 replaced, 1 stopped");
        osmia("service promote --wait " + web);
        awaitAnswers("v2");

        succeed(update("v3", Map.of("osmia.update.canary", "2", "osmia.update.promote-after", "2s"), "--wait"));
        awaitAnswers("v3");
    }

    private void blueGreen() throws Exception {
        Set<String> blue = Load.ids(cluster, web);
        Map<String, String> labels = Map.of("osmia.update.order", "blue-green");
        succeed(update("v4", labels, "--wait"));
        await("the preview answers",
                () -> cli("task exec " + db + ".1 wget -q -O - preview." + web).out().equals("v4\n"));
        assertThat(osmia("task exec " + db + ".1 wget -q -O - " + web)).isEqualTo("v1");
        assertThat(answers()).containsExactly("v1");

        docker("service update --detach --label-add osmia.promote=now " + web);
        awaitAnswers("v4");
        assertThat(docker("service ls")).containsPattern(web + " .* 3/3");
        docker("service rollback --detach " + web);
        awaitAnswers("v1");
        cluster.awaitUpdate(web, "rollback completed");
        assertThat(Load.ids(cluster, web)).isEqualTo(blue);

        succeed(update("v4", labels, "--wait"));
        osmia("service promote --wait " + web);
        assertThat(Load.ids(cluster, web)).hasSize(6);
        osmia("service update --update-keep-old 0s " + web);
        cluster.awaitRunning(web, 3);
        assertThat(answers()).containsExactly("v4");
    }

    private void history() throws Exception {
        assertThat(osmia("service history " + web)).contains("(current)", "administrator@");
        osmia("service rollback --to 1 --wait " + web);
        awaitAnswers("v1");
    }

    private void drainAndRebalance() throws Exception {
        succeed(update("v4", Map.of("osmia.min-running", "100%"), "--wait"));
        assertThat(cli("cluster what-if --any-one-down").out()).contains("can fail without a service losing replicas");
        assertThat(cli("cluster what-if --drain n2 --drain n3").code()).as("db needs a worker").isEqualTo(7);
        String node = "n" + cluster.running(web).stream().mapToInt(cluster::hostOf).max().orElseThrow();
        assertThat(cli("node drain --plan " + node).out()).contains("3 now, at least 3 during the change");
        osmia("node drain --wait --deadline 5m " + node);
        assertThat(answers()).containsExactly("v4");
        osmia("node activate " + node);

        assertThat(cli("service rebalance --plan " + web).code()).isEqualTo(6);
        osmia("service rebalance --wait " + web);
        assertThat(cluster.running(web)).map(cluster::hostOf).containsExactlyInAnyOrder(1, 2, 3);
    }

    private void silentNode() throws Throwable {
        cluster.awaitRunning(db, 1);
        Task kept = cluster.running(db).getFirst();
        int host = cluster.hostOf(kept);
        cluster.whileStopped(host, () -> await("the task of web is replaced",
                () -> cluster.running(web).stream().filter(task -> cluster.hostOf(task) != host).count() == 3));
        await("db goes on", () -> cli("task exec " + db + ".1 true").code() == 0);
        assertThat(Load.ids(cluster, db)).containsExactly(kept.getId());
    }

    private boolean isStack() {
        return way.equals("stack");
    }

    /** Sets the version and the labels of web. */
    private Result update(String version, Map<String, String> labels, String flag) throws Exception {
        if (isStack()) {
            return deploy(version, labels, flag);
        }
        List<String> words =
                new ArrayList<>(List.of("service", "update", web, "--env-add", "VERSION=" + version, flag));
        labels.forEach((key, value) -> words.addAll(List.of(key.replace("osmia.", "--").replace('.', '-'), value)));
        return cluster.manager().cli(words.toArray(String[]::new));
    }

    private static Result deploy(String version, Map<String, String> labels, String... flags)
            throws Exception {
        Path file = Files.writeString(dir.resolve("stack.yml"), STACK.formatted(
                engine.image(), SERVER.replace("$", "$$"), version, CHECK, new Gson().toJson(labels)));
        return cli("stack deploy --resolve-image never -c " + file + " stack " + String.join(" ", flags));
    }

    private static Result cli(String command) {
        return cluster.manager().cli(command.split(" "));
    }

    private static String osmia(String command) {
        return succeed(cli(command)).out().strip();
    }

    private static String docker(String command) throws Exception {
        return succeed(
                Distribution.run(Map.of("DOCKER_HOST", "unix://" + cluster.on(1).stateDir().resolve("docker.sock")),
                        List.of(("docker " + command).split(" "))))
                .out();
    }

    private static Result succeed(Result result) {
        assertThat(result.code()).as("%s%s", result.out(), result.err()).isZero();
        return result;
    }

    private void awaitAnswers(String... versions) {
        await(List.of(versions) + " answer", () -> answers().equals(Set.of(versions)));
    }

    /** The versions that answer at the published port; a node takes the tasks in turn. */
    private Set<String> answers() throws Exception {
        String url = "http://" + cluster.hosts().address(2) + (isStack() ? ":8082" : ":8081");
        Set<String> answers = new TreeSet<>();
        for (int request = 0; request < 8; request++) {
            answers.add(cluster.hosts().get(url).strip());
        }
        return answers;
    }
}
