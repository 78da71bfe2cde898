package io.osmia.itests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.LongTest;
import io.osmia.itests.dashboard.PageSocket;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.network.HostCluster;
import io.osmia.itests.network.Images;
import io.osmia.itests.updates.GitServer;
import io.osmia.model.TaskFacts;
import io.osmia.wire.osmia.DeployStackRequest;
import io.osmia.wire.osmia.StacksGrpc;
import io.osmia.wire.swarmkit.Task;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One table of mounts and events, through each way to deploy a file. The second machine has Docker, and the third Podman. */
@LongTest
@ExtendWith({NodeLogs.class, SharedCluster.class})
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class DataFrontsIT {

    private static final List<String> FRONTS = List.of("deploy", "up", "docker", "grpc", "dashboard", "git");

    /** By the key of each service, its rows after a crash and a drain; none if it leaves the drained node. */
    private static final Map<String, Integer> ROWS =
            Map.of("named", 3, "folder", 3, "device", 3, "empty", 0, "cache", 0, "image", 0);

    private static final String FILE = """
            version: "3.8"
            x-task: &task
              image: localhost/fronts
              command: [sh, -c, "echo row >>/data/rows; trap exit TERM; sleep 9999 & wait"]
              networks: [host]
              deploy: {restart_policy: {condition: any, delay: 1s}}
            services:
              named: {<<: *task, volumes: ["named:/data"]}
              folder: {<<: *task, volumes: ["%1$s/folder:/data"]}
              device: {<<: *task, volumes: ["device:/data"]}
              empty: {<<: *task, image: %2$s, command: [sh, -c, "trap exit TERM; sleep 9999 & wait"], volumes: ["empty:/data"]}
              cache:
                <<: *task
                image: %2$s
                command: [sh, -c, "touch /var/cache/app/page; trap exit TERM; sleep 9999 & wait"]
                volumes: ["cache:/var/cache/app"]
              image: *task
            volumes:
              named: {name: "%3$s"}
              device: {driver_opts: {type: none, o: bind, device: "%1$s/device"}}
              empty: {}
              cache: {}
            networks: {host: {external: true}}
            """;

    @TempDir(factory = OnDisk.class)
    private static Path dir;

    private static VolumeHosts hosts;
    private static HostCluster cluster;
    private static GitServer git;

    @BeforeAll
    static void threeMachines() throws Exception {
        hosts = new VolumeHosts(dir, 3);
        hosts.cluster().with("io.osmia.registries.cfg", "resolve = false\n");
        cluster = hosts.start();
        hosts.osmia("cluster update --heartbeat-period 40s");
        for (int host = 1; host <= 3; host++) {
            new Images(hosts.engine(host), dir).buildWithVolumes("localhost/fronts",
                    Files.createDirectories(dir.resolve("image/data")).getParent(), "/data");
        }
        git = new GitServer(dir.resolve("git"));
        git.serve(cluster.hosts().node(1));
        hosts.osmia("secret create token " + git.file("token"));
    }

    @AfterAll
    static void end() {
        git.close();
        hosts.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void eachFrontGivesTheSameResults(int host) throws Exception {
        String others = "n1 n" + (5 - host);
        hosts.osmia("node pause " + others);
        for (String front : FRONTS) {
            cluster.hosts().sh(host,
                    "mkdir -p %1$s/folder %1$s/device".formatted(hosts.ownFolder().resolve(front + host)));
            assertThat(deploy(front, host, front + host + "-rows")).as(front).doesNotContain("would start on");
        }
        Map<String, Task> tasks = new TreeMap<>();
        for (String front : FRONTS) {
            ROWS.keySet().forEach(key -> tasks.put(front + host + "_" + key, hosts.task(front + host + "_" + key)));
        }
        hosts.osmia("node activate " + others);

        for (Task task : tasks.values()) {
            hosts.crash(task);
        }
        tasks.replaceAll((service, task) -> hosts.task(service, task));
        tasks.forEach(
                (service, task) -> assertThat(cluster.hostOf(task)).as("%s after a crash", service).isEqualTo(host));
        for (String front : FRONTS) {
            hosts.awaitOutput("task exec " + front + host + "_image.1 cat /data/rows", "row row");
            assertThat(deploy(front, host, "renamed")).as(front).contains("would start on renamed");
        }

        assertThat(hosts.refusal("node drain n" + host)).contains("--move-volumes");
        hosts.osmia("node drain --allow-unavailable n" + host);
        List<String> waiting = new ArrayList<>();
        for (Map.Entry<String, Task> service : tasks.entrySet()) {
            if (ROWS.getOrDefault(service.getKey().split("_", 2)[1], 0) > 0) {
                hosts.awaitOutput("task why " + service.getKey() + ".1", "the task waits for its");
                assertThat(cluster.running(service.getKey())).noneMatch(TaskFacts::isRunning);
                waiting.add(service.getKey());
            } else {
                assertThat(cluster.hostOf(hosts.task(service.getKey(), service.getValue()))).as(service.getKey())
                        .isNotEqualTo(host);
            }
        }
        hosts.osmia("node activate n" + host);
        for (String service : waiting) {
            hosts.awaitOutput("task exec " + service + ".1 cat /data/rows", "row row row");
        }
        hosts.osmia("git rm git" + host);
        cluster.removeServices();
    }

    /** Returns what the front answers, also if it refuses. */
    private static String deploy(String front, int host, String volume) throws Exception {
        String stack = front + host;
        String text = FILE.formatted(hosts.ownFolder().resolve(stack), PrivateDocker.IMAGE, volume);
        Path file = Files.writeString(Files.createDirectories(dir.resolve(stack)).resolve("compose.yaml"), text);
        return switch (front) {
            case "deploy" -> cluster.manager().cli("stack", "deploy", "-d", "-c", file.toString(), stack).err();
            case "up" -> cluster.manager().cli("stack", "up", "-d", "-f", file.toString(), "-p", stack).err();
            case "docker" -> hosts.docker("stack deploy --resolve-image never -c " + file + " " + stack);
            case "grpc" -> byApi(stack, text);
            case "dashboard" -> byPage(stack, text);
            default -> byGit(stack, text, volume.equals("renamed"));
        };
    }

    private static String byApi(String stack, String text) {
        try {
            return StacksGrpc.newBlockingStub(cluster.manager().channel())
                    .deployStack(DeployStackRequest.newBuilder().setStack(stack)
                            .addStackFiles("stack.yml").putFiles("stack.yml", ByteString.copyFromUtf8(text)).build())
                    .getWarningsList().toString();
        } catch (StatusRuntimeException refusal) {
            return String.valueOf(refusal.getMessage());
        }
    }

    private static String byPage(String stack, String text) throws Exception {
        String request =
                "{'stack':'%s','action':'DEPLOY','files':{'stack.yml':'%s'},'fingerprint':%s}".replace('\'', '"');
        String content = Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
        String link = cluster.osmia("dashboard").strip();
        try (LoopbackRelay _ = new LoopbackRelay(cluster.hosts().node(1), URI.create(link).getPort());
                HttpClient http = HttpClient.newHttpClient();
                PageSocket page = new PageSocket(PageSocket.Login.at(http, link))) {
            JsonObject plan = page.call("Page/Stack", request.formatted(stack, content, "null"));
            return plan.toString().contains("would start on") ? plan.toString()
                    : page.call("Page/Stack",
                            request.formatted(stack, content, plan.getAsJsonObject("message").get("fingerprint")))
                            .toString();
        }
    }

    private static String byGit(String stack, String text, boolean exists) throws Exception {
        git.commit(stack, "stack.yml", text);
        String line = exists ? "git sync " + stack : "git add " + stack + " " + git.source(stack) + " --file stack.yml";
        Distribution.Result result = cluster.manager().cli(line.split(" "));
        return result.out() + result.err();
    }
}
