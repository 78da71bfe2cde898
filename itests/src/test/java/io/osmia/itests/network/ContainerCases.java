package io.osmia.itests.network;

import static io.osmia.itests.network.HostCluster.await;
import static io.osmia.itests.network.HostCluster.inside;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import com.google.gson.JsonParser;
import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivatePodman;
import io.osmia.itests.cluster.PluginJars;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Networks of tasks that are containers, of Docker and of Podman. */
abstract class ContainerCases {

    private final HostCluster cluster;
    private final Hosts hosts;
    private final PrivateDocker docker;
    private final PrivateDocker workerDocker;
    private final PrivatePodman podman;

    ContainerCases(HostCluster cluster, PrivateDocker docker, PrivateDocker workerDocker, PrivatePodman podman) {
        this.podman = podman;
        this.workerDocker = workerDocker;
        this.docker = docker;
        this.cluster = cluster;
        this.hosts = cluster.hosts();
    }

    /** Creates a container service that answers each connection to the port with the task's host name. */
    private void container(String name, int port, String... flags) throws Exception {
        cluster.osmia(Stream.of(
                List.of("service", "create", "--name", name, "--image", docker.image(), "--stop-signal", "SIGKILL"),
                List.of(flags),
                List.of("--command", "sh", "--args", "-c", "--args", "exec nc -ll -p " + port + " -e hostname"))
                .flatMap(List::stream).toArray(String[]::new));
    }

    @Test
    void aProxyOnEveryNodeHasItsPortAndItsNetwork() throws Exception {
        cluster.osmia("network", "create", "proxied");
        container("traefik", 80, "--mode", "global", "--network", "proxied", "--network", "bridge", "--hostname",
                "proxy-{{.Node.Hostname}}", "--publish", "published=8443,target=80,mode=host", "--dns", "10.0.0.2");
        cluster.awaitRunning("traefik", NetworkIT.MACHINES);
        for (Task task : cluster.running("traefik")) {
            int host = cluster.hostOf(task);
            await("the task answers",
                    () -> hosts.ask(hosts.client(), hosts.address(host) + ":8443").equals("proxy-n" + host + "\n"));
            await("it reaches the third by name", () -> in(task, "nc", "proxy-n3", "80").equals("proxy-n3"));
            assertThat(in(task, "nslookup", "printer.lan.test", "127.0.0.11")).contains("10.0.9.9");
        }
        String pause = "/containers/json?all=1&filters=%7B%22label%22%3A%5B%22io.osmia.network.task%3D"
                + cluster.running("traefik").stream().filter(task -> cluster.hostOf(task) == 1).findFirst()
                        .orElseThrow().getId()
                + "%22%5D%7D";
        assertThat(docker.get(pause).contains("running")).as("has a pause container").isEqualTo(!docker.hasCdi());
        cluster.osmia("service", "update", "traefik", "--constraint-add", "node.hostname!=n1");
        await("the pause container ends with its task", () -> docker.get(pause).strip().equals("[]"));
    }

    @Test
    void aSwapOfBothExecutorsAndARefusedSettingCostNoRequestAndNoTask(@TempDir Path dir) throws Exception {
        container("swapped", 80, "--mode", "global", "--publish", "8075:80");
        cluster.awaitRunning("swapped", NetworkIT.MACHINES);
        for (Task task : cluster.running("swapped")) {
            await("the task listens", () -> !in(task, "nc", "127.0.0.1", "80").isEmpty());
        }
        Set<String> tasks = Load.ids(cluster, "swapped");

        try (Load load = new Load(hosts, 1, "10.0.5.1:8075", "10.0.5.2:8075", "10.0.5.3:8075")) {
            for (String kind : List.of("docker", "podman")) {
                Path jar = Files.write(dir.resolve(kind + ".jar"),
                        PluginJars.withVersion(PluginJars.shipped("osmia-executor-" + kind + ".jar"), "8.0.0"));
                assertThat(cluster.osmia("plugin", "update", "--all", jar.toString()).lines())
                        .filteredOn(line -> line.contains("8.0.0 is active")).hasSize(NetworkIT.MACHINES);
            }
            assertThat(cluster.manager().cli("plugin", "set", "docker", "pull=if-missing").code()).isNotZero();
            load.awaitSeconds(1);
            assertThat(load.end().failures()).isEmpty();
        }

        assertThat(Load.ids(cluster, "swapped")).isEqualTo(tasks);
        // Each node still starts a task, and sees its end.
        assertThat(cluster.manager().cli("service", "create", "--name", "after-swap", "--mode", "global-job", "--wait",
                docker.image(), "true").code()).isZero();
        cluster.osmia("service", "rm", "swapped", "after-swap");
    }

    @Test
    void aTaskThatWaitsForItsStartIsConnectedAlready() throws Exception {
        assumeFalse(docker.hasCdi(), "without a pause container, the namespace is made by the start");
        cluster.osmia("network", "create", "ahead");
        container("delayed", 80, "--network", "ahead", "--restart-delay", "1h", "--constraint", "node.hostname==n1");
        cluster.awaitRunning("delayed", 1);
        Task first = cluster.running("delayed").getFirst();
        docker.post("/containers/" + first.getStatus().getContainer().getContainerId() + "/kill", "");

        Task next = awaitSuccessor(first);
        await("it has its address", () -> hosts.sh(1, "ip -n osm-t-" + next.getId() + " addr || true")
                .contains(HostCluster.address(next) + "/"));

        cluster.osmia("service", "rm", "delayed");
        await("its containers are gone", () -> !docker.get("/containers/json?all=1").contains(next.getId()));
    }

