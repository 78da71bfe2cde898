package io.osmia.itests.docker;

import static org.assertj.core.api.Assertions.assertThat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Containers as objects of the cluster: their nodes, names and reservations, and their list. */
abstract class PlacementCases {

    private static final String SLEEP = " --network none " + OneHost.IMAGE + " sleep 100000";

    private final OneHost host;
    private final DockerHost docker;

    PlacementCases(OneHost host) {
        this.host = host;
        docker = host.docker();
    }

    private String names(String filter) throws Exception {
        return docker.sh("docker ps -a --format '{{.Names}}' --filter " + filter + " | sort");
    }

    @ParameterizedTest
    @ValueSource(ints = {OneHost.DOCKER, OneHost.PODMAN})
    void theListShowsTheEffectOfEachCommandAtOnce(int node) throws Exception {
        String on = " -e constraint:node==n" + node;
        String name = "life" + node;
        String state = "; docker ps -a --filter label=" + name + " --format '{{.Names}} {{.State}}'";
        String listed = "n" + node + "/" + name;
        assertThat(docker.sh("docker create --name " + name + " -l " + name + on + SLEEP + " >/dev/null" + state))
                .isEqualTo(listed + " created");
        assertThat(docker.sh("docker start " + listed + " >/dev/null" + state)).isEqualTo(listed + " running");
        assertThat(docker.sh("docker inspect -f '{{.Config.Env}}' " + name)).doesNotContain("constraint");
        assertThat(docker.failure("docker rm " + name)).contains("running");
        assertThat(docker.sh("docker stop -t 0 " + name + " >/dev/null" + state)).isEqualTo(listed + " exited");
        assertThat(docker.sh("docker rename " + name + " " + name + "b" + state)).isEqualTo(listed + "b exited");
        assertThat(host.engine(node).sh("docker inspect -f '{{.Name}}' " + name + "b")).endsWith(name + "b");
        assertThat(docker.sh("docker rm " + name + "b >/dev/null" + state)).isEmpty();

        String once = "docker run --rm --network none --name " + name + " -l " + name + on + " " + OneHost.IMAGE;
        assertThat(docker.sh(once + " echo one; " + once + " echo two" + state)).isEqualTo("one\ntwo");
    }
}
