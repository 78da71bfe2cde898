package io.osmia.itests.docker;

import static io.osmia.itests.docker.OneHost.DOCKER;
import static io.osmia.itests.docker.OneHost.PODMAN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateEngine;
import io.osmia.itests.LongTest;
import io.osmia.itests.cluster.PluginJars;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.network.HostCluster;
import io.osmia.model.ContainerTasks;
import io.osmia.wire.osmia.ListSlotVolumesRequest;
import io.osmia.wire.osmia.LocalVolumesGrpc;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Containers while executors, managers and nodes come and go. */
abstract class RecoveryCases {

    private final OneHost host;
    private final HostCluster cluster;
    private final DockerHost docker;

    RecoveryCases(OneHost host) {
        this.host = host;
        cluster = host.cluster();
        docker = host.docker();
    }

    private void run(String name, String options) throws Exception {
        docker.sh("docker run -d --network none -l recovered --name " + name + " " + options + " " + OneHost.IMAGE
                + " sleep 100000");
    }

    private void awaitList(String... expected) {
        HostCluster.await("the list is " + List.of(expected), () -> docker
                .attempt("docker ps -a --filter label=recovered" + OneHost.PLACES + " | sort").lines()
                .equals(List.of(expected)));
    }

    private String starts() throws Exception {
        String inspect = "docker inspect -f '{{.Id}} {{.State.StartedAt}} {{.State.Running}}' ";
        return host.engine(DOCKER).sh(inspect + "early") + host.engine(PODMAN).sh(inspect + "late");
    }

    @Test
    @LongTest
    void containersOutliveASwapALostManagerAndAnOldBackup() throws Throwable {
        run("early", "-e constraint:node==n1");
        run("gone", "-e constraint:node==n1");
        Path backup = host.dir().resolve("backup");
        cluster.osmia("cluster", "backup", "--plain", backup.toString());
        run("late", "-e constraint:node==n2 --memory-reservation 77m");
        String starts = starts();

        Path jar = Files.write(host.dir().resolve("docker.jar"),
                PluginJars.withVersion(PluginJars.shipped("osmia-executor-docker.jar"), "9.0.0"));
        cluster.osmia("plugin", "update", jar.toString());
        cluster.whileStopped(DOCKER, () -> {
            host.engine(DOCKER).sh("docker rm -f gone");
            Path state = cluster.on(DOCKER).stateDir();
            for (String part : List.of("raft", "worker/tasks", "state.json")) {
                if (Files.exists(state.resolve(part))) {
                    Files.move(state.resolve(part), host.dir().resolve("lost-" + part.replace('/', '-')));
                }
            }
            Distribution.Result restored =
                    Distribution.osmia("cluster", "restore", "--state-dir", state.toString(), backup.toString());
            assertThat(restored.code()).as(restored.err()).isZero();
        });

        awaitList("n1/early running", "n2/late running");
        assertThat(starts()).isEqualTo(starts);
        HostCluster.await("the reservation is restored",
                () -> docker.sh("docker info").contains("Reserved Memory: 77 MiB"));
        assertThat(docker.failure("docker create --name late " + OneHost.IMAGE + " true")).contains("already in use");
        docker.sh("docker kill early late; docker wait early late; docker rm early late");
    }

    private List<Task> containerTasks() {
        return cluster.manager().control().listTasks(ListTasksRequest.newBuilder()
                .setFilters(ListTasksRequest.Filters.newBuilder().addRuntimes(ContainerTasks.KIND)).build())
                .getTasksList();
    }

    private boolean isNameTaken(String name) {
        return containerTasks().stream().anyMatch(task -> task.getAnnotations().getName().equals(name));
    }

    /** Sends a request to create a container, and waits until it has the name. */
    private InputStream beginCreation(String name) throws IOException {
        InputStream answer = docker.open("POST", "/containers/create?name=" + name,
                ("{\"Image\":\"" + OneHost.IMAGE + "\",\"Cmd\":[\"true\"],\"Env\":[\"constraint:node==n1\"]}")
                        .getBytes(UTF_8));
        HostCluster.await("the name is taken", () -> isNameTaken(name));
        return answer;
    }

    @Test
    void aCreationThatHangsCanBeRemovedOrGivenUp() throws Exception {
        PrivateEngine engine = host.engines().getFirst();
        engine.hold();
        try (InputStream removed = beginCreation("hanging")) {
            docker.sh("docker rm hanging");
            assertThat(new String(removed.readAllBytes(), UTF_8)).contains("removed during its creation");

            beginCreation("hanging").close();
            HostCluster.await("the name is free", () -> !isNameTaken("hanging"));
        } finally {
            engine.release();
        }
        HostCluster.await("the node has removed both", () -> containerTasks().stream()
                .noneMatch(task -> task.getDesiredState() == TaskState.REMOVE));
        assertThat(host.engine(DOCKER).sh("docker ps -a")).doesNotContain("hanging");
    }

    @Test
    @LongTest
    void onlyAContainerThatAsksForItLeavesALostNode() throws Throwable {
        run("mobile", "-e constraint:node==~n2 -e reschedule:on-node-failure");
        run("fixed", "-e constraint:node==n2 -v ofcontainer:/data");
        host.engine(PODMAN).sh("docker volume create ofmachine");
        HostCluster.await("the node has reported its volumes",
                () -> LocalVolumesGrpc.newBlockingStub(cluster.manager().channel())
                        .listSlotVolumes(ListSlotVolumesRequest.getDefaultInstance()).getVolumesList().stream()
                        .anyMatch(volume -> volume.getName().equals("ofmachine")));
        run("unwanted", "-e constraint:node==n2");
        awaitList("n2/fixed running", "n2/mobile running", "n2/unwanted running");

        // A new leader waits some periods for the nodes. Until the restart the sessions keep their long period.
        cluster.osmia("cluster", "update", "--heartbeat-period", "2s");
        cluster.whileStopped(PODMAN, () -> {
            awaitList("n2/fixed unreachable", "n2/mobile unreachable", "n2/unwanted unreachable");
            docker.sh("docker rm -f unwanted");
            String create = "docker create -v %s:/data " + OneHost.IMAGE + " true";
            for (String volume : List.of("ofcontainer", "ofmachine")) {
                assertThat(docker.failure("docker volume create " + volume + "; " + create.formatted(volume)))
                        .contains("volume " + volume + " is on node n2, which does not answer");
            }
            assertThat(docker.failure(create.formatted("fresh"))).contains("docker volume create fresh");
            docker.sh("docker volume create fresh; docker rm $(" + create.formatted("fresh")
                    + "); docker volume rm fresh");
            cluster.on(DOCKER).kill();
            cluster.on(DOCKER).launch();
            awaitList("n1/mobile running", "n2/fixed unreachable");
            assertThat(docker.failure("docker rm fixed")).contains("n2", "--force");
            cluster.osmia("cluster", "update", "--heartbeat-period", "40s");
        });

        awaitList("n1/mobile running", "n2/fixed running");
        HostCluster.await("the former containers are gone", () -> host.engine(PODMAN)
                .sh("docker ps -a --filter label=recovered --format {{.Names}}").equals("fixed"));
        docker.sh("docker kill mobile fixed; docker wait mobile fixed; docker rm mobile fixed");
        docker.sh("docker volume rm ofcontainer ofmachine");
    }
}