    /** The first task ignores its stop signal, so its successor waits until the test kills it. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aContainerThatIsPrunedBeforeItsStartIsCreatedAgain(int host) throws Exception {
        String name = "pruned" + host;
        cluster.osmia("network", "create", name);
        cluster.osmia("service", "create", "--name", name, "--network", name, "--constraint", "node.hostname==n" + host,
                "--stop-signal", "SIGCONT", "--stop-grace-period", "1h", docker.image(), "sleep", "3600");
        cluster.awaitRunning(name, 1);
        Task first = cluster.running(name).getFirst();
        cluster.osmia("service", "update", name, "--stop-signal", "SIGKILL", "--env-add", "VERSION=2");
        Task next = awaitSuccessor(first);

        (host == 1 ? docker : podman).delete("/containers/" + name + ".1." + next.getId());
        ProcessHandle.of(first.getStatus().getContainer().getPid()).orElseThrow().destroyForcibly();

        await("another task runs", () -> !Set.of(first.getId()).containsAll(Load.ids(cluster, name)));
        assertThat(Load.ids(cluster, name)).containsExactly(next.getId());
        assertThat(in(cluster.running(name).getFirst(), "ip", "addr")).contains(HostCluster.address(next) + "/");
        cluster.osmia("service", "rm", name);
    }

    private Task awaitSuccessor(Task first) {
        Supplier<Optional<Task>> waiting = () -> cluster.manager().tasks().stream().filter(task -> task.getServiceId()
                .equals(first.getServiceId()) && task.getStatus().getState() == TaskState.READY).findFirst();
        await("its successor is ready", () -> waiting.get().isPresent());
        return waiting.get().orElseThrow();
    }

    @Test
    void aRejectedTaskHasNoMissingOutput() throws Exception {
        container("unbound", 80, "--constraint", "node.hostname==n1", "--restart-max-attempts", "1", "--mount",
                "type=bind,source=/no/such/folder,target=/data");
        await("both attempts are rejected",
                () -> cluster.manager().cli("service", "ps", "--all", "unbound").out().lines()
                        .filter(line -> line.contains("REJECTED")).count() == 2);
        assertThat(cluster.manager().cli("service", "logs", "unbound").code()).isZero();

        cluster.osmia("service", "update", "unbound", "--mount-rm", "/data");
        cluster.awaitRunning("unbound", 1);
        assertThat(cluster.manager().cli("service", "logs", "unbound").code()).isZero();
        cluster.osmia("service", "rm", "unbound");
    }

    @Test
    void aWorkerConnectsAContainerOfItsMachine() throws Exception {
        cluster.osmia("network", "create", "--attachable", "--subnet", "10.77.0.0/24", "visited");
        container("host", 80, "--network", "visited", "--hostname", "host", "--constraint", "node.hostname==n3");
        cluster.awaitRunning("host", 1);
        workerDocker.post("/containers/create?name=guest",
                "{\"Image\": \"" + workerDocker.image() + "\", \"Cmd\": [\"sleep\", \"600\"]}");
        workerDocker.post("/containers/guest/start", "");
        String pid = JsonParser.parseString(workerDocker.get("/containers/guest/json")).getAsJsonObject()
                .getAsJsonObject("State").get("Pid").getAsString();
        Node worker = cluster.on(2);

        assertThat(worker.cli("network", "connect", "visited", "nobody").err())
                .contains("no container nobody runs on this node");
        assertThat(worker.cli("network", "connect", "visited", "guest", "--ip", "10.77.0.99").out())
                .isEqualTo("10.77.0.99\n");
        await("the service answers", () -> Distribution.run(Map.of(),
                List.of("nsenter", "--mount", "--net", "--target", pid, "nc", "host", "80")).out().equals("host\n"));
        assertThat(worker.cli("network", "disconnect", "visited", "guest").code()).isZero();
        assertThat(worker.cli("network", "disconnect", "visited", "guest").err()).contains("is not in network visited");
    }

    private static String in(Task task, String... words) throws Exception {
        return Distribution.run(Map.of(), Stream.concat(inside(task).stream(), Stream.of(words)).toList()).out()
                .strip();
    }

    @Test
    void theNetworksHostAndBridgeAreThoseOfTheMachineAndItsEngine() throws Exception {
        container("exporter", 9100, "--mode", "global", "--network", "host", "--hostname", "on-{{.Node.Hostname}}");
        container("bridged", 80, "--network", "bridge", "--constraint", "node.hostname==n1");
        for (int host = 1; host <= NetworkIT.MACHINES; host++) {
            int machine = host;
            await("machine " + host + " has the port",
                    () -> hosts.ask(machine, "127.0.0.1:9100").equals("on-n" + machine + "\n"));
        }
        cluster.awaitRunning("bridged", 1);
        assertThat(in(cluster.running("bridged").getFirst(), "ip", "addr", "show", "eth0")).contains("inet 172.17.");
    }
}
