package io.osmia.itests.docker;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import com.google.gson.JsonObject;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.network.HostCluster;
import io.osmia.wire.swarmkit.GetServiceRequest;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Every subcommand of {@code docker service}, {@code node}, {@code network}, {@code secret}, {@code config} and {@code stack}. */
abstract class CommandCases {

    private static final String IMAGE = PrivateDocker.IMAGE;
    /** Without these the command watches new tasks for five seconds, and a task takes ten to stop. */
    private static final String QUICK = " --update-monitor 10ms --rollback-monitor 10ms --stop-signal KILL ";

    private final HostCluster cluster;
    private final DockerHost docker;
    private final Path dir;

    CommandCases(HostCluster cluster, Path dir) {
        this.cluster = cluster;
        this.docker = DockerHost.of(cluster.on(1));
        this.dir = dir;
    }

    private List<String> taskIds(String service) {
        return cluster.running(service).stream().map(Task::getId).toList();
    }

    @Test
    void aServiceIsCreatedUpdatedRolledBackAndRemoved() throws Exception {
        docker.sh("docker service create --name talk --label tier=web --env WORD=first" + QUICK + IMAGE
                + " sh -c 'echo $WORD; echo problem >&2; exec sleep 1000'");
        assertThat(docker.sh("docker service ls --filter label=tier=web --format '{{.Name}} {{.Mode}} {{.Replicas}}'"))
                .isEqualTo("talk replicated 1/1");
        assertThat(docker.sh("docker service inspect --pretty talk")).contains("WORD=first");
        await("the output", () -> docker.sh("docker service logs talk").matches("talk\\.1\\.\\w+@n[12] +\\| first"));
        await("the error output", () -> docker.attempt("docker service logs --raw --timestamps "
                + taskIds("talk").getFirst()).err().matches("20\\S+\\.\\d{9}Z problem\n"));
        assertThat(docker.sh("docker service logs --tail 0 talk")).isEmpty();

        docker.sh("docker service update --env-add WORD=second talk");
        assertThat(docker.sh("docker service ps talk --format '{{.DesiredState}}'").lines())
                .containsExactly("Running", "Shutdown");
        docker.sh("docker service rollback --detach talk");
        await("the rollback", () -> docker.sh("docker service inspect talk"
                + " --format '{{.UpdateStatus.State}} {{.Spec.TaskTemplate.ContainerSpec.Env}}'")
                .equals("rollback_completed [WORD=first]"));

        docker.sh("docker service rm talk");
        assertThat(docker.failure("docker service inspect talk")).containsIgnoringCase("no such service");
    }

    @Test
    void aJobRunsToItsEnd() throws Exception {
        docker.sh("docker service create --name chore --mode replicated-job --replicas 2 " + IMAGE + " true");
        assertThat(docker.sh("docker service ls --filter name=chore --format '{{.Replicas}}'; docker service rm chore"))
                .startsWith("0/2 (2/2 completed)");
    }

    @Test
    void scalingKeepsTheTasksOfAServiceThatOsmiaMadeAndWhatDockerCannotSay() throws Exception {
        cluster.osmia("service", "create", "--name", "own", "--image", IMAGE, "--command", "sleep", "--args", "1000",
                "--stop-signal", "KILL", "--oom-score-adj", "100", "--update-monitor", "10ms");
        cluster.awaitRunning("own", 1);
        Task first = cluster.running("own").getFirst();

        docker.sh("docker service scale own=2; docker service update --detach --label-add a=b own");

        assertThat(taskIds("own")).hasSize(2).contains(first.getId());
        assertThat(cluster.manager().control()
                .getService(GetServiceRequest.newBuilder().setServiceId(first.getServiceId()).build())
                .getService().getSpec().getTask()).isEqualTo(first.getSpec());
        docker.sh("docker service rm own");
    }

    @Test
    void nodesAreListedAndUpdated() throws Exception {
        assertThat(
                docker.sh("docker node ls --format '{{.Hostname}} {{.Self}} {{.Status}} {{.ManagerStatus}}'").lines())
                .containsExactly("n1 true Ready Leader", "n2 false Ready");
        docker.sh("docker node update --label-add zone=east n2; docker node ps n2; docker node ps");
        assertThat(docker.sh("docker node inspect --pretty n2")).contains("zone=east");
        assertThat(docker.sh("docker node ls --filter node.label=zone=east --format '{{.Hostname}}'")).isEqualTo("n2");
        assertThat(docker.failure("docker node rm n2")).contains("is not down");
        assertThat(docker.failure("docker node demote n1")).contains("last manager");
        assertThat(docker.sh("docker node promote n1")).contains("already a manager");
        assertThat(DockerHost.of(cluster.on(2)).failure("docker node ls"))
                .contains("This node is not a swarm manager.");
        assertThat(
                DockerHost.of(cluster.on(2)).sh("docker info --format '{{.Swarm.NodeID}} {{.Swarm.ControlAvailable}}'"))
                .isEqualTo(cluster.on(2).id().orElseThrow() + " false");
    }

