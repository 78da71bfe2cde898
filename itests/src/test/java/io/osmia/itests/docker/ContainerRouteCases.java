package io.osmia.itests.docker;

import static io.osmia.itests.docker.OneHost.DOCKER;
import static io.osmia.itests.docker.OneHost.IMAGE;
import static io.osmia.itests.docker.OneHost.PODMAN;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.network.HostCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The routes of one container, and who may use them. */
abstract class ContainerRouteCases {

    private final OneHost host;
    private final DockerHost docker;

    ContainerRouteCases(OneHost host) {
        this.host = host;
        this.docker = host.docker();
    }

    private static String on(int node) {
        return " -e constraint:node==n" + node + " " + IMAGE + " ";
    }

    @ParameterizedTest
    @ValueSource(ints = {DOCKER, PODMAN})
    void anAttachedRunHasInputOutputAndExitCode(int node) throws Exception {
        Distribution.Result run =
                docker.attempt("echo in | docker run --rm -i" + on(node) + "sh -c 'cat; echo err >&2; exit 3'");

        assertThat(run.out()).as(run.err()).isEqualTo("in\n");
        assertThat(run.err()).isEqualTo("err\n");
        assertThat(run.code()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(ints = {DOCKER, PODMAN})
    void theCommandsOfAContainerReachItsEngine(int node) throws Exception {
        String name = "routed" + node;
        String c = "c=" + name + "; state() { docker inspect -f {{.State.Status}} $c; }; ";
        docker.sh("docker run -d --name " + name + " -p 8031:80" + on(node) + "sh -c 'echo hello; exec sleep 100000'");

        assertThat(docker.sh(c + "docker port $c 80")).contains(host.cluster().hosts().address(node) + ":8031");
        assertThat(docker.sh(c + "docker exec -t $c sh -c 'touch /mark; test -t 1 && echo terminal'"))
                .isEqualTo("terminal");
        assertThat(docker.sh(c + "docker diff $c")).contains("A /mark");
        assertThat(docker.sh(c + "docker export $c | tar t").lines()).contains("mark");
        assertThat(docker.sh(c + "docker commit $c localhost/routed:1")).matches("(sha256:)?[0-9a-f]{64}");
        assertThat(docker.failure(c + "docker update -m 1g $c")).contains("reserved on the node");
        assertThat(docker.sh(c + "docker stop -t 0 $c; state; docker wait $c; docker logs $c; docker start $c; state")
                .lines()).containsExactly(name, "exited", "137", "hello", name, "running");

        docker.sh(c + "docker kill $c; docker wait $c; docker rm $c");
        host.engine(node).sh("docker rmi localhost/routed:1");
    }

    @Test
    void aNodeGivesOnlyTheAccessThatItAllows() throws Exception {
        assertThat(docker.failure("docker create --privileged " + IMAGE + " true")).contains("privileged");
        assertThat(docker.failure("echo FROM " + IMAGE + " | DOCKER_BUILDKIT=0 docker build --shm-size 2g -"))
                .contains("shm-size");
        assertThat(docker.sh("docker create --name with-ipc --ipc host " + IMAGE + " true >&2;"
                + " docker inspect -f {{.Node.Name}} with-ipc; docker rm with-ipc >&2")).isEqualTo("n" + PODMAN);
    }

    @Test
    void aContainerOfTheMachineIsHidden() throws Exception {
        String id = host.engine(DOCKER).sh("docker create --name private " + IMAGE + " true");

        assertThat(docker.failure("docker start " + id)).contains("No such container");
        assertThat(docker.sh("docker ps -a --no-trunc")).doesNotContain(id);
        host.engine(DOCKER).sh("docker rm private");
    }

    @Test
    void aViewerReadsButNeitherEntersNorCopies() throws Exception {
        Path certificates = host.dir().resolve("vera");
        host.cluster().osmia("cluster", "certificate", "vera", certificates.toString(), "--role", "viewer");
        String vera = "vera() { DOCKER_CERT_PATH=" + certificates + " NO_PROXY='*' "
                + String.join(" ", host.cluster().hosts().node(DOCKER)) + " " + DockerHost.COMMAND
                + " --tlsverify -H tcp://" + host.cluster().hosts().address(DOCKER) + ":2376 \"$@\"; }; vera ";
        String id = docker.sh("docker create --name viewed -e PASSWORD=x" + on(DOCKER) + "echo hello");
        docker.sh("docker start -a viewed");

        assertThat(docker.sh(vera + "logs viewed")).isEqualTo("hello");
        assertThat(docker.sh(vera + "inspect viewed")).contains("\"PASSWORD=\"");
        assertThat(docker.failure(vera + "cp viewed:/bin -")).containsIgnoringCase("permission");
        assertThat(docker.failure(vera + "start viewed")).containsIgnoringCase("permission");
        assertThat(
                docker.sh("docker commit viewed viewed:1 >&2; " + vera + "image inspect viewed:1; docker rmi viewed:1"))
                .contains("\"PASSWORD=\"").doesNotContain("PASSWORD=x");
        for (String command : List.of("pull " + IMAGE, "load -i /bin/busybox", "import /bin/busybox")) {
            assertThat(docker.failure(vera + command)).contains("PermissionDenied");
        }
        docker.sh(vera + "info; vera wait viewed");
        assertThat(host.cluster().osmia("audit", "--changes", "--name", "vera")).doesNotContain("vera");
        assertThat(host.cluster().osmia("audit"))
                .containsPattern("Engines.Send +POST /containers/" + id.substring(0, 12) + "/start +OK")
                .containsPattern("vera .*Engines.Send .*PERMISSION_DENIED");
        docker.sh("docker rm viewed");
    }

    @Test
    void aNodeThatDiesEndsAnAttachedClientWithItsName() throws Throwable {
        Path output = host.dir().resolve("attached");
        FutureTask<String> run = new FutureTask<>(() -> docker.failure(
                "docker run --name attached" + on(PODMAN) + "sh -c 'echo up; exec sleep 100000' > " + output));
        Thread.startVirtualThread(run);
        HostCluster.await("the client is attached",
                () -> run.isDone() || (Files.exists(output) && Files.size(output) > 0));

        host.cluster().whileStopped(PODMAN, () -> assertThat(run.get()).contains("node n2 disconnected"));

        HostCluster.await("the node reports its containers",
                () -> docker.sh("docker ps -a --filter name=attached --format {{.State}}").equals("running"));
        assertThat(docker.sh("docker exec attached echo alive")).isEqualTo("alive");
        docker.sh("docker kill attached; docker wait attached; docker rm attached");
    }
}
