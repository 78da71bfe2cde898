package io.osmia.itests.docker;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivatePodman;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Distribution.Result;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.harness.Wanted;
import io.osmia.itests.network.HostCluster;
import io.osmia.wire.swarmkit.JoinTokens;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The ways to the Docker API, with a manager on Docker and a worker on Podman. The {@code docker} command of this machine uses
 * the socket of a task through {@code /proc/PID/root}.
 */
@ExtendWith({NodeLogs.class, SharedCluster.class})
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("engine")
class DockerSocketsIT {

    private static final String SOCKET = "/var/run/docker.sock";
    private static final String MOUNT = "type=bind,source=" + SOCKET + ",target=" + SOCKET;
    private static final int MANAGER = 1;
    private static final int WORKER = 2;

    @TempDir(factory = OnDisk.class)
    private static Path dir;

    private static HostCluster cluster;
    private static PrivateDocker docker;
    private static PrivatePodman podman;

    @BeforeAll
    static void start() throws Exception {
        Wanted.command("docker", "docker.io");
        cluster = new HostCluster(dir, 2);
        docker = cluster.own(PrivateDocker.startOn(cluster.hosts().node(MANAGER)));
        podman = cluster.own(PrivatePodman.startOn(cluster.hosts().node(WORKER)));
        cluster.with(MANAGER, "io.osmia.executor.docker.cfg", "host = " + docker.host() + "\npull = never\n")
                .with(MANAGER, "io.osmia.node.cfg", "listen.docker = 0.0.0.0:2376\n")
                .with(WORKER, "io.osmia.executor.podman.cfg", "socket = " + podman.socket() + "\n")
                .with(WORKER, "io.osmia.node.cfg", "executor = podman\n")
                .start(JoinTokens::getWorker);
        cluster.osmia("cluster", "update", "--heartbeat-period", "40s");
        ok(local(MANAGER), "docker network create -d overlay --attachable back");
        create("admin", MANAGER, "--read-only");
        create("agent", WORKER, "");
        create("reader", WORKER, "--label osmia.docker-socket=viewer");
        List.of("admin", "agent", "reader").forEach(service -> cluster.awaitRunning(service, 1));
    }

    @AfterAll
    static void end() {
        if (cluster != null) {
            cluster.close();
        }
    }

    private static void create(String name, int host, String flags) throws Exception {
        ok(local(MANAGER), "docker service create -d --no-resolve-image --stop-grace-period 0s --network back --name "
                + name + " --constraint node.hostname==n" + host + " --mount " + MOUNT + " " + flags + " "
                + docker.image() + " sleep 100000");
    }