    @Test
    void networksAreCreatedPrunedAndRemoved() throws Exception {
        docker.sh("""
                docker network create -d overlay --subnet 10.77.0.0/24 --attachable --label prune=no kept
                docker network create -d overlay --label prune=yes idle
                docker network create -d overlay --label prune=yes busy
                docker service create --detach --name user --replicas 0 --network busy %s
                """.formatted(IMAGE));
        assertThat(docker.sh("docker network inspect kept --format '{{.Scope}} {{.Attachable}} {{.IPAM.Config}}'"))
                .startsWith("swarm true [{10.77.0.0/24 ");
        assertThat(docker.sh("docker network prune --force --filter label=prune=yes")).endsWith(":\nidle");
        assertThat(docker.sh("docker network ls --filter label=prune --format '{{.Name}}'").lines())
                .containsExactly("busy", "kept");
        assertThat(docker.failure("docker network rm busy")).contains("is in use by service");
        assertThat(docker.failure("docker network create -d macvlan local")).contains("--driver overlay");
        assertThat(docker.failure("docker network connect kept box")).contains("No such container: box");
        docker.sh("docker service rm user; docker network rm busy kept");
    }

    @Test
    void secretsAndConfigsAreCreatedAndRemoved() throws Exception {
        for (String kind : List.of("secret", "config")) {
            docker.sh("echo content | docker " + kind + " create --label a=b note -");
            assertThat(docker.sh("docker " + kind + " ls --filter name=note --format '{{.Name}} {{.Labels}}'"))
                    .isEqualTo("note a=b");
            assertThat(docker.sh("docker " + kind + " inspect note").contains("Y29udGVudAo="))
                    .isEqualTo(kind.equals("config"));
            assertThat(docker.failure("echo other | docker " + kind + " create note -")).contains("AlreadyExists");
            docker.sh("docker " + kind + " rm note");
        }
    }

    @Test
    void aSecondDeployOfAStackReplacesNoTask() throws Exception {
        Files.writeString(dir.resolve("word.txt"), "sesame\n");
        Path file = Files.writeString(dir.resolve("app.yml"), """
                version: "3.8"
                services:
                  web:
                    image: %s
                    command: [sh, -c, "cat /run/secrets/word /page; exec sleep 1000"]
                    stop_signal: KILL
                    secrets: [word]
                    configs: [page]
                    volumes: ["data:/data"]
                    deploy:
                      replicas: 2
                      restart_policy: {condition: on-failure}
                      update_config: {parallelism: 2}
                volumes: {data: {}}
                secrets: {word: {file: word.txt}}
                configs: {page: {file: word.txt}}
                """.formatted(IMAGE));
        docker.sh("docker stack deploy -c " + file + " app");
        cluster.awaitRunning("app_web", 2);
        await("both tasks have both files",
                () -> docker.sh("docker service logs --raw app_web").equals("sesame\n".repeat(4).strip()));

        docker.sh("docker stack deploy -c " + file + " app");

        JsonObject service = docker.call("GET", "/services/app_web", "").json().getAsJsonObject();
        assertThat(service.get("Spec")).isEqualTo(service.get("PreviousSpec"));
        assertThat(docker.sh("docker stack ps app --quiet --no-trunc").lines())
                .containsExactlyInAnyOrderElementsOf(taskIds("app_web"));
        assertThat(docker.sh("docker stack ls --format '{{.Name}} {{.Services}}'").lines()).contains("app 1");
        assertThat(docker.sh("docker stack services app --format '{{.Replicas}}'")).isEqualTo("2/2");
        docker.sh("docker stack rm app");
        assertThat(docker.sh("docker network ls -q --filter name=app_; docker secret ls -q --filter name=app_"))
                .isEmpty();
    }

    @Test
    void aDeploymentOfDockerKeepsTheAddressOfAPortAndTheStartOrder() throws Exception {
        String text = """
                version: "3.8"
                services:
                  db: {image: IMAGE, ports: ["127.0.0.1:5432:5432"], deploy: {replicas: 0}}
                  web: {image: IMAGE, depends_on: [db], deploy: {replicas: 0}}
                """.replace("IMAGE", IMAGE);
        Path file = Files.writeString(dir.resolve("private.yml"), text);
        assertThat(cluster.manager().cli("stack", "deploy", "--detach", "-c", file.toString(), "private").code())
                .isZero();
        String deploy = "docker stack deploy --resolve-image never -c " + file + " private";

        docker.sh(deploy);
        Files.writeString(file, text.replace(":5432:", ":5433:"));
        assertThat(docker.failure(deploy)).contains("set the service label osmia.port-addresses");

        assertThat(docker.sh("docker service inspect -f '{{.Spec.Labels}}' private_db private_web"))
                .contains("osmia.port-addresses:127.0.0.1:5432", "osmia.depends-on:private_db");
        docker.sh("docker stack rm private");
    }

    @Test
    void theSwarmCommandChangesTheClusterOrNamesOsmiasCommand() throws Exception {
        String token = docker.sh("docker swarm join-token --quiet worker");
        assertThat(docker.sh("docker swarm join-token --quiet --rotate worker")).startsWith("SWMTKN-1-")
                .isNotEqualTo(token);
        assertThat(docker.sh("docker swarm update --task-history-limit 4 >&2; docker info"))
                .contains("Task History Retention Limit: 4", "Heartbeat Period: 40 seconds");
        docker.sh("docker swarm update --task-history-limit 5");
        assertThat(docker.failure("docker swarm init")).contains("already part of a swarm", "osmia node");
        assertThat(docker.failure("docker swarm leave --force")).contains("osmia node leave");
    }
}
