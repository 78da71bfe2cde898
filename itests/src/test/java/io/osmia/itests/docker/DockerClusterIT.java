package io.osmia.itests.docker;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateRegistry;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.model.RegistryAuth;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.GetServiceRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The commands of {@code docker} that change the cluster itself, and so cannot share one with other tests. */
@LongTest
@ExtendWith(NodeLogs.class)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class DockerClusterIT {

    @TempDir(factory = OnDisk.class)
    Path dir;

    private Cluster cluster;
    private Node leader;
    private DockerHost docker;

    @BeforeEach
    void found() throws IOException {
        for (String node : List.of("one", "two")) {
            for (String engine : List.of("docker", "podman")) {
                Files.writeString(Files.createDirectories(dir.resolve(node + "/conf"))
                        .resolve("io.osmia.executor." + engine + ".cfg"), "enabled = false\n");
            }
        }
        cluster = Cluster.in(dir);
        leader = cluster.found("one", "--hostname", "one");
        docker = DockerHost.of(leader);
    }

    @AfterEach
    void end() {
        cluster.close();
    }

    @Test
    void aWorkerIsPromotedAnswersAsFollowerAndIsDemotedAndRemoved() throws Exception {
        Node two = cluster.joinWorker("two", "--hostname", "two");
        DockerHost follower = DockerHost.of(two);
        docker.sh("docker node promote two");
        cluster.awaitManager(two);
        await("the follower answers", () -> follower.attempt("docker node ls").code() == 0);

        follower.sh("""
                docker service create --name web --update-monitor 10ms osmia/host sh -c 'echo up; exec sleep 1000'
                docker service scale web=2
                """);
        await("the output", () -> follower.sh("docker service logs --raw web").equals("up\nup"));
        Path followed = dir.resolve("followed");
        Process following = new ProcessBuilder(DockerHost.COMMAND, "-H", "unix://" + follower.socket(), "service",
                "logs", "-f", "--raw", "web")
                .redirectErrorStream(true).redirectOutput(followed.toFile()).start();
        try {
            await("the lines are followed", () -> Files.readString(followed).equals("up\nup\n"));
            leader.kill();
            leader.launch();
            await("a leader takes the update",
                    () -> follower.attempt(
                            "docker service update -d --replicas 3 --args 'sh -c \"echo new; exec sleep 1000\"' web")
                            .code() == 0);
            await("the output continues",
                    () -> !following.isAlive() || Files.readString(followed).endsWith("new\nnew\nnew\n"));
            assertThat(followed).hasContent("up\nup\nnew\nnew\nnew\n");
        } finally {
            following.destroyForcibly();
        }
        follower.sh("docker service rm web");

        docker.sh("docker node demote two");
        cluster.awaitWorker(two);
        await("the worker refuses", () -> follower.attempt("docker node ls").err().contains("not a swarm manager"));
        assertThat(docker.sh("docker node rm --force two >&2; docker node ls --format '{{.Hostname}}'"))
                .isEqualTo("one");
    }

    @Test
    void theRootIsRotatedAndTheManagersAreLocked() throws Exception {
        String root = docker.sh("docker swarm ca");
        assertThat(docker.sh("docker swarm ca --rotate --quiet; docker swarm ca")).contains("BEGIN CERTIFICATE")
                .isNotEqualTo(root);
        String shown = docker.sh("docker swarm update --autolock");
        assertThat(shown).contains(docker.sh("docker swarm unlock-key --quiet")).contains("SWMKEY-1-");
        assertThat(shown).doesNotContain(docker.sh("docker swarm unlock-key --quiet --rotate"));
    }

    @Test
    void anImageIsPinnedWithTheCredentialsOfTheClient() throws Exception {
        try (PrivateRegistry registry = PrivateRegistry.withPassword(dir.resolve("registry"))) {
            String digest = registry.images().push("app", new byte[1024], "1");
            String image = registry.address() + "/app";
            String auth = Base64.getEncoder().encodeToString(
                    (PrivateRegistry.USER + ":" + PrivateRegistry.PASSWORD).getBytes(StandardCharsets.UTF_8));
            assertThat(docker.attempt("docker service create --detach --replicas 0 " + image).err())
                    .contains("could not be accessed on a registry");

            String id = docker.sh("""
                    mkdir -p $DOCKER_CONFIG
                    echo '{"auths": {"%s": {"auth": "%s"}}}' > $DOCKER_CONFIG/config.json
                    docker service create --detach --name app --replicas 0 --with-registry-auth %s
                    docker service update --detach --env-add A=b app >&2
                    """.formatted(registry.address(), auth, image));

            ContainerSpec stored = cluster.anyManager().control()
                    .getService(GetServiceRequest.newBuilder().setServiceId(id).build())
                    .getService().getSpec().getTask().getContainer();
            assertThat(stored.getImage()).isEqualTo(image + ":latest@" + digest);
            assertThat(RegistryAuth.decode(stored.getPullOptions().getRegistryAuth()))
                    .contains(new RegistryAuth(PrivateRegistry.USER, PrivateRegistry.PASSWORD, ""));
        }
    }
}
