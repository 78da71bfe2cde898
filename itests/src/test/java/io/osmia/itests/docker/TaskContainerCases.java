package io.osmia.itests.docker;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.network.HostCluster;
import io.osmia.wire.swarmkit.Task;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The containers of tasks, through the manager's socket. */
abstract class TaskContainerCases {

    private final OneHost host;

    TaskContainerCases(OneHost host) {
        this.host = host;
    }

    @ParameterizedTest
    @ValueSource(ints = {OneHost.DOCKER, OneHost.PODMAN})
    void aTaskIsInspectedAndEnteredButStaysWithItsService(int node) throws Exception {
        DockerHost docker = host.docker();
        String service = "entered" + node;
        String name = service + ".1";
        docker.sh("docker network create -d overlay " + service
                + "; docker service create -d --no-resolve-image --stop-grace-period 0s --name " + service
                + " --network " + service + " --constraint node.hostname==n" + node + " " + OneHost.IMAGE
                + " sleep 100000");
        host.cluster().awaitRunning(service, 1);
        Task task = host.cluster().running(service).getFirst();
        String id = task.getStatus().getContainer().getContainerId();

        assertThat(docker.sh(
                "docker inspect -f '{{.Node.Name}} {{.Id}} {{.NetworkSettings.Networks." + service + ".IPAddress}}' "
                        + name + " " + name + "." + task.getId()
                        + " " + id.substring(0, 12))
                .lines()).hasSize(3).containsOnly("n" + node + " " + id + " " + HostCluster.address(task));
        assertThat(docker.sh("echo in | docker exec -i " + name + " sh -c 'cat; exit 7' || echo $?"))
                .isEqualTo("in\n7");
        assertThat(docker.sh("cd " + host.dir() + "; head -c 3000000 /dev/urandom > sent; docker cp sent " + name
                + ":/copy; docker cp " + name + ":/copy received; cmp sent received")).isEmpty();
        assertThat(docker.failure("docker stop " + name)).contains("belongs to a task");

        docker.sh("docker service rm " + service + "; docker network rm " + service);
    }
}
