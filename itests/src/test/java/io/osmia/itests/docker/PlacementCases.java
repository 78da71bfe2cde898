package io.osmia.itests.docker;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.network.HostCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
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
        return docker.sh("docker ps -a --filter " + filter + OneHost.PLACES + " | cut -d' ' -f1 | sort");
    }

    @ParameterizedTest
    @ValueSource(ints = {OneHost.DOCKER, OneHost.PODMAN})
    void theListShowsTheEffectOfEachCommandAtOnce(int node) throws Exception {
        String on = " -e constraint:node==n" + node;
        String name = "life" + node;
        String state = "; docker ps -a --filter label=" + name + OneHost.PLACES;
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

    private String nodeOf(String options) throws Exception {
        return docker.sh("docker inspect -f {{.Node.Name}} $(docker create " + options + SLEEP + ")");
    }

    private void removeAll(String label) throws Exception {
        docker.sh("docker rm -f $(docker ps -aq --filter label=" + label + ")");
    }

    @Test
    void rulesChooseTheNodeAndAnErrorNamesEachOneThatFails() throws Exception {
        host.cluster().osmia("node", "update", "--label-add", "storage=ssd", "n2");
        String rule = "-l rules ";
        assertThat(nodeOf(rule + "--name anchor -l tier=back -v /data -e 'constraint:storage==/^s.d$/'"))
                .isEqualTo("n2");
        assertThat(nodeOf(rule + "-e 'affinity:container==anch*'")).isEqualTo("n2");
        assertThat(nodeOf(rule + "--volumes-from n2/anchor:ro")).isEqualTo("n2");
        assertThat(nodeOf(rule + "-l 'com.docker.swarm.affinities=[\"tier==back\"]'")).isEqualTo("n2");
        assertThat(nodeOf(rule + "-e constraint:storage==~ssd")).isEqualTo("n2");
        assertThat(nodeOf(rule + "-e constraint:storage==~tape -e affinity:container!=anchor")).isEqualTo("n1");

        assertThat(
                docker.failure("docker create --name none -e constraint:storage==ssd -e affinity:tier!=back" + SLEEP))
                .contains("Unable to find a node", "n1: constraint:storage==ssd, but storage is \"\"",
                        "n2: affinity:label.tier!=back, but it has a container with the label tier=back");
        assertThat(docker.failure("docker create -e constraint:storage" + SLEEP)).contains("invalid rule");
        assertThat(docker.failure("docker create -e 'constraint:zone==/(/'" + SLEEP)).contains("regular expression");
        assertThat(docker.failure("docker create -e reschedule:always" + SLEEP)).contains("on-node-failure");
        assertThat(docker.failure("docker create --volumes-from nothing" + SLEEP))
                .contains("No such container: nothing");
        assertThat(names("name=none")).isEmpty();
        removeAll("rules");
    }

    @Test
    void containersAndServicesShareOneAccount() throws Exception {
        long memory = Long.parseLong(docker.sh("docker node inspect -f {{.Description.Resources.MemoryBytes}} n1"));
        String most = Long.toString(memory / 3 * 2);
        docker.sh("docker service create -d --no-resolve-image --stop-grace-period 0s --name large --reserve-memory "
                + most + " --constraint node.hostname==n2 " + OneHost.IMAGE + " sleep 100000");
        host.cluster().awaitRunning("large", 1);
        assertThat(names("is-task=true --filter node=n2 --filter name=large")).startsWith("n2/large.1.");

        String large = "-l account --memory-reservation " + most;
        assertThat(nodeOf(large + " --name first")).isEqualTo("n1");
        assertThat(docker.failure("docker create " + large + SLEEP)).contains("insufficient resources on 2 nodes");
        HostCluster.await("the reservation is shown", // 'docker info' leaves out figures that take seconds
                () -> docker.sh("docker info").contains("Reserved Memory: " + ((memory / 3 * 2) >> 20) + " MiB"));
        assertThat(docker.sh("docker node ps n1")).doesNotContain("first");

        host.engine(OneHost.DOCKER).sh("docker rm first");
        HostCluster.await("the container has left the list", () -> names("label=account").isEmpty());
        assertThat(nodeOf(large + " --name first")).isEqualTo("n1");
        removeAll("account");
        docker.sh("docker service rm large");
    }

    @Test
    void aContainerOfTheMachineIsListedOnceItsNodeSharesIt() throws Exception {
        Path settings = host.cluster().on(OneHost.DOCKER).stateDir().resolve("conf/io.osmia.executor.docker.cfg");
        String before = Files.readString(settings);
        host.engine(OneHost.DOCKER).sh("docker create --name native -l native" + SLEEP);
        try {
            Files.writeString(settings, before + "allow = other-containers\n");
            HostCluster.await("the container is shared", () -> names("label=native").equals("n1/native"));
            assertThat(nodeOf("-l native --name guest --volumes-from native")).isEqualTo("n1");
        } finally {
            Files.writeString(settings, before);
        }
        HostCluster.await("the container is hidden", () -> docker
                .sh("docker ps -a --filter label=native" + OneHost.PLACES).equals("n1/guest created"));
        docker.sh("docker rm guest");
        host.engine(OneHost.DOCKER).sh("docker rm native");
    }

    @Test
    void aFixedPortIsGivenOnceOnEachNode() throws Exception {
        String create = "docker create -l port -p 8032:80 " + OneHost.IMAGE + " sleep 100000";
        docker.sh(create + "; " + create);
        assertThat(docker.failure(create)).contains("port 8032/tcp is taken by container");
        assertThat(docker.sh("docker start $(docker ps -aq --filter label=port --filter node=n1) >&2;"
                + " docker ps --filter publish=8032 --format {{.Ports}}"))
                .isEqualTo(host.cluster().hosts().address(1) + ":8032->80/tcp");
        removeAll("port");
    }

    @Test
    void ofSeveralCreationsWithOneNameOneWins() throws Exception {
        List<Integer> statuses;
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            Callable<Integer> create = () -> docker.call("POST", "/containers/create?name=contested",
                    "{\"Image\": \"" + OneHost.IMAGE + "\", \"Cmd\": [\"true\"]}").status();
            statuses = clients.invokeAll(Collections.nCopies(4, create)).stream().map(Future::resultNow).toList();
        }
        assertThat(statuses).containsExactlyInAnyOrder(201, 409, 409, 409);
        assertThat(docker.failure("docker create --name other" + SLEEP + "; docker rename other contested"))
                .contains("already in use");
        docker.sh("docker rm contested other");
    }

    @Test
    void theEventsOfAllNodesAreMergedAndStoppedContainersArePruned() throws Exception {
        Instant start = Instant.now();
        for (int node : List.of(OneHost.DOCKER, OneHost.PODMAN)) {
            docker.sh(
                    "docker run --network none -l pruned -e constraint:node==n" + node + " " + OneHost.IMAGE + " true");
        }
        nodeOf("-l kept");
        assertThat(docker.sh("docker container prune -f --filter label=pruned").lines())
                .filteredOn(line -> line.matches("[0-9a-f]{64}")).hasSize(2);
        assertThat(names("label=pruned")).isEmpty();
        removeAll("kept");
        assertThat(docker.sh("docker events --since " + start + " --until " + Instant.now() + " --filter label=pruned"
                + " --filter event=start --format '{{index .Actor.Attributes \"node.name\"}} {{.Action}}'").lines())
                .containsExactlyInAnyOrder("n1 start", "n2 start");
    }

    @Test
    void aContainerGoesToTheNodeThatHasItsImage() throws Exception {
        host.engine(OneHost.DOCKER).sh("docker tag " + OneHost.IMAGE + " localhost/rare:1");
        assertThat(nodeOf("-l image -e affinity:image==rar*")).isEqualTo("n1");
        assertThat(nodeOf("-l image -e affinity:image!=localhost/rare:1")).isEqualTo("n2");
        assertThat(docker.failure("docker create -e affinity:image==absent" + SLEEP))
                .contains("affinity:image==absent");
        docker.sh("docker create -l image -e constraint:node==~n2 localhost/rare:1 true");
        assertThat(names("ancestor=localhost/rare")).startsWith("n1/rare_");
        assertThat(docker.call("POST", "/containers/create", "{\"Image\": \"localhost/absent\"}").status())
                .isEqualTo(404);
        removeAll("image");
        host.engine(OneHost.DOCKER).sh("docker rmi localhost/rare:1");
    }
}