    @Test
    void theSocketOfTheStateDirectoryIsTheOwnersAndAWorkerRefuses() throws Exception {
        String osmia = "osmia -s " + cluster.on(MANAGER).socket();

        assertThat(ok("", "eval \"$(" + osmia + " docker env)\"; docker node ls --format {{.Hostname}}"))
                .isEqualTo("n1\nn2");
        assertThat(ok("", osmia + " docker context >&2 && " + osmia + " docker context >&2"
                + " && docker -c osmia service ls --format {{.Name}}")).contains("admin");
        assertThat(Files.getPosixFilePermissions(cluster.on(MANAGER).stateDir().resolve("docker.sock")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(run(local(WORKER), "docker service ls").err()).contains("This node is not a swarm manager");
    }

    @Test
    void theTlsPortKnowsRolesRevocationAndAudit() throws Exception {
        String olaf = certified("olaf", "operator");
        String vera = certified("vera", "viewer");

        ok("", olaf + "echo x | docker config create by-olaf -");
        assertThat(ok("", vera + "docker config ls")).contains("by-olaf");
        assertThat(run("", vera + "docker config rm by-olaf").err()).contains("PermissionDenied");
        assertThat(
                run("", olaf + "mkdir anonymous; cp olaf/ca.pem anonymous; DOCKER_CERT_PATH=anonymous docker version")
                        .code())
                .isNotZero();
        assertThat(ok("", remote("olaf") + " context far >&2 && docker -c far config ls")).contains("by-olaf");
        assertThat(cluster.osmia("audit", "--name", "olaf")).contains("docker", "Control.CreateConfig", "by-olaf");

        cluster.osmia("cluster", "certificate", "--revoke", "olaf");
        assertThat(run("", olaf + "docker config ls").err()).contains("PermissionDenied");
    }

    /** Issues a certificate, and returns the commands that make {@code docker} use it. */
    private static String certified(String name, String role) throws Exception {
        cluster.osmia("cluster", "certificate", name, dir.resolve(name).toString(), "--role", role);
        return "eval \"$(" + remote(name) + " env)\"; ";
    }

    private static String remote(String name) {
        return "osmia --host " + cluster.hosts().address(MANAGER) + ":4242 --certificates " + name + " docker";
    }

    @Test
    void aTaskOnAManagerGetsTheSwarmAndTheEngine() throws Exception {
        String socket = inside("admin");

        assertThat(ok(socket, "docker service inspect admin --format '{{json .Spec.Labels}}'")).isEqualTo("{}");
        assertThat(ok(socket, "docker info --format '{{.Name}} {{.Swarm.ControlAvailable}} {{.Images}}'"))
                .matches("n1 true [1-9]");
        ok(socket, "docker network create -d overlay wide && docker volume create near");
        assertThat(ok(socket, "docker network ls --format '{{.Name}} {{.Scope}}'").lines())
                .contains("wide swarm", "none local");
        assertThat(docker.get("/volumes")).contains("near");
        ok(socket, "docker network rm wide && docker volume rm near");
        assertThat(cluster.osmia("audit", "--object", "wide")).contains("admin." + task("admin").getId());
        assertOwnContainer("admin");
        assertEngineRoutes("admin");
    }

    @Test
    void aTaskOnAManagerRunsAContainerInANetworkOfTheCluster() throws Exception {
        String socket = inside("admin");
        assertThat(ok(socket,
                "docker run --name member --network back " + docker.image() + " nslookup -type=a tasks.agent."))
                .contains(HostCluster.address(task("agent")));
        assertThat(ok(socket, "docker inspect -f '{{.Node.Name}} {{.NetworkSettings.Networks.back.IPAddress}}' member"))
                .startsWith("n1 10.");
        String list = "docker ps -a --format '{{.Names}} {{.Networks}}'";
        assertThat(ok(socket, list)).contains("member back").doesNotContain(".network");
        assertThat(ok(socket, "docker network disconnect back member && " + list)).doesNotContain("member back");
        ok(socket, "docker rm member");
    }

    @ParameterizedTest
    @ValueSource(strings = {"admin", "agent"})
    void aTaskConnectsAContainerOfItsEngine(String service) throws Exception {
        assertThat(ok(inside(service), "docker run -d --name guest --stop-signal KILL " + docker.image()
                + " sleep 100000"
                + " && docker network connect back guest && docker exec guest ip -o addr && docker rm -f guest"))
                .contains("osm0");
    }

    @Test
    void aTaskOnAManagerGetsTheEventsOfBoth() throws Exception {
        Path seen = dir.resolve("events");
        Process events =
                new ProcessBuilder("docker", "-H", "unix://" + inside("admin"), "events", "--format", "{{.Type}}")
                        .redirectOutput(seen.toFile()).start();
        try {
            await("both have sent events", () -> {
                ok(inside("admin"), "docker volume create seen && docker volume rm seen"
                        + " && echo x | docker config create b - && docker config rm b");
                return Files.readAllLines(seen).containsAll(List.of("volume", "config"));
            });
        } finally {
            events.destroy();
        }
    }

    @Test
    void aTaskOnAWorkerGetsTheEngineAndTheNetworksOfTheNode() throws Exception {
        String socket = inside("agent");

        assertThat(run(socket, "docker service ls").err()).contains("This node is not a swarm manager");
        assertThat(ok(socket, "docker info --format '{{.Swarm.NodeID}} {{.Swarm.ControlAvailable}}'"))
                .isEqualTo(task("agent").getNodeId() + " false");
        assertThat(ok(socket, "docker network inspect back --format '{{.Scope}} {{.Ingress}}'"))
                .isEqualTo("swarm false");
        assertThat(ok(socket, "docker network ls --format {{.Name}}").lines()).contains("back");
        assertThat(run(socket, "docker create --network back " + docker.image()).err())
                .contains("from a worker", "docker network connect");
        assertOwnContainer("agent");
        assertEngineRoutes("agent");
    }

    @Test
    void aViewerReadsTheSwarmFromAWorkerAndNothingElse() throws Exception {
        String socket = inside("reader");

        assertThat(ok(socket, "docker service ps admin --format {{.Node}}")).isEqualTo("n1");
        assertThat(run(socket, "docker swarm join-token -q manager").out()).doesNotContain("SWMTKN");
        assertThat(run(socket, "docker service rm admin").err()).contains("read-only");
        assertThat(ok(socket, "docker ps -q")).isEmpty();
        assertThat(ok(socket, "docker service inspect admin"))
                .contains("Image").doesNotContain("Command", "Args", "Mounts");
        assertThat(run(socket, "docker config ls").err()).contains("not allowed on a task's socket");
        assertThat(run(socket, "docker service logs admin").err()).contains("not allowed on a task's socket");
        assertThat(run(socket, "docker container inspect " + container("agent")).err()).contains("No such container");
        assertThat(cluster.osmia("audit", "--name", task("reader").getId()))
                .containsPattern("task +Audit.Refuse +DELETE /v[\\d.]+/services/admin +PERMISSION_DENIED")
                .containsPattern("task +Audit.Refuse +GET /v[\\d.]+/containers/");
        assertOwnContainer("reader");
    }

    @Test
    void theSocketsOutliveRestartsOfTheirNodes() throws Throwable {
        List<String> before = List.of(container("admin"), container("agent"), container("reader"));

        for (int host : List.of(WORKER, MANAGER, WORKER)) {
            cluster.whileStopped(host, () -> {});
        }

        await("the viewer reads", () -> run(inside("reader"), "docker service ls").code() == 0);
        await("the worker's other socket answers",
                () -> run(inside("agent"), "docker ps --format {{.Networks}}").out().contains("back"));
        assertThat(ok(inside("admin"), "docker node ls --format {{.Hostname}}")).isEqualTo("n1\nn2");
        assertEngineRoutes("agent");
        assertThat(List.of(container("admin"), container("agent"), container("reader"))).isEqualTo(before);
    }

    @Test
    void aChangeOfTheLabelReplacesTheTaskAndItsSocket() throws Exception {
        create("changing", WORKER, "");
        cluster.awaitRunning("changing", 1);
        Task first = task("changing");
        Path folder = cluster.on(WORKER).stateDir().resolve("worker/sockets").resolve(first.getId());
        assertThat(Files.getPosixFilePermissions(folder.resolve("docker.sock")))
                .isEqualTo(Files.getPosixFilePermissions(podman.socket()));

        ok(local(MANAGER), "docker service update -d --label-add osmia.docker-socket=engine changing");

        await("a new task runs", () -> cluster.running("changing").stream()
                .anyMatch(task -> !task.getId().equals(first.getId())));
        await("the former socket is deleted", () -> !Files.exists(folder));
        assertThat(Files.isSameFile(Path.of(inside("changing")), podman.socket())).isTrue();
    }

    /** As Portainer's agent and Caddy find it: by the host name, and by the id in the path of the file with that name. */
    private static void assertOwnContainer(String service) throws Exception {
        Task task = task(service);
        String process = "/proc/" + task.getStatus().getContainer().getPid();
        for (String name : List.of("$(cat " + process + "/root/etc/hostname)",
                "$(grep /etc/hostname " + process + "/mountinfo | grep -o '[0-9a-f]\\{64\\}')")) {
            assertThat(ok(inside(service), "docker container inspect " + name
                    + " --format '{{.Id}} {{.NetworkSettings.Networks.back.IPAddress}}'"))
                    .isEqualTo(container(service) + " " + HostCluster.address(task));
        }
    }

    /** A list, an upgraded connection whose input ends first, and a chunked body beyond the limit of swarm routes. */
    private static void assertEngineRoutes(String service) throws Exception {
        String socket = inside(service);
        String self = task(service).getId();
        assertThat(ok(socket, "docker ps --format '{{.Names}} {{.Networks}}'")).contains(self + " back")
                .doesNotContain(".network");
        assertThat(ok(socket, "head -c 3000000 /dev/zero | docker exec -i " + self + " wc -c"))
                .isEqualTo("3000000");
        assertThat(ok(socket, "head -c 6000000 /dev/zero > big; id=$(docker create --network none " + docker.image()
                + " true) && docker cp big $id:/big >&2 && docker cp $id:/big - | tar xO | wc -c && docker rm $id >&2"))
                .isEqualTo("6000000");
    }

    private static Task task(String service) {
        return cluster.running(service).getLast();
    }

    private static String container(String service) {
        return task(service).getStatus().getContainer().getContainerId();
    }

    private static String local(int host) {
        return cluster.on(host).stateDir().resolve("docker.sock").toString();
    }

    private static String inside(String service) {
        return "/proc/" + task(service).getStatus().getContainer().getPid() + "/root" + SOCKET;
    }

    /** Runs a script on the client's machine. Without a socket, the script has to choose the host itself. */
    private static Result run(String socket, String script) throws Exception {
        List<String> command = new ArrayList<>(cluster.hosts().node(cluster.hosts().client()));
        command.addAll(List.of("timeout", "60", "bash", "-c", "cd \"$0\" && { " + script + "; }", dir.toString()));
        return Distribution.run(Map.of(
                "DOCKER_HOST", socket.isEmpty() ? "" : "unix://" + socket,
                "DOCKER_CONFIG", dir.resolve("client").toString(),
                "NO_PROXY", "*",
                "PATH", Path.of(Distribution.launcher()).getParent() + ":" + System.getenv("PATH")), command);
    }

    private static String ok(String socket, String script) throws Exception {
        Result result = run(socket, script);
        assertThat(result.code()).as("%s: %s%s", script, result.out(), result.err()).isZero();
        return result.out().strip();
    }
}
