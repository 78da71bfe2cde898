package io.osmia.itests.docker;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivatePodman;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Prepared;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.harness.Wanted;
import io.osmia.itests.network.HostCluster;
import io.osmia.itests.network.Images;
import io.osmia.wire.swarmkit.JoinTokens;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stock clients on three machines as on one: the first two have Docker, the third has Podman. */
@LongTest
@ExtendWith({NodeLogs.class, SharedCluster.class})
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ThreeHostsIT {

    private static final String BUSYBOX = PrivateDocker.IMAGE;
    private static final String REDIS = "localhost/redis";

    private static final String APPLICATION = """
            services:
              db:
                image: localhost/redis
                command: [redis-server, --protected-mode, "no", --dir, /data]
                volumes: ["data:/data"]
                environment: ["constraint:node==n3"]
              counter:
                image: localhost/redis
                entrypoint: [sh, -c, "until redis-cli -h db ping; do sleep 1; done; echo visit $$(redis-cli -h db incr visits); redis-cli -h db save; exec sleep 100000"]
                depends_on: [db]
                stop_signal: SIGKILL
                environment: ["constraint:node==n1"]
              web:
                image: localhost/redis
                entrypoint: [nc, -ll, -p, "80", -e, redis-cli, -h, db, get, visits]
                ports: ["8080:80"]
                restart: unless-stopped
                stop_signal: SIGKILL
                environment: ["constraint:node==n2"]
            volumes:
              data:
            """;

    private static final String PYTHON = """
            import docker, sys
            client = docker.from_env()
            on = ["constraint:node==" + sys.argv[2]]
            assert client.containers.run(sys.argv[1], "echo once", environment=on, remove=True) == b"once\\n"
            box = client.containers.run(sys.argv[1], ["sh", "-c", "echo up; until test -e /end; do sleep 0.1; done; exit 3"],
                                        environment=on, detach=True)
            assert box.exec_run(["sh", "-c", "echo inside; exit 2"]) == (2, b"inside\\n")
            box.exec_run("touch /end", detach=True)
            assert box.wait()["StatusCode"] == 3
            assert box.logs() == b"up\\n"
            box.remove()
            """;

    @TempDir(factory = OnDisk.class)
    private static Path dir;

    private static final List<AutoCloseable> OPEN = new ArrayList<>();
    private static HostCluster cluster;
    private static DockerHost docker;
    private static PrivateDocker secondEngine;

    @BeforeAll
    static void threeMachines() throws Exception {
        Wanted.command("redis-server", "redis-server");
        cluster = new HostCluster(dir, 3);
        OPEN.add(cluster);
        PrivateDocker first = docker(1);
        secondEngine = docker(2);
        PrivatePodman podman = cluster.own(PrivatePodman.startOn(cluster.hosts().node(3)));
        cluster.with(3, "io.osmia.executor.podman.cfg", "socket = " + podman.socket() + "\n")
                .withoutDocker(3)
                .with(3, "io.osmia.node.cfg", "executor = podman\n")
                .start(JoinTokens::getWorker);
        cluster.osmia("cluster", "update", "--heartbeat-period", "40s");
        docker = DockerHost.of(cluster.on(1));
        await("all nodes offer their engines", () -> docker.attempt("docker image inspect -f '{{.Id}}' " + BUSYBOX)
                .code() == 0
                && cluster.osmia("image", "push", "--engine", first.socket().toString(), BUSYBOX).lines()
                        .count() == 3);
        Images images = new Images(first, dir);
        images.build(REDIS, images.with("redis", "redis-server", "redis-cli"), "redis-server");
        assertThat(cluster.osmia("image", "push", "--engine", first.socket().toString(), REDIS))
                .isEqualTo("n1: present\nn2: copied\nn3: copied");
    }

    private static PrivateDocker docker(int host) throws Exception {
        PrivateDocker engine = cluster.own(PrivateDocker.startOn(cluster.hosts().node(host)));
        cluster.with(host, "io.osmia.executor.docker.cfg", "host = " + engine.host() + "\npull = never\n")
                .withoutPodman(host);
        return engine;
    }

    @AfterAll
    static void end() {
        Closing.drain(OPEN);
    }

    @Test
    void aDatabaseItsClientAndATaskAreReachedAsOnOneEngine() throws Exception {
        docker.sh("docker node update --label-add storage=ssd n2; docker network create backend");
        docker.sh("docker service create -d --no-resolve-image --name web --replicas 3 --network backend"
                + " --cap-add NET_RAW" // for ping; Podman 5 does not grant it by default
                + " --hostname 'web-{{.Task.Slot}}' --stop-signal KILL " + BUSYBOX + " sleep 100000");
        docker.sh("docker run -d --name db --network backend -e constraint:storage==ssd -m 100m " + REDIS
                + " redis-server --protected-mode no");
        await("the database listens", () -> docker.sh("docker logs db").contains("Ready to accept"));
        assertThat(atTerminal("docker run --rm -it --network backend -e affinity:container==db " + REDIS
                + " redis-cli -h db ping")).contains("PONG");
        cluster.awaitRunning("web", 3);
        assertThat(docker.sh("docker ps --no-trunc")).contains("n2/db", "/web.1.", "/web.2.", "/web.3.");
        assertThat(atTerminal("docker exec -it web.3 sh -c \"tty; hostname; ping -c 1 db\""))
                .contains("/dev/pts/", "web-3", "1 packets received");
        docker.sh("docker rm -f db; docker service rm web");
    }

    private static String atTerminal(String command) throws Exception {
        return docker
                .sh("script -qec '" + command.replaceFirst("docker", DockerHost.COMMAND) + "' /dev/null </dev/null");
    }

    @ParameterizedTest
    @ValueSource(strings = {"n2", "n3"})
    void everyCommandForAContainerWorks(String node) throws Exception {
        assertThat(docker.sh("""
                cd %s
                state() { docker inspect -f '{{.State.Status}}' "$1"; }
                docker create --name box -e constraint:node==%s %s sh -c 'echo up; exec sleep 100000' >/dev/null; state box
                docker start box >/dev/null; state box
                docker pause box >/dev/null; state box
                docker unpause box >/dev/null; docker restart -t 0 box >/dev/null; state box
                docker top box | grep -c 'sleep 100000'
                docker stats --no-stream --format '{{.PIDs}}' box
                echo copied > in; docker cp in box:/file; docker cp box:/file out; cat out
                echo piped | docker exec -i box cat
                docker logs box | uniq
                docker rename box crate; docker commit crate localhost/committed:%2$s >/dev/null
                docker run --rm -e affinity:image==localhost/committed:%2$s localhost/committed:%2$s cat /file
                docker kill crate >/dev/null; docker wait crate
                docker start crate >/dev/null; docker stop -t 0 crate >/dev/null; state crate
                docker events --since 10m --until "$(date +%%s.%%N)" --filter event=rename | grep -q crate
                docker rm crate
                echo attached | docker run -i -l old -e constraint:node==%2$s %3$s cat
                docker container prune -f --filter label=old >/dev/null; docker ps -aq --filter label=old
                """.formatted(dir, node, BUSYBOX)).lines()).containsExactly("created", "running", "paused", "running",
                "1", "1", "copied", "piped", "up", "copied", "137", "exited", "crate", "attached");
    }

    @Test
    void composeRunsAnApplicationWhoseVolumeOutlastsItsContainers() throws Exception {
        Path file = dir.resolve("compose.yml");
        String compose = Prepared.compose() + " -p shop -f " + file + " ";
        Files.writeString(file, APPLICATION);
        docker.sh(compose + "up -d");
        await("the counter has reached the database", () -> docker.sh(compose + "logs counter").contains("OK"));
        assertThat(docker.sh(compose + "logs")).contains("visit 1", "Ready to accept");
        assertThat(docker.sh(compose + "ps --format '{{.Service}} {{.State}}'").lines())
                .containsExactlyInAnyOrder("counter running", "db running", "web running");
        String visit = "docker run --rm " + BUSYBOX + " nc " + cluster.hosts().address(2) + " 8080";
        await("the port leads to the database", () -> docker.attempt(visit).out().equals("1\n"));

        String ids = docker.sh(compose + "ps -q | sort");
        assertThat(docker.sh(compose + "up -d; " + compose + "ps -q | sort")).isEqualTo(ids);
        Files.writeString(file, APPLICATION.replace("restart: unless-stopped", "restart: always"));
        assertThat(docker.sh(compose + "up -d; " + compose + "ps -q | sort")).isNotEqualTo(ids);
        secondEngine.stop();
        secondEngine.run();
        await("the node offers its engine again",
                () -> docker.attempt("docker run --rm -e constraint:node==n2 " + BUSYBOX + " true").code() == 0);
        await("the restart policy has brought web back", () -> docker.attempt(visit).out().equals("1\n"));

        docker.sh(compose + "down");
        Files.writeString(file, APPLICATION.replace("constraint:node==n3", "constraint:node==~n1"));
        docker.sh(compose + "up -d");
        await("the count goes on", () -> docker.sh(compose + "logs counter").contains("visit 2"));
        docker.sh(compose + "down --volumes");
        assertThat(docker.sh("docker ps -a; docker network ls; docker volume ls")).doesNotContain("shop");
    }

    @ParameterizedTest
    @ValueSource(strings = {"n2", "n3"})
    void pythonsClientRunsEntersReadsAndAwaitsAContainer(String node) throws Exception {
        docker.sh(
                "/usr/bin/python3 " + Files.writeString(dir.resolve("round.py"), PYTHON) + " " + BUSYBOX + " " + node);
    }

    /** Engines use a registry without TLS only on loopback, so each machine serves the same folder there. */
    @Test
    void aPullReachesEveryNode() throws Exception {
        Wanted.command("docker-registry", "docker-registry");
        Path settings = Files.writeString(dir.resolve("registry.yml"), "{version: 0.1, http: {addr: '127.0.0.1:5000'},"
                + " storage: {filesystem: {rootdirectory: '" + dir.resolve("registry") + "'}}}");
        for (int host = 1; host <= 3; host++) {
            List<String> command = new ArrayList<>(cluster.hosts().node(host));
            command.addAll(List.of("docker-registry", "serve", settings.toString()));
            Path log = dir.resolve("registry" + host + ".log");
            Process registry =
                    new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
            OPEN.addFirst(registry::destroy);
            await("the registry listens", () -> Files.readString(log).contains("listening on"));
        }
        String image = "127.0.0.1:5000/tool:1";
        docker.sh("docker tag " + BUSYBOX + " " + image + "; docker push " + image + "; docker rmi " + image);
        assertThat(docker.sh("docker pull " + image)).contains("n1: done", "n2: done", "n3: done");
        assertThat(docker.failure("docker pull 127.0.0.1:5000/tool:2")).contains("n1, n2: ", "n3: ");
    }
}
