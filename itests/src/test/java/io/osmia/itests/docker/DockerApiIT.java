package io.osmia.itests.docker;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivateEngine;
import io.osmia.engines.PrivatePodman;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.harness.Wanted;
import io.osmia.itests.network.HostCluster;
import io.osmia.itests.network.Images;
import io.osmia.wire.swarmkit.JoinTokens;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Docker's clients at a cluster of two machines: a manager with Docker, and a worker with Podman. */
@ExtendWith({NodeLogs.class, SharedCluster.class})
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class DockerApiIT {

    private static final String PING = "$s = IO::Socket::INET->new(PeerAddr => $ARGV[0], Timeout => 2) or exit;"
            + " alarm 5; print $s qq(PING\\r\\n); print scalar <$s>";

    @TempDir(factory = OnDisk.class)
    private static Path dir;

    private static HostCluster cluster;
    private static DockerHost manager;

    @BeforeAll
    static void twoMachines() throws Exception {
        Wanted.command("redis-server", "redis-server");
        cluster = new HostCluster(dir, 2).listeningEverywhere();
        PrivateDocker docker = cluster.own(PrivateDocker.startOn(cluster.hosts().node(1)));
        PrivatePodman podman = cluster.own(PrivatePodman.startOn(cluster.hosts().node(2)));
        for (PrivateEngine engine : List.of(docker, podman)) {
            Images images = new Images(engine, dir);
            images.build("docker.io/library/redis", images.with("redis", "redis-server"),
                    "redis-server", "--protected-mode", "no", "--save", "");
        }
        cluster.with("io.osmia.registries.cfg", "resolve = false\n")
                .with(1, "io.osmia.executor.docker.cfg", "host = " + docker.host() + "\npull = never\nallow = *\n")
                .withoutPodman(1)
                .withoutDocker(2)
                .with(2, "io.osmia.executor.podman.cfg", "socket = " + podman.socket() + "\n")
                .start(JoinTokens::getWorker);
        cluster.osmia("cluster", "update", "--heartbeat-period", "40s");
        manager = DockerHost.of(cluster.on(1));
    }

    @AfterAll
    static void end() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void aManagerHasTheAddressThatItAdvertises() throws Exception {
        assertThat(
                manager.sh("docker node inspect -f {{.Status.Addr}} n1 n2; docker info -f {{.Swarm.NodeAddr}}").lines())
                .containsExactly("10.0.5.1", "10.0.5.2", "10.0.5.1");
    }

    @Test
    void theFirstLinesOfASwarmUserRunOnBothEngines() throws Exception {
        Files.writeString(dir.resolve("stack.yml"), """
                version: "3.8"
                services:
                  cache:
                    image: redis
                    ports: ["6380:6379"]
                    deploy: {mode: global}
                """);
        manager.sh("""
                DOCKER_HOST=$DOCKER_HOST.wrong
                eval "$(%s --socket %s docker env)"
                docker network create -d overlay backend
                docker service create -p 6379:6379 --network backend redis
                NAME=$(docker service ls --format '{{.Name}}' --filter name=redis)
                docker service scale $NAME=3
                docker stack deploy -c %s shop
                """.formatted(Distribution.launcher(), cluster.on(1).socket(), dir.resolve("stack.yml")));

        cluster.awaitRunning("shop_cache", 2);
        String name = manager.sh("docker service ls --format '{{.Name}}' --filter name=redis");
        assertThat(manager.sh("docker service ps --format '{{.Node}}' " + name).lines()).hasSize(3).contains("n1",
                "n2");
        for (String port : List.of(":6379", ":6380")) {
            for (int host : List.of(1, 2, 1)) {
                HostCluster.await("redis answers at " + port, () -> cluster.hosts()
                        .perl(cluster.hosts().client(), PING, cluster.hosts().address(host) + port).out()
                        .startsWith("+PONG"));
            }
        }
        manager.sh("docker stack rm shop; docker service rm " + name + "; docker network rm backend");
    }

    @Test
    void pythonsClientDoesTheSameRound() throws Exception {
        Wanted.that(Distribution.run(Map.of(), List.of("sh", "-c", "/usr/bin/python3 -c 'import docker'")).code() == 0,
                "install the Debian package python3-docker");
        manager.sh("/usr/bin/python3 src/test/resources/docker-round.py " + PrivateDocker.IMAGE);
    }

    @Nested
    class Commands extends CommandCases {
        Commands() {
            super(cluster, dir);
        }
    }

    @Nested
    class Requests extends RequestCases {
        Requests() {
            super(cluster);
        }
    }
}
